package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.RelayCheck.Finding;
import dev.bookpost.smtp.outbox.client.ClockedGateway;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sending to a provider's SMTP server. */
class ProviderSmtpTest {

    private static final Duration AMPLE = Duration.ofSeconds(20);

    private final MockProvider server = new MockProvider();
    private final Mail mail = Emails.simple();
    private final String tag = mail.id() + "_" + mail.trackingId();

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private ProviderUrl url(String parameters) {
        return ProviderUrl.parse("smtp://" + server.address() + "?security=none&" + parameters);
    }

    private SendReceipt send(String parameters, Mail email) {
        try (SmtpMailGateway gateway = SmtpProviders.gateway(
                url(parameters),
                Emails.SENDER,
                Emails.COMPOSER,
                AMPLE,
                SmtpOptions.DEFAULT,
                UnaryOperator.identity())) {
            return gateway.submit(new SendRequest(email, "key-1", () -> true));
        }
    }

    private String source() {
        return server.accepted.getLast().source();
    }

    @Test
    void each_provider_gets_its_own_headers() {
        server.answer("DOT", "250 Ok 0100018f-abc-000000");
        assertThat(send("configurationSet=events", mail).providerId()).isEqualTo("0100018f-abc-000000");
        assertThat(source()).contains("X-SES-MESSAGE-TAGS: bookpost-id=" + tag, "X-SES-CONFIGURATION-SET: events");

        send("stream=news", mail);
        assertThat(source()).contains("X-PM-Metadata-bookpost-id: " + tag, "X-PM-Message-Stream: news");

        send("provider=resend", mail);
        assertThat(source()).contains("Resend-Idempotency-Key: key-1");

        assertThat(send("provider=smtp", mail).providerId()).isNull();
        assertThat(source()).contains("Date: ").doesNotContain("X-SES", "X-PM", "Resend");
    }

    @Test
    void an_applications_own_tags_configuration_set_and_date_are_kept() {
        String own = "Date: Tue, 1 Dec 2026 09:00:00 +0900\nX-SES-CONFIGURATION-SET: own\n";
        send(
                "configurationSet=events",
                Emails.complete("From: hello@shop.example\n" + own + "X-SES-MESSAGE-TAGS: a=b\n\nHi\n"));
        assertThat(source())
                .contains(own.replace("\n", "\r\n"), "X-SES-MESSAGE-TAGS: a=b,\r\n bookpost-id=")
                .doesNotContain("events");
    }

    @Test
    void a_provider_is_recognised_without_a_url() {
        Relay relay = new Relay("127.0.0.1", server.port(), Relay.Security.NONE, "resend", "key");
        try (SmtpMailGateway gateway = new SmtpMailGateway(
                relay,
                Emails.SENDER,
                Emails.COMPOSER,
                AMPLE,
                SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO),
                SmtpProvider.of(relay))) {
            gateway.send(mail);
        }
        assertThat(source()).contains("Resend-Idempotency-Key: " + SendRequest.keyOf(mail, 0));
    }

    @ParameterizedTest
    @CsvSource({"ses, 2587", "postmark, 2525"})
    void a_timeout_suggests_the_providers_other_port_and_its_api(String provider, int port) {
        AtomicLong clock = new AtomicLong();
        server.script = (stage, argument) -> {
            clock.addAndGet(ClockedGateway.DEADLINE.toNanos());
            new CountDownLatch(1).await(); // until the server is closed
            return null;
        };
        try (SmtpMailGateway gateway = ClockedGateway.of(
                new Relay("127.0.0.1", server.port(), Relay.Security.NONE, null, null),
                Emails.SENDER,
                Emails.COMPOSER,
                SmtpOptions.DEFAULT,
                SmtpProvider.of(Provider.withId(provider).orElseThrow(), null),
                clock::get)) {
            assertThat(gateway.send(mail).reply().text()).contains("timed out", "Try port " + port, provider + "://");
        }
    }

    @Test
    void the_test_email_uses_the_urls_stream() {
        assertThat(SmtpProviders.check(
                                url("stream=news"),
                                Emails.SENDER,
                                AMPLE,
                                SmtpOptions.DEFAULT,
                                UnaryOperator.identity(),
                                Emails.SENDER,
                                Locale.ENGLISH)
                        .finding())
                .isEqualTo(Finding.WORKS);
        assertThat(source()).contains("X-PM-Message-Stream: news");
    }
}
