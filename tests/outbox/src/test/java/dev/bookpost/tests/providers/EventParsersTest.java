package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.tests.providers.StandIn.Email;
import dev.bookpost.tests.providers.StandIn.Event;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifying and reading the providers' webhooks. */
@Tag("slow")
class EventParsersTest {

    private static final Instant NOW = Instant.parse("2026-12-15T00:12:00Z");
    private static final TrackingCode CODE = new TrackingCode(UUID.randomUUID(), UUID.randomUUID());
    private static final Email EMAIL = new Email("1001", Emails.ANN, CODE.text().replace('.', '_'));

    private EventSource standIn;
    private EventParser parser;

    private void use(String provider) {
        standIn = EventSource.of(provider);
        parser = parserFor(standIn.url()).orElseThrow();
    }

    private static Optional<EventParser> parserFor(String url) {
        return ApiProviders.events(ProviderUrl.parse(url), Clock.fixed(NOW, ZoneOffset.UTC));
    }

    @AfterEach
    void stop() {
        standIn.close();
    }

    private List<DeliveryEvent> parse(Webhook webhook) throws NotAuthenticException, IOException {
        return parser.parse(webhook::header, webhook.bytes());
    }

    private List<DeliveryEvent> parse(String event) throws NotAuthenticException, IOException {
        return parse(standIn.sign(event, NOW));
    }

    private String json(Event event) {
        return standIn.eventJson(event, EMAIL, NOW).toString();
    }

    private void assertRefused(Webhook webhook) {
        assertThatThrownBy(() -> parse(webhook)).as(webhook.toString()).isInstanceOf(NotAuthenticException.class);
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void every_kind_of_event_is_read_also_with_an_smtp_url(String provider) throws Exception {
        use(provider);
        parser = parserFor("smtp://mail.example?" + standIn.eventParameters()).orElseThrow();
        assertThat(parser.provider()).isEqualTo(provider);
        boolean isMailgun = provider.equals("mailgun"); // it has no id of its own, and a rejection names no recipient
        for (Event event : Event.values()) {
            assertThat(parse(json(event)))
                    .extracting(
                            DeliveryEvent::type,
                            DeliveryEvent::codes,
                            DeliveryEvent::recipient,
                            DeliveryEvent::at,
                            DeliveryEvent::providerId)
                    .containsExactly(tuple(
                            Type.valueOf(event.name()),
                            List.of(CODE),
                            isMailgun && event == Event.FAILED ? "" : Emails.ANN,
                            NOW,
                            isMailgun ? null : "1001"));
        }
        assertThat(parse(json(Event.HARD_BOUNCE)).getFirst().status()).isEqualTo("5.1.1");
        assertThat(parse(json(Event.FAILED)).getFirst().reason()).isNotBlank();
        assertThat(parse(json(Event.DELIVERED).replace(Emails.ANN, "Kim, Ann <ANN@mail.example>"))
                        .getFirst()
                        .recipient())
                .isEqualTo(Emails.ANN);
        assertThat(parserFor("smtp://mail.example?provider=" + provider)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ses      | HARD_BOUNCE | 5.1.1        | 5.7.1                    | SOFT_BOUNCE
            ses      | HARD_BOUNCE | 5.1.1        | 5.3.0                    | HARD_BOUNCE
            ses      | HARD_BOUNCE | General      | OnTenantSuppressionList  | SUPPRESSED
            ses      | HARD_BOUNCE | General      | UnsubscribedRecipient    | FAILED
            ses      | HARD_BOUNCE | General      | SomeFutureSubtype        | SOFT_BOUNCE
            ses      | HARD_BOUNCE | Permanent    | Undetermined             | SOFT_BOUNCE
            ses      | HARD_BOUNCE | user unknown | spam@mail.example        | HARD_BOUNCE
            ses      | SOFT_BOUNCE | failed       | delayed                  | ACCEPTED
            ses      | DELIVERED   | eventType    | notificationType         | DELIVERED
            ses      | DELIVERED   | Delivery     | DeliveryDelay            | ACCEPTED
            ses      | ACCEPTED    | Send         | Rendering Failure        | FAILED
            ses      | COMPLAINT   | "timestamp"  | "complaintFeedbackType":"not-spam","t" | ACCEPTED
            ses      | COMPLAINT   | "timestamp"  | "complaintSubType":"OnAccountSuppressionList","t" | SUPPRESSED
            resend   | HARD_BOUNCE | user unknown | blocked as spam          | SOFT_BOUNCE
            resend   | HARD_BOUNCE | General      | Suppressed               | SUPPRESSED
            resend   | FAILED      | invalid_attachment | reached_daily_quota | OVER_QUOTA
            resend   | FAILED      | invalid_attachment | Invalid quota@mail.example | FAILED
            resend   | DELIVERED   | delivered    | delivery_delayed         | ACCEPTED
            resend   | DELIVERED   | delivered    | received                 |
            postmark | HARD_BOUNCE | 5.1.1        | 5.2.2                    | SOFT_BOUNCE
            postmark | HARD_BOUNCE | HardBounce   | Blocked                  | SOFT_BOUNCE
            postmark | HARD_BOUNCE | HardBounce   | AutoResponder            | ACCEPTED
            postmark | SUPPRESSED  | outbound     | newsletter               | FAILED
            postmark | DELIVERED   | "Delivery"   | "SubscriptionChange","SuppressSending":true,"SuppressionReason":"SpamComplaint" | COMPLAINT
            postmark | HARD_BOUNCE | 5.1.1        | 5.1.1 Relaying denied    | SOFT_BOUNCE
            postmark | DELIVERED   | "Delivery"   | "SubscriptionChange","SuppressSending":true  | HARD_BOUNCE
            postmark | DELIVERED   | "Delivery"   | "SubscriptionChange","SuppressSending":false | ACCEPTED
            sendgrid | HARD_BOUNCE | 5.1.1        | 5.7.1                    | SOFT_BOUNCE
            sendgrid | HARD_BOUNCE | "type":"bounce" | "type":"expired"      | SOFT_BOUNCE
            sendgrid | HARD_BOUNCE | "type":"bounce" | "other":"field"       | HARD_BOUNCE
            sendgrid | HARD_BOUNCE | 5.1.1","reason":"550 5.1.1 | 5.7.1","reason":"550 | SOFT_BOUNCE
            sendgrid | SUPPRESSED  | Bounced Address | Spam Reporting Address | SUPPRESSED
            sendgrid | SUPPRESSED  | Bounced Address | Unsubscribed Address  | SUPPRESSED
            sendgrid | SUPPRESSED  | Bounced Address" | Unsubscribed Address","asm_group_id":7 | FAILED
            sendgrid | SUPPRESSED  | Bounced Address | Spam Content          | FAILED
            sendgrid | SUPPRESSED  | Bounced Address | Recipient List over Package Quota | OVER_QUOTA
            sendgrid | DELIVERED   | delivered    | processed                | ACCEPTED
            sendgrid | DELIVERED   | delivered    | open                     | ACCEPTED
            brevo    | HARD_BOUNCE | 5.1.1        | 5.7.23                   | SOFT_BOUNCE
            brevo    | HARD_BOUNCE | hard_bounce  | invalid_email            | HARD_BOUNCE
            brevo    | COMPLAINT   | spam         | complaint                | COMPLAINT
            brevo    | DELIVERED   | delivered    | request                  | ACCEPTED
            brevo    | DELIVERED   | delivered    | unsubscribed             | ACCEPTED
            mailgun  | HARD_BOUNCE | 5.1.1        | 5.7.1                    | SOFT_BOUNCE
            mailgun  | HARD_BOUNCE | "bounce"     | "old"                    | SOFT_BOUNCE
            mailgun  | HARD_BOUNCE | "bounce"     | "espblock"               | SOFT_BOUNCE
            mailgun  | HARD_BOUNCE | "bounce"     | "generic","flags":{"is-delayed-bounce":true} | HARD_BOUNCE
            mailgun  | HARD_BOUNCE | permanent    | temporary                | ACCEPTED
            mailgun  | SUPPRESSED  | suppress-bounce | suppress-complaint    | SUPPRESSED
            mailgun  | SOFT_BOUNCE | "delivery-status" | "delivery-status":null,"other" | SOFT_BOUNCE
            mailjet  | HARD_BOUNCE | 5.1.1        | 5.7.1                    | SOFT_BOUNCE
            mailjet  | HARD_BOUNCE | recipient    | system                   | SOFT_BOUNCE
            mailjet  | HARD_BOUNCE | "error":"user unknown" | "error":""     | HARD_BOUNCE
            mailjet  | HARD_BOUNCE | "error":"user unknown" | "error":"relay/access denied" | SOFT_BOUNCE
            mailjet  | HARD_BOUNCE | "error":"user unknown" | "error":"no mail host" | SOFT_BOUNCE
            mailgun  | SUPPRESSED  | suppress-bounce | suppress-unsubscribe  | SUPPRESSED
            mailgun  | SUPPRESSED  | suppress-bounce" | suppress-unsubscribe","tags":["news"] | FAILED
            mailjet  | SUPPRESSED  | preblocked   | spam reporter            | SUPPRESSED
            mailjet  | SUPPRESSED  | preblocked   | duplicate in campaign    | FAILED
            mailjet  | SUPPRESSED  | preblocked   | quota exceeded           | FAILED
            mailjet  | DELIVERED   | "sent"       | "open"                   | ACCEPTED
            """)
    void only_a_missing_address_is_a_hard_bounce_and_a_notice_only_proves_acceptance(
            String provider, Event event, String usual, String instead, Type expected) throws Exception {
        use(provider);
        assertThat(json(event)).contains(usual);
        assertThat(parse(json(event).replace(usual, instead)))
                .extracting(DeliveryEvent::type)
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-14T19:12:00.0000000-05:00", "2026-12-15T09:12:00+0900", "2026-12-15 00:12:00+00"})
    void a_time_may_have_any_form_of_offset(String time) throws Exception {
        use("postmark");
        assertThat(parse(json(Event.DELIVERED).replace(NOW.toString(), time))
                        .getFirst()
                        .at())
                .isEqualTo(NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "ses, General, blocked for sending spam, 5.7.1",
        "ses, ContentRejected, no, 5.6.0",
        "ses, MessageTooLarge, no, 5.3.4",
        "resend, General, blocked for sending spam, 5.7.1",
        "resend, ContentRejected, no, 5.6.0",
        "resend, AttachmentRejected, no, 5.6.0",
        "resend, General, no, 5.0.0",
        "postmark, SoftBounce, blocked for sending spam, 5.7.1",
        "postmark, SpamNotification, no, 5.7.1",
        "postmark, DMARCPolicy, no, 5.7.26"
    })
    void without_a_specific_status_the_words_or_the_category_give_the_cause(
            String provider, String category, String words, String status) throws Exception {
        use(provider);
        String event = json(Event.SOFT_BOUNCE)
                .replace("5.2.2", "5.0.0")
                .replace("mailbox full", words)
                .replaceAll("MailboxFull|SoftBounce", category);
        assertThat(parse(event))
                .extracting(DeliveryEvent::type, DeliveryEvent::status)
                .containsExactly(tuple(Type.SOFT_BOUNCE, status));
    }

    @ParameterizedTest
    @CsvSource({
        "General, It bounced., ACCEPTED",
        "General, 550 5.4.4 No route, SOFT_BOUNCE",
        "General, Blocked, SOFT_BOUNCE",
        "ContentRejected, It bounced., SOFT_BOUNCE"
    })
    void a_general_transient_bounce_without_a_cause_is_an_automatic_reply_at_resend(
            String subtype, String message, Type expected) throws Exception {
        use("resend");
        ObjectNode event = standIn.eventJson(Event.SOFT_BOUNCE, EMAIL, NOW);
        event.withObject("/data/bounce")
                .put("subType", subtype)
                .put("message", message)
                .putArray("diagnosticCode")
                .addNull();
        assertThat(parse(event.toString())).extracting(DeliveryEvent::type).containsExactly(expected);
    }

    @Test
    void ses_reports_each_recipient_and_no_automatic_reply() throws Exception {
        use("ses");
        String bounce = """
                {"notificationType": "Bounce", "bounce": {"bounceType": "%s", "bounceSubType": "General",
                 "bouncedRecipients": [{"emailAddress": "ann@mail.example"}, {"emailAddress": "bob@mail.example"}]}}""";
        assertThat(parse(bounce.formatted("Permanent")))
                .extracting(DeliveryEvent::recipient)
                .containsExactly(Emails.ANN, "bob@mail.example");
        assertThat(parse(bounce.formatted("Transient"))).isEmpty();
    }

    @Test
    void a_bounce_from_where_the_email_was_forwarded_also_proves_acceptance() throws Exception {
        use("ses");
        assertThat(parse(json(Event.HARD_BOUNCE).replace("\"emailAddress\":\"ann", "\"emailAddress\":\"bob")))
                .extracting(DeliveryEvent::type, DeliveryEvent::recipient)
                .containsExactly(tuple(Type.HARD_BOUNCE, "bob@mail.example"), tuple(Type.ACCEPTED, Emails.ANN));
    }

    @Test
    void raw_message_delivery_is_named_as_the_cause() {
        use("ses");
        assertThatThrownBy(() -> parse(new Webhook("ses", Map.of(), json(Event.DELIVERED))))
                .hasMessageContaining("raw message delivery");
        assertThatThrownBy(() -> parse(new Webhook("ses", Map.of("x-amz-sns-rawdelivery", "true"), "Any text")))
                .hasMessageContaining("raw message delivery");
    }

    @ParameterizedTest
    @CsvSource({"ses, mail", "resend, data"})
    void without_a_tag_the_code_comes_from_our_header_and_never_from_another(String provider, String field)
            throws Exception {
        use(provider);
        ObjectNode event = standIn.eventJson(Event.DELIVERED, new Email("id-1", Emails.ANN, ""), NOW);
        ArrayNode headers = event.withObjectProperty(field).putArray("headers");
        headers.addObject()
                .put("name", "References")
                .put("value", "<" + UUID.randomUUID() + "." + UUID.randomUUID() + "@shop.example>");
        assertThat(parse(event.toString()).getFirst().codes()).isEmpty();
        headers.addObject().put("name", "x-bookpost-id").put("value", CODE.text());
        assertThat(parse(event.toString()).getFirst().codes()).containsExactly(CODE);
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void an_authentic_but_malformed_event_is_left_out(String provider) throws Exception {
        use(provider);
        for (String text : List.of("null", "[]", "7")) {
            assertThat(parse(text)).isEmpty();
        }
        for (String text : List.of(
                "Successfully validated SNS topic",
                "[".repeat(5000),
                json(Event.DELIVERED).substring(0, 40))) {
            if (provider.equals("ses")) { // the request itself is intact, and SES does publish that sentence
                assertThat(parse(text)).isEmpty();
            } else {
                assertThatThrownBy(() -> parse(text))
                        .isInstanceOfSatisfying(
                                EventParser.UnreadableException.class,
                                broken -> assertThat(broken.readable()).isEmpty());
            }
        }
        for (String value : List.of("null", "7", "{}", "[[]]", "\"\\u0000\"", "\"+999999-01-01T00:00:00Z\"")) {
            String event = json(Event.HARD_BOUNCE);
            for (MatchResult text : Pattern.compile("(?<=[:\\[])\"[^\"]*\"(?!:)")
                    .matcher(event)
                    .results()
                    .toList()) {
                assertThat(parse(event.substring(0, text.start()) + value + event.substring(text.end())))
                        .allMatch(read -> read.recipient().equals(Emails.ANN)
                                || (read.type() == Type.ACCEPTED
                                        && read.recipient().isEmpty()))
                        .allMatch(read -> read.at() == null || read.at().equals(NOW))
                        .noneMatch(read -> read.toString().contains("\0"));
            }
        }
    }

    @Test
    void resend_needs_a_recent_signature_of_the_whole_request() throws Exception {
        use("resend");
        Webhook genuine = standIn.sign(json(Event.DELIVERED), NOW.minusSeconds(300));
        assertThat(parse(genuine.withHeader("svix-signature", "v1,b2xk " + genuine.header("svix-signature"))))
                .hasSize(1);
        assertRefused(genuine.withBody(genuine.body() + " "));
        for (String header : List.of("svix-id", "svix-timestamp", "svix-signature")) {
            for (String value : Arrays.asList(null, "", "v1,", String.valueOf(NOW.getEpochSecond()))) {
                assertRefused(genuine.withHeader(header, value));
            }
        }
        assertRefused(standIn.sign(genuine.body(), NOW.minusSeconds(301)));
        assertRefused(standIn.sign(genuine.body(), NOW.plusSeconds(301)));
        parser = parserFor("resend://key@default?webhookSecret=whsec_b3RoZXI=").orElseThrow();
        assertRefused(genuine);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postmark", "brevo", "mailjet"})
    void an_unsigned_request_needs_the_whole_password(String provider) {
        use(provider);
        Webhook genuine = standIn.sign(json(Event.DELIVERED), NOW);
        String secret = PostmarkStandIn.WEBHOOK_SECRET;
        for (String login : List.of(secret, secret + ":", "a:" + secret + "x", "a:" + secret.substring(0, 4), ":")) {
            assertRefused(genuine.withHeader(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8))));
        }
        for (String header : Arrays.asList(null, "", "Basic", "Basic !!!", "Bearer " + secret)) {
            assertRefused(genuine.withHeader("Authorization", header));
        }
    }

    private SesStandIn ses() {
        use("ses");
        return (SesStandIn) standIn;
    }

    @Test
    void sns_needs_a_signature_of_every_field() throws Exception {
        SesStandIn ses = ses();
        Supplier<ObjectNode> message =
                () -> ses.envelope("Notification", json(Event.DELIVERED), NOW.minusSeconds(3600));
        assertThat(parse(ses.sign(message.get().put("SignatureVersion", "1").putNull("Subject"))))
                .hasSize(1);
        Webhook genuine = ses.sign(message.get());
        for (String field : List.of("Message", "MessageId", "Subject", "Type", "Signature", "SignatureVersion")) {
            assertRefused(genuine.withBody(
                    ((ObjectNode) StandIn.read(genuine.bytes())).put(field, "1").toString()));
        }
        for (String body : List.of("", "[]", "{", json(Event.DELIVERED))) {
            assertRefused(genuine.withBody(body));
        }
        assertThat(ses.fetched).containsExactly(SesStandIn.CERTIFICATE_PATH);
    }

    @Test
    void an_sns_message_may_have_ten_attributes_but_is_not_parsed_without_limit() throws Exception {
        SesStandIn ses = ses();
        ObjectNode message = ses.envelope("Notification", json(Event.DELIVERED), NOW);
        ObjectNode attributes = message.putObject("MessageAttributes");
        IntStream.range(0, 10)
                .forEach(
                        i -> attributes.putObject("a" + i).put("Type", "String").put("Value", "b"));
        assertThat(parse(ses.sign(message))).hasSize(1);
        IntStream.range(0, 1000).forEach(i -> attributes.putObject("b" + i));
        assertRefused(ses.sign(message));
    }

    @Test
    void nothing_is_fetched_for_another_topic_another_host_or_an_old_message() {
        SesStandIn ses = ses();
        try (SesStandIn other = (SesStandIn) StandIn.of("ses")) {
            assertRefused(ses.sign(ses.confirmation(NOW).put("TopicArn", SesStandIn.TOPIC + "2")));
            assertRefused(ses.sign(ses.confirmation(NOW.minus(Duration.ofHours(3)))));
            for (String field : List.of("SigningCertURL", "SubscribeURL")) {
                String url = ses.confirmation(NOW).path(field).asText();
                for (String origin :
                        List.of(other.origin(), ses.origin() + other.origin().replace("http://", "@"), "")) {
                    assertRefused(ses.sign(ses.confirmation(NOW).put(field, url.replace(ses.origin(), origin))));
                }
            }
            parser = parserFor("ses://KEY:SECRET@us-east-1?topicArn=" + SesStandIn.TOPIC)
                    .orElseThrow();
            assertThatThrownBy(() -> parse(ses.sign(ses.confirmation(NOW))))
                    .hasMessage("SigningCertURL is not an address of https://sns.us-east-1.amazonaws.com.");
            assertThat(ses.fetched).isEmpty();
            assertThat(other.fetched).isEmpty();
        }
    }

    @Test
    void only_an_authentic_subscription_is_confirmed() throws Exception {
        SesStandIn ses = ses();
        Webhook genuine = ses.sign(ses.confirmation(NOW));
        assertRefused(genuine.withBody(genuine.body().replace("abc123", "forged")));
        assertThat(parse(ses.sign(ses.confirmation(NOW).put("Type", "UnsubscribeConfirmation"))))
                .isEmpty();
        assertThat(ses.fetched).containsExactly(SesStandIn.CERTIFICATE_PATH);
        assertThat(parse(genuine)).isEmpty();
        assertThat(ses.fetched)
                .last()
                .asString()
                .startsWith("/?Action=ConfirmSubscription")
                .endsWith("Token=abc123");
    }

    @Test
    void certificates_are_cached_up_to_a_limit_and_an_outage_is_not_a_forgery() throws Exception {
        SesStandIn ses = ses();
        ses.stop();
        assertThatThrownBy(() -> parse(json(Event.DELIVERED))).isInstanceOf(IOException.class);
        ses.start();
        parse(json(Event.DELIVERED));
        assertRefused(
                ses.sign(ses.envelope("Notification", "", NOW).put("SigningCertURL", ses.origin() + "/missing.pem")));
        for (int i = 0; i < 16; i++) {
            parse(ses.sign(ses.envelope("Notification", "", NOW)
                    .put("SigningCertURL", ses.origin() + "/SimpleNotificationService-" + i + ".pem")));
        }
        parse(json(Event.DELIVERED));
        assertThat(ses.fetched).filteredOn(SesStandIn.CERTIFICATE_PATH::equals).hasSize(2);
    }
}
