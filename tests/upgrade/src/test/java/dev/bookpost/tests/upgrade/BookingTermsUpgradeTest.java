package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.jdbc.Sql;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BookingTermsUpgradeTest {
    private static final String UPCOMING =
            "booking where status = 'CONFIRMED' and starts_at > now() + interval '2 days'";

    @Test
    void bookings_of_version_0_3_keep_their_deadline_and_closed_ones_lose_their_reminder() {
        Sql database = ReleasedDatabase.FORMAT_3.load();
        UUID id = UUID.fromString(
                database.value(
                        "select id from " + UPCOMING
                                + " and id in (select reference from email_outbox where kind = 'booking-reminder') order by starts_at"));
        database.execute("""
                update studio set closures = (
                    select jsonb_build_array(jsonb_build_object(
                        'from', date_trunc('second', starts_at at time zone 'UTC' - interval '1 day'),
                        'to', date_trunc('second', ends_at at time zone 'UTC' + interval '1 day')))
                    from booking where id = '%s')""".formatted(id));
        String reminder = "email_outbox where kind = 'booking-reminder' and reference = '" + id + "'";
        try (HikariDataSource pool = Cli.pool(database.url(), 2)) {
            Migrations.migrate(pool);
            Transactions transactions = new Database(pool, null).transactions(() -> {});
            new Reminders(Clock.systemUTC()).refreshQueued(transactions, 100);
            assertThat(database.count(reminder)).isZero();

            database.execute("update studio set closures = '[]'");
            Instant promised = freeUntil(transactions, id);
            // A process of version 0.3 changes the deadline like this, without recording the old one.
            database.execute("update resource set free_cancel_hours = 10000");
            assertThat(freeUntil(transactions, id)).isEqualTo(promised);
        }
    }

    private static Instant freeUntil(Transactions transactions, UUID id) {
        return transactions.call(tx -> {
            Booking booking = tx.bookings().find(id).orElseThrow();
            return new BookingFacts(tx)
                    .policy(booking, tx.resources().get(booking.resourceId()))
                    .freeUntil();
        });
    }
}
