package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's console in a real browser, which checks each page's width, accessibility and log. */
@Tag("full")
@Tag("studio")
class LibraryConsoleBrowserTest {

    private static final String ANN = "ann@mail.example";

    private final HikariDataSource pool =
            TestDatabase.pool(TestDatabase.createEmpty("console_browser_" + System.nanoTime()));
    private final MockProvider provider = new MockProvider();
    private final List<String> fetchedByEmail = new CopyOnWriteArrayList<>();
    private JdbcMailOutbox outbox;
    private HttpServer server;
    private String site;

    @BeforeEach
    void serve() throws IOException {
        outbox = MailOutbox.builder(pool)
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("hello@shop.example")
                .allowedRecipients("*@mail.example")
                .build();
        OutboxConsole console = OutboxConsole.builder(outbox)
                .behindOwnLogin()
                .showContents(true)
                .namingSpringProperties()
                .timeZone(ZoneId.of("Asia/Seoul"))
                .build();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/proxy/outbox", exchange -> {
            URI uri = exchange.getRequestURI();
            answer(
                    exchange,
                    console.handle(OutboxConsole.Request.of(
                                    exchange.getRequestMethod(),
                                    uri.getRawPath().substring("/proxy".length()),
                                    uri.getRawQuery(),
                                    exchange.getRequestHeaders()::getFirst,
                                    exchange.getRequestBody())
                            .signedInAs("operator")));
        });
        server.createContext("/email", exchange -> {
            fetchedByEmail.add(exchange.getRequestURI().getPath());
            answer(
                    exchange,
                    new OutboxConsole.Response(
                            200,
                            Map.of("Content-Type", "text/html"),
                            "<body><script>document.write('Confirmed')</script>".getBytes(UTF_8)));
        });
        server.start();
        site = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, OutboxConsole.Response response) throws IOException {
        try (exchange) {
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(response.status(), 0);
            exchange.getResponseBody().write(response.body());
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.stop(0);
        outbox.close();
        provider.close();
        pool.close();
    }

    private void send(OutgoingEmail email) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            outbox.enqueue(connection, email);
            connection.commit();
        }
        outbox.sendDue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_operator_hands_over_the_emails_of_a_sender_that_has_stopped(String language)
            throws SQLException, IOException {
        Texts texts = new Texts(Locale.of(language));
        JdbcMailOutbox blog = MailOutbox.builder(pool)
                .sendsFor("blog")
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from("news@blog.example")
                .open();
        blog.close();
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            blog.enqueue(connection, OutgoingEmail.to(ANN).subject("News").text("Hello"));
            connection.commit();
        }
        new Sql(pool.getJdbcUrl())
                .execute(
                        "update bookpost.email_outbox set due_at = now() - interval '5 min', next_attempt_at = now() - interval '5 min'");
        outbox.start();

        Chromium browser = new Chromium(390, true).openUrl(site + "/proxy/outbox?language=" + language);
        browser.save("origin-" + language);
        browser.press(texts.get("origin.handOver")).save("hand-over-" + language);
        assertThat(browser.text()).contains(texts.get("origin.warning.CAPTURED"));
        browser.press(texts.get("origin.confirm"));

        Eventually.until(() -> provider.recipients().contains(ANN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_operator_can_do_every_job(String language) throws SQLException, IOException {
        Texts texts = new Texts(Locale.of(language));
        send(OutgoingEmail.to("bob@mail.example")
                .subject("Receipt")
                .text("Thanks")
                .kind("receipt")
                .reference("order:41"));
        provider.answer("RCPT", "550 5.1.1 No such user");
        send(OutgoingEmail.to(ANN)
                .subject("Receipt")
                .html("<h1>Thanks, Ann</h1>")
                .kind("receipt")
                .reference("order:42"));
        send(OutgoingEmail.to("cy@mail.example").subject("Code").text("1234").kind("code"));
        provider.script = (stage, recipient) -> null;
        send(OutgoingEmail.to("dan@other.example")
                .subject("Confirm your address")
                .text("Open " + site + "/email/confirm to continue.")
                .html("<h1>Welcome</h1><a href='" + site + "/email/confirm'>Confirm</a>")
                .attach("terms.pdf", "application/pdf", new byte[] {1}));
        Chromium browser = new Chromium(1280, true).openUrl(site + "/proxy/outbox?language=" + language);
        browser.save("overview-" + language);

        browser.pressInNavigation(texts.get("console.mails")).save("list-" + language);
        browser.type("q", "ann").enter().press("receipt").save("email-" + language);
        assertThat(browser.text()).contains("550 5.1.1 No such user", "order:42");
        browser.press(texts.get("mail.lift"));
        assertThat(outbox.sendDue()).isOne();
        Eventually.until(() -> browser.text().contains(texts.get("attempt.accepted")));
        browser.press(texts.get("console.mails"))
                .type("q", "ann")
                .enter()
                .press("receipt")
                .save("history-" + language);

        browser.press(texts.get("console.mails"))
                .press(texts.get("console.suppressions"))
                .save("suppressions-" + language);
        browser.press(texts.get("console.overview"))
                .press(texts.get("console.requeue.all"))
                .save("bulk-" + language);
        assertThat(browser.press(texts.get("check.requeue.button", 1)).text())
                .contains(texts.get("console.requeued", 1));

        browser.press(texts.get("console.overview"))
                .openUrl(site + "/proxy/outbox/relay")
                .type("to", ANN)
                .enter()
                .save("test-" + language);
        assertThat(provider.accepted).hasSize(3);

        browser.press(texts.get("console.inbox")).save("inbox-" + language);
        browser.press("Confirm your address").save("capture-" + language);
        assertThat(browser.followInFrame("Confirm")).isEqualTo("Confirmed");
    }

    @Test
    void the_overview_follows_an_outage_by_itself() throws SQLException, IOException {
        Chromium browser = new Chromium(1280, true).openUrl(site + "/proxy/outbox");
        send(OutgoingEmail.to(ANN).subject("Receipt").text("Thanks"));
        provider.answer("MAIL", "530 5.7.0 Authentication required");
        send(OutgoingEmail.to(ANN).subject("Receipt").text("Thanks"));

        outbox.start();

        Eventually.until(() -> browser.text().contains("spring.mail.password"));
        browser.save("outage");
    }

    @Test
    void a_preview_opens_no_connection() throws SQLException, IOException {
        try (ServerSocketChannel tracker = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            tracker.configureBlocking(false);
            String url = "http://127.0.0.1:" + tracker.socket().getLocalPort();
            send(OutgoingEmail.to("dan@other.example")
                    .subject("Tracked")
                    .html("<link rel=preconnect href='%1$s'><iframe src='%1$s'></iframe><a href='%2$s/email'>Open</a>"
                            .formatted(url, site)));

            new Chromium(1280, true)
                    .openUrl(site + "/proxy/outbox/inbox")
                    .press("Tracked")
                    .followInFrame("Open");

            assertThat(tracker.accept()).isNull();
        }
    }

    @Test
    void a_hostile_email_runs_and_fetches_nothing() throws SQLException {
        send(OutgoingEmail.to("dan@other.example").subject("Hostile").html("""
                <link rel=stylesheet href="X/css"><meta http-equiv=refresh content="0;url=X/refresh"><script src="X/js"></script>
                <script>fetch('X/inline')</script><img src="X/img" onerror="fetch('X/error')"><iframe src="X/frame"></iframe>
                <p style="background:url(X/background)"><a href="X/link" target=_top>Open</a>""".replace("X", site + "/email")));
        Chromium browser = new Chromium(1280, true).openUrl(site + "/proxy/outbox/inbox");

        browser.press("Hostile");

        assertThat(browser.followInFrame("Open")).isEqualTo("Confirmed");
        assertThat(fetchedByEmail).containsExactly("/email/link");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void the_headline_names_dead_and_expired_emails(String language) throws SQLException, IOException {
        Texts texts = new Texts(Locale.of(language));
        provider.answer("RCPT", "550 5.1.1 No such user");
        send(OutgoingEmail.to("gone@mail.example").subject("Receipt").text("Thanks"));
        send(OutgoingEmail.to(ANN).subject("Code").text("1234").expiresAt(Instant.EPOCH));
        outbox.start();
        Chromium browser = new Chromium(390, true).openUrl(site + "/proxy/outbox?language=" + language);
        Eventually.until(() -> browser.text().contains(texts.get("console.lost")));
        browser.save("lost-" + language);

        provider.answer("MAIL", "530 5.7.0 Authentication required");
        send(OutgoingEmail.to(ANN).subject("Receipt").text("Thanks"));

        Eventually.until(() -> browser.text().contains(texts.get("console.down")));
        assertThat(browser.text()).contains(texts.get("flow.lost.expired", "1", 1));
        browser.save("stopped-" + language);
    }
}
