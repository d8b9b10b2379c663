package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.http.outbox.webhook.AlertWebhook;
import dev.bookpost.http.studio.events.SignedWebhook;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.network.Ports;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignedWebhookTest {
    private static final StudioEvent EVENT = StudioEvent.studioUpdated(TestStudio.NOW);

    @ParameterizedTest
    @ValueSource(ints = {200, 307, 500})
    void one_signed_request_is_made_and_no_redirect_is_followed(int status) throws Exception {
        try (EventReceiver receiver = new EventReceiver()) {
            receiver.status = status;

            assertThat(post(receiver.url(), Eventually.LONGEST).code()).isEqualTo(String.valueOf(status));
            assertThat(receiver.events)
                    .singleElement()
                    .hasToString("{'id':'%s','type':'studio.updated','timestamp':'2027-03-01T10:01:00Z','data':{}}"
                            .formatted(EVENT.id())
                            .replace('\'', '"'));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 2\n\n{}", "Transfer-Encoding: chunked\n\n0\n\n"})
    void a_204_with_a_body_accepts_an_event_or_an_alert(String rest) throws Exception {
        try (CannedServer receiver = new CannedServer("204 No Content\n" + rest)) {
            assertThat(post(receiver.url(), Eventually.LONGEST).code()).isEqualTo("204");
            assertThat(new AlertWebhook(receiver.url(), "").postForAnswer("Test"))
                    .contains("204");
        }
    }

    @Test
    void silence_and_a_closed_port_are_told_apart() throws Exception {
        try (EventReceiver receiver = new EventReceiver()) {
            receiver.gate = new CompletableFuture<>();
            assertThat(post(receiver.url(), Duration.ofMillis(50))).isEqualTo(WebhookEndpoint.Result.TIMED_OUT);
        }
        assertThat(post(URI.create("http://127.0.0.1:" + Ports.next()), Eventually.LONGEST))
                .isEqualTo(WebhookEndpoint.Result.UNREACHABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "https://site.example/hidden,'',SECRET",
        "'',valid,URL",
        "ftp://hidden,valid,URL",
        "https://me:hidden@site.example,valid,URL",
        "https://site.example,hidden,SECRET",
        "https://site.example,whsec_hidden!,SECRET",
        "https://site.example,whsec_hidden,SECRET"
    })
    void a_bad_setting_is_named_but_not_repeated(String url, String secret, String name) {
        assertThat(config(url, secret.replace("valid", EventReceiver.SECRET)).failed(1))
                .contains("BOOKPOST_EVENTS_WEBHOOK_" + name)
                .doesNotContain("hidden");
    }

    @Test
    void config_masks_both_settings() {
        assertThat(config("https://site.example/hidden", EventReceiver.SECRET).succeeded())
                .contains("EVENTS_WEBHOOK_URL=***", "EVENTS_WEBHOOK_SECRET=***");
    }

    private static Cli config(String url, String secret) {
        return Cli.run(
                Map.of("BOOKPOST_EVENTS_WEBHOOK_URL", url, "BOOKPOST_EVENTS_WEBHOOK_SECRET", secret),
                "config",
                "--embedded");
    }

    private static WebhookEndpoint.Result post(URI url, Duration timeout) throws InterruptedException {
        try (SignedWebhook webhook = new SignedWebhook(url, EventReceiver.KEY, timeout, Clock.systemUTC())) {
            return webhook.post(EVENT);
        }
    }
}
