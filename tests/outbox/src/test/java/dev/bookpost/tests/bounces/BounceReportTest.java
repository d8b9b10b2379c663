package dev.bookpost.tests.bounces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.smtp.Postfix;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Postfix accepts emails and then bounces them into a mailbox that Dovecot serves. */
@Tag("full")
@Tag("servers")
class BounceReportTest {
    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private final Sql sql = new Sql(TestDatabase.createEmpty("bounce_report_" + System.nanoTime()));
    private final DataSource database = new DriverManagerDataSource(sql.url());

    private MailOutboxBuilder reading(Dovecot mailbox, String password) {
        return MailOutbox.builder(database)
                .from("studio@hangang.example")
                .bounceMailbox(MailServer.unencrypted("127.0.0.1", mailbox.port).login("studio", password))
                .bouncePollInterval(Duration.ofSeconds(1))
                .alerts(alerts::add);
    }

    @Test
    void twenty_bounces_give_one_alert_and_their_recipients_are_exported(@TempDir Path smtp, @TempDir Path imap)
            throws IOException, SQLException {
        List<String> recipients = IntStream.range(0, 20)
                .mapToObj(number -> "member" + number + "@mail.example")
                .toList();
        try (Dovecot dovecot = new Dovecot(imap);
                Postfix postfix = new Postfix(
                        smtp,
                        "default_transport = error:5.7.26 Unauthenticated email is not accepted",
                        "virtual_mailbox_base = " + imap,
                        "virtual_mailbox_maps = inline:{studio@hangang.example=mail/}");
                JdbcMailOutbox outbox = reading(dovecot, "secret")
                        .smtp(MailServer.unencrypted("127.0.0.1", postfix.port))
                        .build();
                Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            for (String recipient : recipients) {
                outbox.enqueue(
                        connection,
                        OutgoingEmail.to(recipient).subject("Invoice").text("Hello"));
            }
            connection.commit();
            assertThat(outbox.sendDue()).isEqualTo(20);
            Eventually.until(() -> imap.resolve("mail/new").toFile().list().length == 20);

            outbox.start();

            Eventually.until(() -> !alerts.isEmpty());
            assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/export?state=UNDELIVERED"))
                    .hasLineCount(21)
                    .contains(recipients);
        }
        assertThat(alerts)
                .singleElement()
                .asString()
                .endsWith("20 emails have bounced (5.7.26 sender authentication failed).");
    }

    @Test
    void one_mistyped_address_a_day_gives_at_most_one_report_a_day(@TempDir Path smtp, @TempDir Path imap)
            throws IOException, SQLException {
        List<Integer> reportsSoFar = new ArrayList<>();
        try (Dovecot dovecot = new Dovecot(imap);
                Postfix postfix = new Postfix(
                        smtp,
                        "virtual_mailbox_base = " + imap,
                        "virtual_mailbox_maps = inline:{studio@hangang.example=mail/}")) {
            // A run every 13 hours, from noon. Each reads the whole mailbox again, and checks for alerts at its exit.
            for (String typo : List.of("monday", "tuesday", "", "wednesday", "", "")) {
                try (JdbcMailOutbox outbox = reading(dovecot, "secret")
                        .smtp(MailServer.unencrypted("127.0.0.1", postfix.port))
                        .open()) {
                    if (!typo.isEmpty()) {
                        sendAndAwaitBounce(outbox, typo + "@mail.example");
                    }
                }
                reportsSoFar.add(alerts.size());
                passThirteenHours();
            }
        }
        assertThat(reportsSoFar).containsExactly(1, 1, 2, 2, 3, 3);
        assertThat(alerts).allMatch(text -> text.endsWith("UTC, 1 email has bounced (5.1.1 no such address)."));
    }

    private void sendAndAwaitBounce(JdbcMailOutbox outbox, String recipient) throws SQLException {
        int earlier = sql.count("bookpost.email_bounce");
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            outbox.enqueue(
                    connection, OutgoingEmail.to(recipient).subject("Invoice").text("Hello"));
            connection.commit();
        }
        Eventually.until(() -> sql.count("bookpost.email_bounce") > earlier);
    }

    private void passThirteenHours() {
        sql.execute("""
                update bookpost.email_bounce set received_at = received_at - interval '13 hours';
                update bookpost.email_history set finished_at = finished_at - interval '13 hours';
                update bookpost.outbox_alert set claimed_until = claimed_until - interval '13 hours'
                where claimed_until > '2000-01-01'""");
    }

    @Test
    void a_stale_password_of_the_mailbox_is_reported(@TempDir Path imap) throws IOException {
        try (Dovecot dovecot = new Dovecot(imap);
                JdbcMailOutbox outbox = reading(dovecot, "stale-password")
                        .gateway(new FakeGateway())
                        .build()) {
            outbox.start();
            Eventually.until(() -> !alerts.isEmpty());
        }
        assertThat(alerts)
                .singleElement()
                .asString()
                .startsWith("The bounce mailbox cannot be read")
                .doesNotContain("stale-password");
    }
}
