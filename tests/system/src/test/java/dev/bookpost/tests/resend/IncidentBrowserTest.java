package dev.bookpost.tests.resend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.outbox.JdkConsoleHandler;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the console's script adds to a large incident, and that the pages work without it. */
@Tag("slow")
@OnDatabases(Dbms.POSTGRESQL)
class IncidentBrowserTest extends StoreFixture {

    private static final int EMAILS = 60;

    private HttpServer server;
    private String home;

    @BeforeEach
    void loseEmails() throws IOException {
        outbox = builder().keepSubjects(true).keepContents(Duration.ofDays(7)).build();
        IntStream.range(0, EMAILS)
                .forEach(n ->
                        commit(welcome("reader" + n + "@mail.example").subject("News from " + (char) ('A' + n % 22))));
        outbox.sendDue();
        database.bounceAllSent();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        JdkConsoleHandler handler = new JdkConsoleHandler(OutboxConsole.builder(outbox)
                .password("operator", "correct-horse-battery")
                .showContents(true)
                .build());
        server.createContext("/outbox", exchange -> {
            // With no time, each request does one batch.
            String form =
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace("seconds=10", "seconds=0");
            exchange.setStreams(new ByteArrayInputStream(form.getBytes(UTF_8)), null);
            handler.handle(exchange);
        });
        server.start();
        home = "http://operator:correct-horse-battery@127.0.0.1:"
                + server.getAddress().getPort() + "/outbox/";
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void one_box_selects_the_page_and_the_action_continues_by_itself() {
        Chromium browser = new Chromium(1280, true).openUrl(home + "mails?state=UNDELIVERED&language=en");

        browser.click("#select-page").press("Resend selected").click("button.go");

        Eventually.until(() -> browser.title().contains("50 copies were queued"));
        assertThat(outbox.stats().pending()).isEqualTo(50);
    }

    private void addToScript(String code) throws IOException {
        byte[] script;
        try (InputStream own =
                OutboxConsole.class.getResourceAsStream("/dev/bookpost/http/outbox/console/assets/bulk.js")) {
            script = (new String(own.readAllBytes(), UTF_8) + code).getBytes(UTF_8);
        }
        server.createContext("/outbox/assets/bulk.js", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "text/javascript");
                exchange.sendResponseHeaders(200, script.length);
                exchange.getResponseBody().write(script);
            }
        });
    }

    /** A script clicks Stop at the moment when the page has started its second request. */
    @Test
    void stop_waits_for_the_request_that_is_under_way_and_shows_the_exact_result() throws IOException {
        addToScript("""
                addEventListener("beforeunload", () => {
                  if (document.querySelector("progress[value='25']")) document.getElementById("stop").click();
                });""");
        Chromium browser = new Chromium(1280, true).openUrl(home + "resend?cause=5.7.26&language=en");
        browser.save("incident-advice-en");

        browser.click("button.go");

        Eventually.until(() -> browser.title().contains("copies were queued"));
        assertThat(browser.text()).contains("50 copies were queued", "You stopped");
        assertThat(outbox.stats().pending()).isEqualTo(50);
        browser.save("incident-stopped-en");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_operator_repairs_it_on_a_phone_without_scripts(String language) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        UUID code = commit(welcome(ANN).sensitive());
        outbox.sendDue();
        database.store.bounces().add(List.of(new NewBounce(code, BounceType.SOFT, "5.2.2", BounceDetails.NONE, true)));
        UUID dead = dead(welcome(ANN), Reason.REFUSED, "550 5.7.1 Not allowed");
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                .retryAt());
        Chromium browser = new Chromium(390, false).openUrl(home + "?language=" + language);
        browser.save("incident-overview-" + language);

        browser.press(texts.get("console.pause"))
                .openUrl(home + "resend?cause=5.7.26")
                .press(texts.get("check.group.others"));
        browser.save("incident-question-" + language);
        browser.press(texts.get("check.requeue.button", EMAILS)).save("incident-progress-" + language);
        assertThat(browser.text()).contains(texts.get("check.progress", 25, EMAILS), texts.get("console.paused"));
        browser.press(texts.get("check.progress.continue")).press(texts.get("check.progress.continue"));
        assertThat(browser.text()).contains(texts.get("resend.done", EMAILS));

        browser.openUrl(home + "mails/" + dead)
                .press(texts.get("resend.elsewhere"))
                .type("address", "a..b@mail.example")
                .expecting(400)
                .enter()
                .save("incident-address-" + language);
        assertThat(browser.text()).contains(texts.get("console.address.invalid"));
        browser.openUrl(home + "mails/" + dead).press(texts.get("mail.discard")).save("incident-discard-" + language);
        assertThat(browser.text()).contains(texts.get("mail.discard.last"));
        browser.expecting(400).openUrl(home + "mails?since=yesterday").save("incident-mistake-" + language);
        assertThat(browser.value("since")).isEqualTo("yesterday");
    }
}
