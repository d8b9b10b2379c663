package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.http.outbox.webhook.WebhookAlertChannel;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.smtp.MockProvider;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Sends the same rows through the service and through the library, and compares everything that can be observed. */
@Tag("slow")
class SameInBothHostsTest {

    private static final String SENDER = "hello@shop.example";
    private static final String COPY_ROWS = """
            insert into %s.email_outbox (id, kind, version, reference, group_key, recipient, locale, payload, due_at,
                                         expires_at, tracking_id)
            select id, kind, version, reference, group_key, recipient, locale, payload, due_at, expires_at, tracking_id
            from original.email_outbox order by seq""";

    private final Sql database = Sql.emptyDatabase();
    private final HikariDataSource pool = TestDatabase.pool(database.url());

    private record Observed(List<String> messages, List<String> logs, List<String> metrics, List<String> alerts) {}

    /** A running host, with a way to read its metrics. */
    private record Host(Runnable stop, Supplier<String> scrape) {}

    private interface Starter {
        Host start(String schema, int smtpPort, URI webhook) throws IOException;
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void messages_logs_metrics_and_alerts_are_the_same() throws IOException, SQLException {
        enqueueOriginals();

        Observed service = observe("service", this::startService);
        Observed library = observe("library", this::startLibrary);

        assertThat(library).usingRecursiveComparison().isEqualTo(service);
        assertThat(library.messages()).hasSize(2);
        assertThat(library.logs())
                .hasSize(3)
                .anyMatch(line -> line.endsWith("is dead: NO_SUCH_ADDRESS"))
                .anyMatch(line -> line.endsWith("was discarded: SUPPRESSED"))
                .anyMatch(line -> line.contains("expired"));
        assertThat(library.alerts())
                .singleElement()
                .asString()
                .contains("1 email is dead (no such address", "1 email has expired");
        assertThat(Pattern.compile("bookpost_\\w+")
                        .matcher(Files.readString(Shell.PROJECT.resolve("ops/alerts.yml")))
                        .results()
                        .map(MatchResult::group))
                .filteredOn(name -> !name.equals("bookpost_events_webhook_oldest_seconds")) // about bookings
                .as("the metrics that the alert rules need")
                .isNotEmpty()
                .allMatch(name -> library.metrics().stream().anyMatch(line -> line.startsWith(name)));
    }

    private void enqueueOriginals() throws SQLException {
        try (JdbcMailOutbox outbox = MailOutbox.builder(pool)
                        .schema("original")
                        .smtp(MailServer.unencrypted("127.0.0.1", 1))
                        .from(SENDER)
                        .build();
                Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (OutgoingEmail email : List.of(
                    HostApplication.welcome("ann@mail.example"),
                    HostApplication.welcome("bo@mail.example")
                            .from("news@shop.example", "가게")
                            .html("<p>안녕</p>"),
                    HostApplication.welcome("gone@mail.example").group("gone"),
                    HostApplication.welcome("gone@mail.example").group("gone"),
                    HostApplication.welcome("late@mail.example").expiresAt(Instant.EPOCH))) {
                outbox.enqueue(connection, email);
            }
            connection.commit();
        }
        // Without its envelope, an email is skipped after a refusal, like one from the SQL function.
        database.execute("update original.email_outbox set payload = payload - 'envelope' where group_key = 'gone'");
    }

    private Host startService(String schema, int smtpPort, URI webhook) throws IOException {
        Settings settings = new Settings();
        settings.dbUrl = database.url();
        settings.outboxSchema = schema;
        settings.roles = Set.of(Settings.ProcessRole.DISPATCHER);
        settings.publicUrl = "https://shop.example";
        settings.smtpHost = "127.0.0.1";
        settings.smtpPort = smtpPort;
        settings.smtpSecurity = Relay.Security.NONE;
        settings.mailFrom = new EmailAddress(SENDER);
        settings.delivery.alertWebhookUrl = webhook.toString();
        settings.managementPort = Ports.next();
        Bookpost service = new Bookpost(settings, null);
        Client monitor = new Client("http://127.0.0.1:" + settings.managementPort, null);
        return new Host(service::close, () -> monitor.get("/metrics").response().body());
    }

    private Host startLibrary(String schema, int smtpPort, URI webhook) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        JdbcMailOutbox library = MailOutbox.builder(pool)
                .schema(schema)
                .smtp(MailServer.unencrypted("127.0.0.1", smtpPort))
                .from(SENDER)
                .metrics(new OutboxMetrics(registry))
                .alerts(new WebhookAlertChannel(webhook, "https://shop.example/console"))
                .open();
        return new Host(library::close, registry::scrape);
    }

    private Observed observe(String schema, Starter starter) throws IOException {
        MailOutbox.builder(pool).schema(schema).build().close();
        database.execute(COPY_ROWS.formatted(schema));
        Logger root = (Logger) LoggerFactory.getLogger("dev.bookpost");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        try (MockProvider provider = new MockProvider();
                MockEndpoint webhook = new MockEndpoint(number -> "ok")) {
            provider.script = (stage, recipient) ->
                    stage.equals("RCPT") && recipient.startsWith("gone") ? "550 5.1.1 No such user" : null;
            Host host = starter.start(schema, provider.port(), webhook.url());
            try {
                Eventually.until(() -> database.count(schema + ".email_history") == 4 && !webhook.requests.isEmpty());
                return new Observed(
                        messages(provider),
                        aboutOurEmails(log),
                        metrics(host),
                        webhook.requests.stream()
                                .map(alert -> alert.replaceAll("(Since|until) .*? UTC", ""))
                                .toList());
            } finally {
                host.stop().run();
            }
        } finally {
            root.detachAppender(log);
        }
    }

    private static List<String> messages(MockProvider provider) {
        return provider.accepted.stream()
                .map(MockProvider.Accepted::toString)
                .sorted()
                .toList();
    }

    /** Other tests leave a service running in this JVM. */
    private List<String> aboutOurEmails(ListAppender<ILoggingEvent> log) {
        List<String> ids = database.column("select id from original.email_outbox");
        synchronized (log) {
            return log.list.stream()
                    .map(ILoggingEvent::toString)
                    .filter(line -> ids.stream().anyMatch(line::contains))
                    .sorted()
                    .toList();
        }
    }

    /** Leaves out the values that depend on time, and the version of the service. */
    private static List<String> metrics(Host host) {
        Eventually.until(() -> host.scrape().get().contains("bookpost_outbox_paused 0")); // the first read may be slow
        return host.scrape()
                .get()
                .lines()
                .filter(line -> line.startsWith("bookpost_") && !line.startsWith("bookpost_build_info"))
                .map(line -> line.contains("_seconds") ? line.substring(0, line.lastIndexOf(' ')) : line)
                .toList();
    }
}
