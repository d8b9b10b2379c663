package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.smtp.outbox.bounces.BounceParser;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.providers.StandIn.Email;
import dev.bookpost.tests.providers.StandIn.Event;
import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bounce's own words mean the same, whichever provider or mailbox they come from. */
class BounceWordsTest {

    private static final Instant NOW = Instant.parse("2026-12-15T00:12:00Z");
    private static final Email EMAIL = new Email("1001", Emails.ANN, UUID.randomUUID() + "_" + UUID.randomUUID());
    private static final Map<String, EventSource> SOURCES = new HashMap<>();

    @AfterAll
    static void stop() {
        SOURCES.values().forEach(EventSource::close);
        SOURCES.clear();
    }

    private static DeliveryEvent read(String provider, Event event, UnaryOperator<String> change) throws Exception {
        EventSource source = SOURCES.computeIfAbsent(provider, EventSource::of);
        Webhook request =
                source.sign(change.apply(source.eventJson(event, EMAIL, NOW).toString()), NOW);
        return ApiProviders.events(ProviderUrl.parse(source.url()), Clock.fixed(NOW, ZoneOffset.UTC))
                .orElseThrow()
                .parse(request::header, request.bytes())
                .getFirst();
    }

    /** Replaces the server's reply, and removes the status that a provider repeats in a field of its own. */
    private static UnaryOperator<String> saying(String words) {
        return json -> json.replaceAll(
                        "(?<!\"error\":\")(smtp; ?)?(55\\d )?(5\\.\\d\\.\\d )?(user unknown|mailbox full)", words)
                .replaceAll("\"5\\.(1\\.1|2\\.2)\"", "\"\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            550 5.1.1 Go away                                                        | HARD | 5.1.1
            550 <ann@mail.example>: No such user here                                | HARD |
            550 5.4.1 Recipient address rejected: Access denied                      | HARD | 5.4.1
            550 Administrative prohibition                                           | SOFT |
            554 5.0.0 Transaction failed                                             | SOFT | 5.0.0
            550 5.4.7 QUEUE.Expired; message expired                                 | SOFT | 5.4.7
            554 5.4.14 Hop count exceeded - possible mail loop                       | SOFT | 5.4.14
            554 5.4.6 <ann@mail.example>: Routing loop, user unknown at the next hop | SOFT | 5.4.6
            550 5.5.0 Requested action not taken: mailbox unavailable                | SOFT | 5.1.1
            550 <ann@mail.example>: Helo command rejected: Host not found            | SOFT |
            550 Mailbox is inactive                                                  | SOFT | 5.2.1
            550 Mailbox is over quota                                                | SOFT | 5.2.2
            unable to get mx info: failed to get IPs from PTR record: lookup <nil>   | SOFT | 5.1.2
            No MX for gmial.example                                                  | SOFT | 5.1.2
            No MX for spam.example: domain not found                                 | SOFT | 5.1.2
            Unable to find MX of domain gmial.example                                | SOFT | 5.1.2
            Host or domain name not found. Name service error for name=gmial.example | SOFT | 5.1.2
            DNS type 'mx' lookup of gmial.example responded with code NXDOMAIN       | SOFT | 5.1.2
            550 Sender address rejected: no MX for shop.example                      | SOFT | 5.1.7
            550 No MX for your FROM address                                          | SOFT |
            550 No PTR record for 192.0.2.1                                          | SOFT | 5.7.25
            """)
    void a_permanent_failure_is_judged_by_its_words(String words, BounceType type, String status) throws Exception {
        for (String provider : EventSource.names().toList()) {
            DeliveryEvent event = read(provider, Event.HARD_BOUNCE, saying(words));
            assertThat(tuple(event.type().bounce(), event.status()))
                    .as(provider)
                    .isEqualTo(tuple(type, status));
            assertThat(event.details().isListed()).as(provider).isTrue();
        }
        String report = Reports.bounce(Emails.ANN, "failed", "\nDiagnostic-Code: smtp; " + words, "");
        assertThat(BounceParser.parse(new ByteArrayInputStream(report.getBytes(UTF_8))))
                .extracting(BounceReport::type, BounceReport::status)
                .containsExactly(tuple(type, status));
    }

    @ParameterizedTest
    @ValueSource(strings = {"550 5.4.7 Message expired", "554 5.4.14 Hop count exceeded"})
    void mailguns_late_bounce_is_judged_by_its_words_too(String words) throws Exception {
        DeliveryEvent event = read(
                "mailgun",
                Event.HARD_BOUNCE,
                json -> saying(words)
                        .apply(json)
                        .replace("\"bounce\"", "\"generic\",\"flags\":{\"is-delayed-bounce\":true}"));

        assertThat(event.type()).isEqualTo(Type.SOFT_BOUNCE);
        assertThat(words).contains(event.status());
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void a_temporary_bounce_can_name_a_domain_without_a_mail_server(String provider) throws Exception {
        DeliveryEvent event = read(
                provider,
                Event.SOFT_BOUNCE,
                json -> saying("unable to get mx info: failed to get IPs from PTR record")
                        .apply(json)
                        .replace("MailboxFull", "General"));

        assertThat(tuple(event.type(), event.status())).isEqualTo(tuple(Type.SOFT_BOUNCE, "5.1.2"));
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void a_permanent_bounce_without_a_reason_gets_no_cause(String provider) throws Exception {
        DeliveryEvent event =
                read(provider, Event.HARD_BOUNCE, json -> saying("").apply(json).replace("user unknown", ""));

        assertThat(causeOf(event)).isEqualTo(LossCause.SOFT);
        assertThat(event.details().isListed()).isTrue();
    }

    private static LossCause causeOf(DeliveryEvent event) {
        Bounce bounce = new Bounce(event.type().bounce(), event.status(), NOW, null);
        return LossCause.of(bounce, event.details(), event.type().isFailure());
    }

    @ParameterizedTest
    @CsvSource({
        "brevo, hard_bounce, invalid_email",
        "postmark, HardBounce, BadEmailAddress",
        "mailjet, user unknown, user unknown"
    })
    void a_category_that_calls_the_address_invalid_needs_no_words(String provider, String usual, String category)
            throws Exception {
        DeliveryEvent event =
                read(provider, Event.HARD_BOUNCE, json -> saying("").apply(json).replace(usual, category));

        assertThat(causeOf(event)).isEqualTo(LossCause.HARD);
    }

    @Test
    void postmarks_list_of_examples_is_not_a_cause() throws Exception {
        DeliveryEvent event = read(
                "postmark",
                Event.SOFT_BOUNCE,
                json -> saying("")
                        .apply(json)
                        .replaceFirst(
                                "}$", ",\"Description\":\"Not delivered (i.e. mailbox full, account disabled)\"}"));

        assertThat(causeOf(event)).isEqualTo(LossCause.SOFT);
    }

    @Test
    void postmarks_second_notice_of_a_bounce_does_not_overrule_its_words() throws Exception {
        DeliveryEvent event = read(
                "postmark",
                Event.DELIVERED,
                json -> json.replace(
                        "\"Delivery\"",
                        "\"SubscriptionChange\",\"SuppressSending\":true,\"SuppressionReason\":\"HardBounce\""));

        assertThat(event.type()).isEqualTo(Type.ACCEPTED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mailbox is over quota             |          |
            Quota exceeded                    |          |
            reached_daily_quota               | resend   | OVER_QUOTA
            reached_monthly_quota             | resend   | OVER_QUOTA
            Recipient List over Package Quota | sendgrid | OVER_QUOTA
            You have run out of credits       | postmark | OVER_QUOTA
            Found inactive recipients         | postmark | SUPPRESSED
            Bounced Address                   | sendgrid | SUPPRESSED
            """)
    void a_reason_for_not_sending_has_its_meaning_only_at_its_own_provider(String reason, String owner, Type meaning)
            throws Exception {
        for (String provider : EventSource.names().toList()) {
            String usual = read(provider, Event.FAILED, json -> json).reason();
            DeliveryEvent event = read(provider, Event.FAILED, json -> json.replace(usual, reason));

            assertThat(event.reason()).as(provider).isEqualTo(reason);
            assertThat(event.type()).as(provider).isEqualTo(provider.equals(owner) ? meaning : Type.FAILED);
        }
    }
}
