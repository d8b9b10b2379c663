package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.store.ApplicationProcess;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.store.StoreUnderTest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two processes keep their application's own record of failures, and are killed and restarted at random. */
@Tag("full")
@Tag("crashes")
class KilledListenersTest {

    private static final int EMAILS = 1_000;
    private static final int KILLS = 10;
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final List<String> FATES = List.of("refused", "bounced", "expired");

    @ParameterizedTest
    @EnumSource
    void every_failure_reaches_the_applications_table(ApplicationProcess.Server server, @TempDir Path folder)
            throws Exception {
        long seed = Long.getLong("kills.seed", System.nanoTime());
        System.out.println("-Dkills.seed=" + seed);
        Random random = new Random(seed);
        try (StoreUnderTest database = server.createDatabase();
                JdbcMailOutbox outbox = MailOutbox.builder(database.pool)
                        .from("hello@shop.example")
                        .build()) {
            Jdbc.query(database.pool, "create table shop_failure (reference varchar(40), type varchar(20))");
            try (ApplicationProcess one = new ApplicationProcess(Shop.class, 128, database, folder.resolve("log"));
                    ApplicationProcess other =
                            new ApplicationProcess(Shop.class, 128, database, folder.resolve("log"))) {
                List<ApplicationProcess> both = List.of(one, other);
                int portion = EMAILS / KILLS;
                for (int first = 0; first < EMAILS; first += portion) {
                    // The kill comes while this portion is being handled.
                    long reached = Jdbc.count(database.pool, "shop_failure") + 1 + random.nextInt(portion / 2);
                    enqueue(database, outbox, first, portion);
                    await(both, () -> Jdbc.count(database.pool, "shop_failure") >= reached);
                    both.get(random.nextInt(2)).killAndRestart();
                }
                try {
                    awaitAll(both, () -> EMAILS - failuresOf(outbox).size());
                    awaitAll(both, database::events);
                } finally {
                    System.out.printf(
                            "Failures: %d. Events: %d. Unfinished: %s%n%s",
                            failuresOf(outbox).size(),
                            database.events(),
                            emailsIn(outbox, Set.of(MailState.PENDING, MailState.SENDING)),
                            one.log());
                }
            }

            List<String> failures = failuresOf(outbox);
            assertThat(failures).hasSize(EMAILS);
            assertThat(Jdbc.query(database.pool, "select distinct concat(reference, ' ', type) from shop_failure"))
                    .containsExactlyInAnyOrderElementsOf(failures);
            assertThat(failures).map(failure -> failure.split(" ")[1]).containsOnly("DEAD", "BOUNCED", "EXPIRED");
            assertThat(database.events()).isZero();
        }
    }

    private static void enqueue(StoreUnderTest database, MailOutbox outbox, int first, int count) throws SQLException {
        try (Connection connection = Jdbc.begin(database.pool)) {
            for (int number = first; number < first + count; number++) {
                String fate = FATES.get(number % FATES.size());
                OutgoingEmail email =
                        StoreFixture.welcome(fate + number + "@mail.example").reference("order:" + number);
                outbox.enqueue(
                        connection,
                        fate.equals("expired") ? email.expiresAt(Instant.now().minusSeconds(60)) : email);
            }
            connection.commit();
        }
    }

    /** Waits until nothing is left. That may take any time on a busy machine, so only a standstill fails. */
    private static void awaitAll(List<ApplicationProcess> processes, LongSupplier remaining) {
        for (long left = remaining.getAsLong(); left > 0; left = Math.min(left, remaining.getAsLong())) {
            long before = left;
            await(processes, () -> remaining.getAsLong() < before);
        }
    }

    private static void await(List<ApplicationProcess> processes, BooleanSupplier condition) {
        Eventually.within(LONGEST, () -> {
            assertThat(processes).as(processes.getFirst()::log).allMatch(ApplicationProcess::isAlive);
            pause(50); // looking is not free
            return condition.getAsBoolean();
        });
    }

    /** Returns the reference of each email that has failed, and the type of event that it is owed. */
    private static List<String> failuresOf(JdbcMailOutbox outbox) {
        return emailsIn(outbox, Set.of(MailState.SENT, MailState.DEAD, MailState.EXPIRED)).stream()
                .filter(email -> email.state() != MailState.SENT || email.bounced())
                .map(email -> email.recipient().replaceAll("\\D+(\\d+)@.*", "order:$1 ")
                        + (email.bounced() ? "BOUNCED" : email.state()))
                .toList();
    }

    private static List<TrackedMail> emailsIn(JdbcMailOutbox outbox, Set<MailState> states) {
        List<TrackedMail> emails = new ArrayList<>();
        String after = null;
        do {
            Page<TrackedMail> page = outbox.list(states, after, 100);
            emails.addAll(page.items());
            after = page.next();
        } while (after != null);
        return emails;
    }

    private static void pause(int millis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Sends, records a bounce for each sent email, and writes each failure that it hears of to its own table. */
    static final class Shop {

        private Shop() {}

        public static void main(String[] arguments) throws IOException {
            try (HikariDataSource pool = Jdbc.pool(arguments[0], 8);
                    JdbcMailOutbox outbox = MailOutbox.builder(pool)
                            .skipMigrations()
                            .gateway(Shop::answer)
                            .from("hello@shop.example")
                            .lease(Duration.ofSeconds(10))
                            .retryDelay(Duration.ofSeconds(1))
                            // A kill can use up an attempt, and the last one may be withheld for an hour.
                            .maxAttempts(KILLS + 2)
                            .pollInterval(Duration.ofMillis(100))
                            .listener(event -> write(pool, event))
                            .open()) {
                Thread.ofPlatform().daemon().start(() -> bounceWhatWasSent(outbox));
                System.in.transferTo(OutputStream.nullOutputStream()); // it ends with the test's JVM
            }
        }

        private static SendOutcome answer(Mail email) {
            return email.recipient().startsWith("refused")
                    ? new SendOutcome.Rejected(
                            new Reply(550, "550 5.1.1 User unknown"), Reason.NO_SUCH_ADDRESS, true, false)
                    : new SendOutcome.Delivered(new Reply(250, "250 ok"), false);
        }

        /** A provider also repeats its report until one is stored. */
        private static void bounceWhatWasSent(JdbcMailOutbox outbox) {
            while (true) {
                try {
                    emailsIn(outbox, Set.of(MailState.SENT)).stream()
                            .filter(email -> !email.bounced())
                            .forEach(email ->
                                    outbox.recordBounce(email.id(), BounceType.SOFT, "552 5.2.2 Mailbox full"));
                } catch (OutboxStoreException e) {
                    System.out.println("A report was not stored: " + e);
                }
                pause(300);
            }
        }

        private static void write(DataSource pool, OutboxEvent event) {
            if (event.type() != OutboxEvent.Type.SENT) {
                pause(20); // so that a kill finds events waiting
                Jdbc.query(
                        pool, "insert into shop_failure values ('" + event.reference() + "', '" + event.type() + "')");
            }
        }
    }
}
