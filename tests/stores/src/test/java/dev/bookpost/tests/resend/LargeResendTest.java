package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.store.StoreUnderTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two processes with small heaps resend more emails than the console can list, and one of them is killed. */
@Tag("full")
@Tag("resend")
class LargeResendTest {
    private static final int EMAILS = 25_000;
    private static final Duration LONGEST = Duration.ofMinutes(20);

    /** Presses Resend all. Takes the database's URL and the form. */
    static final class Press {
        public static void main(String[] arguments) {
            try (HikariDataSource pool = Jdbc.pool(arguments[0], 2);
                    JdbcMailOutbox outbox = MailOutbox.builder(pool).build()) {
                assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox))
                                .post("/resend", arguments[1])
                                .status())
                        .isEqualTo(200);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "MARIADB", "MYSQL"})
    void each_email_gets_exactly_one_copy(String product, @TempDir Path folder) throws Exception {
        String url = product.equals("POSTGRESQL")
                ? TestDatabase.createEmpty("large_resend")
                : MysqlServer.shared(MysqlServer.Product.valueOf(product)).createDatabase();
        try (StoreUnderTest database = new StoreUnderTest(url);
                JdbcMailOutbox outbox = MailOutbox.builder(database.pool)
                        .gateway(mail -> new SendOutcome.Delivered(new Reply(250, "250 ok"), false))
                        .from("hello@shop.example")
                        .batch(100)
                        .keepContents(Duration.ofDays(1))
                        .build()) {
            sendAndBounce(database, outbox);
            ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
            String question = console.page("/resend");
            assertThat(question).contains("Resend all matching emails?", "at least 10,000");
            assertThat(console.page("/resend?q=c1@mail.example"))
                    .as("older than the newest 10,000")
                    .contains("Resend 2 emails?", "before");

            assertThat(new LossConsole(console).undelivered()).hasSize(EMAILS).doesNotHaveDuplicates();
            pressTwiceAndKillOne(database, ConsoleClient.hiddenFieldsOf(question), folder.resolve("log"));
            assertThat(console.post("/resend", ConsoleClient.hiddenFieldsOf(question))
                            .status())
                    .isEqualTo(200);

            String emails = product.equals("POSTGRESQL") ? "bookpost.email" : "bookpost_email";
            assertThat(outbox.stats().pending()).isEqualTo(EMAILS);
            assertThat(Jdbc.query(
                            database.pool,
                            "select count(distinct reference) from " + emails + " where state = 'PENDING'"))
                    .containsExactly(String.valueOf(EMAILS));
            assertThat(console.page("/mails?state=UNDELIVERED")).contains("No matching emails");
        }
    }

    /** Together, the contents are larger than a heap. A fifth of the emails are in groups of two, which are far apart. */
    private static void sendAndBounce(StoreUnderTest database, JdbcMailOutbox outbox) throws SQLException {
        try (Connection connection = Jdbc.begin(database.pool)) {
            for (int number = 0; number < EMAILS; number++) {
                int customer = number % (EMAILS / 2);
                OutgoingEmail email =
                        StoreFixture.welcome("c" + customer + "@mail.example").text("Thank you. ".repeat(1_000));
                outbox.enqueue(connection, customer % 5 == 0 ? email.group("order-" + customer) : email);
            }
            connection.commit();
        }
        outbox.start();
        Eventually.within(LONGEST, () -> Jdbc.count(database.pool, database.resendTable("kept")) == EMAILS);
        outbox.close();
        database.bounceAllSent();
        database.vacuum();
    }

    private static void pressTwiceAndKillOne(StoreUnderTest database, String form, Path log) throws Exception {
        ProcessBuilder press = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Press.class.getName(),
                        database.url,
                        form)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        List<Process> both = List.of(press.start(), press.start());
        try {
            Eventually.within(LONGEST, () -> {
                assertThat(both).as(() -> Assertions.contentOf(log.toFile())).allMatch(Process::isAlive);
                return Jdbc.count(database.pool, database.resendTable("copy")) > EMAILS / 2;
            });
            both.getFirst().destroyForcibly();
            Eventually.within(LONGEST, () -> !both.getLast().isAlive());
            assertThat(both.getLast().exitValue()).as(Files.readString(log)).isZero();
        } finally {
            both.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }
}
