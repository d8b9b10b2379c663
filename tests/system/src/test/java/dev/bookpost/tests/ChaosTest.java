package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.KafkaServer;
import dev.bookpost.tests.ChaosRelay.Mood;
import dev.bookpost.tests.jdbc.SilentProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jooq.DSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes that are killed and frozen, a database that crashes, a mail server that refuses or is slow, and
 * difficult emails; then {@link ChaosAudit} accounts for every email. Longer than usual: {@code -Dchaos=PT10M}.
 */
@Tag("slow")
@Tag("chaos")
class ChaosTest {

    private static final Duration LENGTH = Duration.parse(System.getProperty("chaos", "PT20S"));
    /** An uncounted retry can wait for as long as its email has been failing, so longer chaos takes longer to drain. */
    private static final Duration LONGEST_DRAIN = Duration.ofMinutes(3).plus(LENGTH.multipliedBy(2));
    private static final int STEPS_PER_WAVE = 15;

    /** Causes every kind of failure within 20 seconds. The launcher chooses a new seed for each longer run. */
    private static final long DEFAULT_SEED = 1433;

    String roles() {
        return "http,dispatcher";
    }

    @Test
    void no_mail_is_lost_and_none_comes_from_nothing(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception { // it has the broker's log
        String roles = roles();
        long seed = Long.getLong("chaos.seed", DEFAULT_SEED);
        System.out.printf("chaos (%s): seed %d, service logs in tests/system/target%n", roles, seed);
        try (ChaosDatabase database = ChaosDatabase.start();
                ChaosRelay relay = new ChaosRelay(seed);
                KafkaServer kafka = roles.contains("publisher") ? KafkaServer.start(folder) : null;
                SilentProxy network = new SilentProxy(database.url())) {
            DSLContext db = database.db();
            ChaosAudit audit = new ChaosAudit(db, relay);
            ChaosEmails emails = new ChaosEmails(db);
            try (ChaosServices services = new ChaosServices(
                    roles, network.url() + "&socketTimeout=5", relay.port(), kafka == null ? "" : kafka.address())) {
                emails.enqueueWave();
                Visitors visitors = new Visitors(services, db);
                try {
                    Eventually.within(Duration.ofMinutes(3), () -> !visitors.booked().isEmpty());
                    disturb(new Random(seed), services, database, relay, network, emails);
                    services.resume();
                } finally {
                    visitors.leave();
                }
                drain(services, emails);
                audit.check(roles + ", seed " + seed);
                checkBookings(db, visitors);
            }
        }
    }

    private static void disturb(
            Random random, ChaosServices services, ChaosDatabase database, ChaosRelay relay, SilentProxy network,
            ChaosEmails emails) throws Exception {
        long millisLeft = LENGTH.toMillis(); // only the pauses count, so a seed takes the same steps on any machine
        for (int step = 0; millisLeft > 0; step++) {
            if (step % STEPS_PER_WAVE == 1) {
                emails.enqueueWave();
            }
            switch (random.nextInt(9)) {
                case 0 -> services.kill(random.nextInt(2));
                case 1 -> services.freeze(random.nextInt(2));
                case 2 -> database.crash();
                case 3 -> relay.behave(Mood.REFUSES);
                case 4 -> relay.behave(Mood.ANSWERS_TOO_LATE);
                case 5 -> relay.behave(Mood.THROTTLES);
                case 6 -> network.silence();
                case 7 -> relay.behave(Mood.THROTTLES_IN_UNKNOWN_WORDS);
                default -> relay.behave(Mood.IS_SLOW);
            }
            int pause = random.nextInt(1_000, 3_000);
            Thread.sleep(pause); // how long this failure lasts for the services, which run on the real clock
            millisLeft -= pause;
            relay.behave(Mood.ACCEPTS);
        }
    }

    /** Keeps some ordinary traffic going until the other emails have ended. The audit reports any that never do. */
    private static void drain(ChaosServices services, ChaosEmails emails) throws InterruptedException {
        long end = System.nanoTime() + LONGEST_DRAIN.toNanos();
        while (emails.unfinished(true) > 0 && System.nanoTime() < end) {
            services.retryFailedStarts();
            if (emails.unfinished(false) > 0) {
                emails.enqueueOrdinary();
            }
            Thread.sleep(500); // paces the ordinary emails, which show that a refused one is at fault
        }
    }

    private static void checkBookings(DSLContext db, Visitors visitors) {
        assertThat(ids(db, "select id from booking")).containsAll(visitors.booked());
        assertThat(ids(db, """
                select id from booking where not exists
                (select from email where reference = booking.id and kind = 'booking-confirmed')""")).isEmpty();
    }

    private static List<UUID> ids(DSLContext db, String query) {
        return db.fetch(query).getValues(0, UUID.class);
    }
}
