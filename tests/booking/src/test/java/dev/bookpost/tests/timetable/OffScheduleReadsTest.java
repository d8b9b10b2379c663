package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.classmove.OffSchedule;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.persistence.studio.JooqTransaction;
import dev.bookpost.tests.booking.TestStudio;
import java.util.UUID;
import org.jooq.DSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A class's settings page must not read the booking table once for each time that is off the schedule. */
class OffScheduleReadsTest {
    private static final int DAYS = 200;
    private static final int BOOKINGS = DAYS * 10;

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("off_schedule_reads");

    @Test
    void each_booking_is_read_a_few_times_at_most() {
        UUID id = STUDIO.resource("'capacity': 10, 'lengths': [60], 'hours': {'mon': '18:00-19:00'}");
        STUDIO.db.execute("""
                insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status,
                                     request, revision, status_fixed_at, created_at)
                select gen_random_uuid(), ?, unit, ?, '', at, at + interval '1 h', at + interval '1 h', 'CONFIRMED',
                       0, 0, now(), now()
                from generate_series(1, 10) unit, generate_series(1, ?) day,
                lateral (select timestamptz '2027-03-01 09:00Z' + day * interval '24 h' as at) start
                """, id, STUDIO.operator.member().id(), DAYS);
        STUDIO.db.execute("analyze booking");
        Resource resource = STUDIO.useCases.resources().get(id);

        STUDIO.db.transaction(configuration -> {
            DSLContext db = configuration.dsl();
            long before = rowsRead(db);
            Transaction tx = new JooqTransaction(db, null);
            assertThat(OffSchedule.visits(tx, resource, TestStudio.NOW).toList())
                    .hasSize(BOOKINGS);
            assertThat(rowsRead(db) - before).isLessThan(5L * BOOKINGS);
        });
    }

    private static long rowsRead(DSLContext db) {
        return db.fetchSingle(
                        "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = 'booking'")
                .get(0, Long.class);
    }
}
