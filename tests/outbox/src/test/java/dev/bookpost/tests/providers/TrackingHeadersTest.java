package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderMatch;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.tests.http.LogRecorder;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Our tag reaches a provider beside the application's own values, and only if the URL asks for that. */
class TrackingHeadersTest {

    private SmtpStandIn provider;

    private void use(String name) {
        provider = (SmtpStandIn) EventSource.of(name);
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private static Mail withHeaders(String lines) {
        return Emails.complete("From: hello@shop.example\n" + lines + "\nHi\n");
    }

    private static String tagOf(Mail email) {
        return email.id() + "_" + email.trackingId();
    }

    /** Returns the source of the last one. */
    private String send(String url, Mail... emails) {
        try (SmtpMailGateway gateway = SmtpProviders.gateway(
                ProviderUrl.parse(url),
                Emails.SENDER,
                Emails.COMPOSER,
                Duration.ofSeconds(20),
                SmtpOptions.DEFAULT,
                UnaryOperator.identity())) {
            Stream.of(emails).forEach(gateway::send);
        }
        return provider.server.accepted.getLast().source();
    }

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void the_provider_finds_the_tag_in_its_own_header_and_the_rest_is_unchanged(String name) {
        use(name);
        Mail email = withHeaders("Date: Tue, 1 Dec 2026 09:00:00 +0900\n");

        String tagged = send(provider.url(), email);
        String plain = send("smtp://" + provider.server.address() + "?security=none", email);

        assertThat(provider.accepted()).extracting(StandIn.Email::tag).containsExactly(tagOf(email), "");
        assertThat(tagged.replaceFirst(provider.header() + ": .*\r\n( .*\r\n)*", ""))
                .isEqualTo(plain);
    }

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void the_host_selects_the_provider_only_with_a_secret(String name) {
        use(name);
        String url = "smtp://user:password@" + provider.realHost();
        Relay relay = new Relay(provider.realHost(), 587, Relay.Security.STARTTLS, "user", "password");

        assertThat(ProviderUrl.parse(url + "?webhookSecret=" + provider.secret())
                        .name())
                .isEqualTo(name);
        assertThat(ProviderUrl.parse(url + "?provider=" + name).name()).isEqualTo(name);
        assertThat(ProviderUrl.parse(url).name()).isEqualTo("smtp");
        assertThat(ProviderMatch.ofServer(relay.host(), relay.user()).selected())
                .isEqualTo(Provider.SMTP);
        assertThat(ProviderUrl.parse(url + ".example?webhookSecret=" + provider.secret())
                        .name())
                .isEqualTo("postmark");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{ }",
                "{\"category\":[\"receipt\"],\"send_at\":1.50}",
                "{\"unique_args\":{}}",
                "{\"unique_args\":{\"order\":\"7 } \\\" \\u00e9\"},\"category\":\"a\"}",
                "{\"filters\":{\"unique_args\":1},\n \"unique_args\": {\n \"order\": \"a\n b\",\n \"bookpost-id\": \"stale\"\n }\n }"
            })
    void sendgrid_gets_the_applications_json_with_the_tag_in_it(String own) {
        use("sendgrid");
        Mail email = withHeaders("x-smtpapi: " + own + "\nX-SMTPAPI: {\"second\":1}\n");
        ObjectNode expected = (ObjectNode) StandIn.read(own.replace("\n", "").getBytes(UTF_8));
        expected.withObjectProperty("unique_args").put("bookpost-id", tagOf(email));

        String source = send(provider.url(), email);

        assertThat(provider.valuesIn(source))
                .map(value -> StandIn.read(value.getBytes(UTF_8)))
                .containsExactly(expected, StandIn.read("{\"second\":1}".getBytes(UTF_8)));
        assertThat(source.lines()).noneMatch(line -> !line.isEmpty() && line.isBlank());
    }

    @Test
    void the_tag_makes_no_line_of_sendgrids_header_longer() {
        use("sendgrid");
        String line = "X-SMTPAPI: {\"unique_args\":{\"order\":\"" + "7".repeat(950) + "\"}}";

        assertThat(send(provider.url(), withHeaders(line + "\n")).lines())
                .allMatch(each -> each.length() <= line.length());
        assertThat(provider.accepted().getFirst().tag()).isNotEmpty();
    }

    @Test
    void mailgun_gets_the_applications_variables_and_ours() {
        use("mailgun");
        Mail email = withHeaders("X-Mailgun-Variables: {\"order\":7}\n");

        assertThat(provider.quote(provider.valuesIn(send(provider.url(), email))))
                .hasToString("{\"order\":7,\"bookpost-id\":\"" + tagOf(email) + "\"}");
    }

    static Stream<Arguments> headersWithoutRoom() {
        return Stream.of(
                Arguments.of("brevo", "order 7"),
                Arguments.of("mailjet", "order 7"),
                Arguments.of("sendgrid", "{\"category\":"),
                Arguments.of("sendgrid", "[]"),
                Arguments.of("sendgrid", "{\"unique_args\":[]}"),
                Arguments.of("sendgrid", "{\"unique_args\":{\"a\":\"" + ("7".repeat(900) + "\n ").repeat(11) + "\"}}"));
    }

    @ParameterizedTest
    @MethodSource("headersWithoutRoom")
    void a_header_without_room_for_the_tag_is_sent_as_it_is_with_one_warning(String name, String own) {
        use(name);
        Mail email = withHeaders(provider.header() + ": " + own + "\n");
        try (LogRecorder log = new LogRecorder("dev.bookpost.smtp.outbox.client.TrackingHeaders")) {
            assertThat(provider.valuesIn(send(provider.url(), email, email))).containsExactly(own.replace("\n", ""));
            assertThat(log.messages())
                    .singleElement()
                    .asString()
                    .contains(provider.header(), "recordBounce")
                    .doesNotContain("order 7");
        }
    }
}
