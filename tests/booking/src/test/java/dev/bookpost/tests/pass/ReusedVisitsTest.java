package dev.bookpost.tests.pass;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The migration that finds the late cancellations whose visits have paid for taking the same seat again. */
@NullMarked
class ReusedVisitsTest extends ClockFixture {
    private final UUID yoga = yoga("'mon': '14:00-15:00'");

    private String bookAndCancelLate(int minute) {
        passTo(TestStudio.at(13).plusSeconds(60L * minute));
        String booking = book(ann, yoga, 14);
        ann.client().post("/api/bookings/" + booking + "/cancel", "{}").expect(200);
        return booking;
    }

    @Test
    void a_cancellation_that_staff_had_excused_has_paid_for_nothing() throws IOException {
        String excused = bookAndCancelLate(0);
        STUDIO.db.execute("update booking set waived = true where id = ?::uuid", excused);
        String first = bookAndCancelLate(1);
        String second = bookAndCancelLate(2);
        book(ann, yoga, 14);
        STUDIO.db.execute("alter table booking_terms drop column visit_reused");

        try (InputStream migration = getClass().getResourceAsStream("/db/bookpost/V17__reused_visits.sql")) {
            STUDIO.db.execute(new String(requireNonNull(migration).readAllBytes(), UTF_8));
        }

        assertThat(STUDIO.column("select booking_id::text from booking_terms where visit_reused"))
                .containsExactlyInAnyOrder(first, second);
    }
}
