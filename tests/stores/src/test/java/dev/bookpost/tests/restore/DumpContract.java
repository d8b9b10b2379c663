package dev.bookpost.tests.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.resend.LossConsole;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Backs up a running shop with the database's own tools, lets it go on, and restores it eight hours later. Time passes by moving the
 * stored times back.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DumpContract {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WEEK = Duration.ofDays(7);

    /** Returns the URL of a new database. */
    abstract String createDatabase() throws Exception;

    /** Dumps the database, loads that into a new one, and returns its URL. */
    abstract String dumpAndLoad(String url) throws Exception;

    /** Returns the events that only this kind of database has. */
    abstract Stream<Named<Event>> ownFalseAlarms();

    /** Something that happens to a running shop. It returns the URL of the database afterwards, which no process uses any more. */
    interface Event {
        String happenTo(Shop shop) throws Throwable;
    }

    /** Backs up the database at a URL, restores that, and returns the new URL. */
    interface Backup {
        String takeAndRestore(String url) throws Exception;
    }

    /** How the application starts on the restored database. */
    enum Start {
        ONE_PROCESS,
        TWO_TOGETHER,
        WITHOUT_SENDING_FIRST,
        KILLED_HALFWAY,
        AFTER_THE_RETENTION,
        ON_A_DATABASE_THAT_WAS_RESTORED_BEFORE
    }

    Stream<Arguments> restores() {
        return Stream.concat(
                Stream.of(Arguments.of(Start.ONE_PROCESS, true), Arguments.of(Start.TWO_TOGETHER, true)),
                Stream.of(Start.values()).map(start -> Arguments.of(start, false)));
    }

    @ParameterizedTest(name = "{0}, with the statement: {1}")
    @MethodSource("restores")
    void a_restored_dump_repeats_nothing(Start start, boolean runsStatement) throws Exception {
        restoreAndRepair(this::dumpAndLoad, start, runsStatement);
    }

    void restoreAndRepair(Backup backup, Start start, boolean runsStatement) throws Exception {
        FakeGateway mailServer = new FakeGateway();
        String restored;
        try (Shop shop = new Shop(
                start == Start.ON_A_DATABASE_THAT_WAS_RESTORED_BEFORE ? restoredOnce() : createDatabase(),
                mailServer)) {
            shop.start();
            queue300(shop);
            restored = backup.takeAndRestore(shop.url);
            shop.outbox.discardQueued(EmailFilter.all().kind("wrong"), false);
            shop.outbox.erase("order0@mail.example");
            shop.tables.passTime(HOUR.multipliedBy(2));
            Eventually.until(() -> mailServer.given().size() == 199);
        }
        try (Shop shop = new Shop(restored, mailServer);
                Shop second = new Shop(restored, mailServer)) {
            boolean isOld = start == Start.AFTER_THE_RETENTION;
            shop.tables.passTime(isOld ? WEEK.multipliedBy(6) : HOUR.multipliedBy(8));
            if (runsStatement) {
                shop.tables.markRestored();
            }
            start(start, shop, second);
            shop.sendNow("new");
            assertThat(mailServer.given()).hasSize(200);
            assertThat(shop.outbox.stats().dead()).isEqualTo(260);
            assertThat(shop.outbox.stats().pending()).as("the reminders").isEqualTo(40);

            repair(shop);

            Eventually.until(() -> mailServer.given().size() == 250);
            assertThat(shop.outbox.stats().dead()).isZero();
            assertThat(mailServer.given()).extracting(Mail::id).doesNotHaveDuplicates();
            assertThat(mailServer.given()).extracting(Mail::kind).doesNotContain("wrong", "reminder");
            assertThat(mailServer.given())
                    .filteredOn(email -> email.recipient().startsWith("late0-"))
                    .extracting(Mail::recipient)
                    .hasSize(5)
                    .isSorted();
        }
    }

    /** The orders are sent after the backup. The late emails are not, because the database is lost before they are due. */
    private static void queue300(Shop shop) {
        Instant soon = Instant.now().plus(HOUR);
        List<OutgoingEmail> emails = new ArrayList<>();
        IntStream.range(0, 200)
                .forEach(n ->
                        emails.add(Shop.email("order", n).group("order" + n / 4).dueAt(soon)));
        IntStream.range(0, 10).forEach(n -> emails.add(Shop.email("wrong", n).dueAt(soon)));
        for (int group = 0; group < 10; group++) {
            for (int n = 0; n < 5; n++) {
                emails.add(Shop.email("late", group + "-" + n)
                        .group("late" + group)
                        .dueAt(soon.plus(HOUR.multipliedBy(6))));
            }
        }
        IntStream.range(0, 40)
                .forEach(n ->
                        emails.add(Shop.email("reminder", n).group("late" + n).dueAt(soon.plus(WEEK.multipliedBy(7)))));
        shop.enqueue(emails);
    }

    private String restoredOnce() throws Exception {
        String url;
        try (Shop shop = new Shop(createDatabase(), new FakeGateway())) {
            shop.start();
            url = dumpAndLoad(shop.url);
        }
        try (Shop shop = new Shop(url, new FakeGateway())) {
            shop.tables.passTime(WEEK);
            shop.start();
            assertThat(shop.tables.count(shop.tables.control() + " where restored_at is not null"))
                    .isOne();
        }
        return url;
    }

    private static void start(Start how, Shop shop, Shop second) throws Exception {
        if (how == Start.TWO_TOGETHER) {
            Eventually.atOnce(2, n -> List.of(shop, second).get(n).start());
            return;
        }
        if (how == Start.WITHOUT_SENDING_FIRST) {
            second.builder().build().close();
            assertThat(shop.tables.countSetAside()).isEqualTo(260);
        } else if (how == Start.KILLED_HALFWAY) {
            killWhileRecording(shop);
        }
        shop.start();
    }

    /** A lock on one email stops the other process in the middle of setting them aside. */
    private static void killWhileRecording(Shop shop) throws IOException, SQLException {
        String id = shop.tables
                .run("select id from " + shop.tables.queue() + " where recipient = 'order150@mail.example'")
                .getFirst();
        try (Connection blocker = Jdbc.begin(shop.pool)) {
            Jdbc.query(blocker, "select id from " + shop.tables.queue() + " where id = '" + id + "' for update");
            Process process = new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Shop.class.getName(),
                            shop.url)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                Eventually.within(Duration.ofMinutes(2), shop.tables::hasLockWait);
            } finally {
                process.destroyForcibly().onExit().join();
            }
            blocker.rollback();
        }
        assertThat(shop.tables.countSetAside()).isZero();
    }

    /** Follows the runbook in the console: resends what the mail server's log lacks, and discards the rest. */
    private static void repair(Shop shop) {
        ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(shop.outbox));
        LossConsole operator = new LossConsole(console);
        assertThat(console.page("/")).contains("/mails?state=DEAD&amp;reason=RESTORED");
        assertThat(console.page("/mails?reason=RESTORED&kind=late")).contains("Resend all 50");
        operator.confirm(operator.ask("do=requeue-all&reason=RESTORED&kind=late"), "arrived=true");
        assertThat(console.page("/mails?reason=RESTORED")).contains("Discard all 210");
        operator.run("do=discard-all&reason=RESTORED");
    }

    Stream<Named<Event>> falseAlarms() {
        Stream<Named<Event>> common = Stream.of(
                Named.of("a clean restart", Shop::stop),
                Named.of("a kill and a day's downtime", shop -> {
                    shop.kill();
                    shop.tables.passTime(Duration.ofDays(1));
                    return shop.url;
                }),
                Named.of("a planned move by dump after a clean stop", shop -> dumpAndLoad(shop.stop())),
                Named.of(
                        "a migration of the heartbeats' table",
                        running(shop -> shop.tables.run(
                                "alter table " + shop.tables.heartbeats() + " add column of_next_release int"))));
        return Stream.concat(common, ownFalseAlarms());
    }

    /** Returns an event that happens under the running process, which then works again and is killed. */
    static Event running(ThrowingConsumer<Shop> event) {
        return shop -> {
            event.accept(shop);
            shop.renewConnections();
            shop.sendNow("after the event");
            shop.awaitHeartbeat();
            return shop.kill();
        };
    }

    @ParameterizedTest
    @MethodSource("falseAlarms")
    void no_email_is_set_aside_after(Event event) throws Throwable {
        FakeGateway mailServer = new FakeGateway();
        String url;
        try (Shop shop = new Shop(createDatabase(), mailServer)) {
            shop.start();
            shop.enqueue(List.of(Shop.email("waiting", 1).dueAt(Instant.now().plus(Duration.ofMinutes(9)))));
            url = event.happenTo(shop);
        }
        try (Shop shop = new Shop(url, mailServer)) {
            shop.tables.passTime(Duration.ofMinutes(10));
            shop.start();

            assertThat(shop.tables.count(shop.tables.control() + " where restored_at is not null"))
                    .isZero();
            Eventually.until(() ->
                    mailServer.given().stream().anyMatch(email -> email.kind().equals("waiting")));
        }
    }

    /** Returns the URLs of databases with the tables of each earlier release. */
    abstract Stream<Named<Callable<String>>> olderFormats();

    @ParameterizedTest
    @MethodSource("olderFormats")
    void no_email_is_set_aside_in_a_dump_of(Callable<String> format) throws Exception {
        try (Shop shop = new Shop(format.call(), new FakeGateway())) {
            shop.builder().build().close();
            shop.tables.passTime(Duration.ofDays(1));
            shop.start();

            assertThat(shop.tables.count(shop.tables.control() + " where restored_at is not null"))
                    .isZero();
        }
    }
}
