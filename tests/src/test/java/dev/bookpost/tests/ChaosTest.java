package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.KafkaServer;
import dev.bookpost.tests.ChaosRelay.Mood;
import dev.bookpost.tests.database.SilentProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jooq.DSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real processes that are killed and frozen, a database that crashes, a relay that refuses or is slow; then every
 * mail is accounted for. Longer than usual: {@code -Dchaos=PT10M}.
 */
@Tag("slow")
class ChaosTest {

    private static final Duration LENGTH = Duration.parse(System.getProperty("chaos", "PT20S"));

    @ParameterizedTest
    @ValueSource(strings = {"http,dispatcher", "http,publisher,consumer"})
    void no_mail_is_lost_and_none_comes_from_nothing(String roles, @TempDir Path folder) throws Exception {
        long seed = Long.getLong("chaos.seed", System.nanoTime());
        System.out.printf("chaos (%s): seed %d, service logs in tests/target%n", roles, seed);
        try (ChaosDatabase database = ChaosDatabase.start();
                ChaosRelay relay = new ChaosRelay();
                KafkaServer kafka = KafkaServer.start(folder);
                SilentProxy network = new SilentProxy(database.url());
                ChaosServices services =
                        new ChaosServices(roles, network.url() + "&socketTimeout=5", relay.port(), kafka.address())) {
            DSLContext db = database.db();
            Visitors visitors = new Visitors(services, db);
            Eventually.within(Duration.ofMinutes(1), () -> !visitors.booked().isEmpty());
            disturb(new Random(seed), services, database, relay, network);
            services.resume();
            visitors.leave();
            Eventually.within(Duration.ofMinutes(2), () -> {
                services.retryFailedStarts();
                // What was refused or lost too often is for an operator to decide.
                db.execute("update email_outbox set dead = false, reason = null, attempt_count = 0 where dead");
                return db.fetchValue("select count(*) from email_outbox where due_at < now()").equals(0L);
            });
            check(db, visitors, relay.delivered(), roles + ", seed " + seed);
        }
    }

    private static void disturb(
            Random random, ChaosServices services, ChaosDatabase database, ChaosRelay relay, SilentProxy network)
            throws Exception {
        long end = System.nanoTime() + LENGTH.toNanos();
        while (System.nanoTime() < end) {
            switch (random.nextInt(8)) {
                case 0 -> services.kill(random.nextInt(2));
                case 1 -> services.freeze(random.nextInt(2));
                case 2 -> database.crash();
                case 3 -> relay.behave(Mood.REFUSES);
                case 4 -> relay.behave(Mood.ANSWERS_TOO_LATE);
                case 5 -> relay.behave(Mood.THROTTLES);
                case 6 -> network.silence();
                default -> relay.behave(Mood.IS_SLOW);
            }
            Thread.sleep(random.nextInt(1_000, 3_000));
            relay.behave(Mood.ACCEPTS);
        }
    }

    private static void check(DSLContext db, Visitors visitors, Map<UUID, Integer> delivered, String run) {
        List<UUID> sent = ids(db, "select id from email_history where state = 'SENT'");
        List<UUID> twice = delivered.keySet().stream().filter(mail -> delivered.get(mail) > 1).toList();
        System.out.printf("chaos (%s): %d bookings, %d mails, %d of them more than once%n",
                run, visitors.booked().size(), sent.size(), twice.size());
        assertThat(ids(db, "select id from booking")).containsAll(visitors.booked());
        assertThat(ids(db, """
                select id from booking where not exists
                (select from email where reference = booking.id and kind = 'booking-confirmed')""")).isEmpty();
        assertThat(delivered.keySet()).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(ids(db, "select id from email where uncertain")).containsAll(twice);
    }

    private static List<UUID> ids(DSLContext db, String query) {
        return db.fetch(query).getValues(0, UUID.class);
    }
}
