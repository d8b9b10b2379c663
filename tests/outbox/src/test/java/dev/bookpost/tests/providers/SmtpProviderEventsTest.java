package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.EventParser.NotAuthenticException;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.tests.providers.StandIn.Email;
import dev.bookpost.tests.providers.StandIn.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is special about the webhooks of the providers that are reached only over SMTP. {@link EventParsersTest} has the rest. */
class SmtpProviderEventsTest {

    private static final Instant NOW = Instant.parse("2026-12-15T00:12:00Z");
    private static final TrackingCode CODE = new TrackingCode(UUID.randomUUID(), UUID.randomUUID());
    private static final Email EMAIL = new Email("1001", Emails.ANN, CODE.text().replace('.', '_'));

    private EventSource source;
    private EventParser parser;

    private void use(String provider) {
        source = EventSource.of(provider);
        parser = ApiProviders.events(ProviderUrl.parse(source.url()), Clock.fixed(NOW, ZoneOffset.UTC))
                .orElseThrow();
    }

    @AfterEach
    void stop() {
        source.close();
    }

    private String json(Event event) {
        return source.eventJson(event, EMAIL, NOW).toString();
    }

    private List<DeliveryEvent> parse(Webhook request) throws NotAuthenticException, IOException {
        return parser.parse(request::header, request.bytes());
    }

    private void assertRefused(Webhook request) {
        assertThatThrownBy(() -> parse(request)).as(request.toString()).isInstanceOf(NotAuthenticException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sendgrid", "mailgun"})
    void a_signature_lasts_for_as_long_as_the_provider_retries(String provider) throws Exception {
        use(provider);
        Instant oldest = NOW.minus(source.oldestProof());

        assertThat(parse(source.sign(json(Event.DELIVERED), oldest))).hasSize(1);
        assertRefused(source.sign(json(Event.DELIVERED), oldest.minus(Duration.ofMinutes(61))));
    }

    @Test
    void sendgrid_needs_its_own_signature_of_the_timestamp_and_the_body() {
        use("sendgrid");
        Webhook genuine = source.sign(json(Event.DELIVERED), NOW);

        assertRefused(genuine.withBody(genuine.body().strip()));
        for (String header : List.of("Signature", "Timestamp")) {
            for (String value :
                    Arrays.asList(null, "", "!!!", "MAYCAQACAQA=", String.valueOf(NOW.getEpochSecond() + 1))) {
                assertRefused(genuine.withHeader("X-Twilio-Email-Event-Webhook-" + header, value));
            }
        }
        try (EventSource otherAccount = EventSource.of("sendgrid")) {
            assertRefused(otherAccount.sign(json(Event.DELIVERED), NOW));
        }
    }

    @Test
    void mailgun_needs_the_signature_of_its_account_or_of_the_parent_account() throws Exception {
        use("mailgun");
        Webhook genuine = source.sign(json(Event.DELIVERED), NOW);
        ObjectNode request = (ObjectNode) StandIn.read(genuine.bytes());

        for (String field : List.of("timestamp", "token", "signature")) {
            ObjectNode changed = request.deepCopy();
            changed.withObjectProperty("signature").put(field, "1797293521");
            assertRefused(genuine.withBody(changed.toString()));
        }
        for (String body : List.of("", "[]", "{", "{\"signature\":{\"signature\":{}}}", json(Event.DELIVERED))) {
            assertRefused(genuine.withBody(body));
        }
        ObjectNode proof = (ObjectNode) request.remove("signature");
        proof.set("parent-signature", proof.replace("signature", proof.textNode("of the subaccount")));
        IntStream.range(0, 1_000)
                .forEach(i -> request.withObject("/event-data/user-variables").put("own" + i, i));
        request.set("signature", proof); // last, after a large event
        assertThat(parse(genuine.withBody(request.toString()))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"sendgrid, /smtp-id", "brevo, /message-id", "mailgun, /message/headers/message-id"})
    void without_a_tag_the_code_comes_from_the_message_id_and_is_never_shown_as_an_id(String provider, String field)
            throws Exception {
        use(provider);
        ObjectNode event = source.eventJson(Event.HARD_BOUNCE, new Email("1001", Emails.ANN, "order 7"), NOW);
        assertThat(parse(source.sign(event.toString(), NOW)).getFirst().codes()).isEmpty();

        JsonPointer pointer = JsonPointer.compile(field);
        ((ObjectNode) event.at(pointer.head()))
                .put(pointer.last().getMatchingProperty(), "<" + CODE.text() + "@shop.example>");
        DeliveryEvent read = parse(source.sign(event.toString(), NOW)).getFirst();

        assertThat(read.codes()).containsExactly(CODE);
        assertThat(String.valueOf(read.providerId()))
                .doesNotContain(CODE.secret().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"brevo", "mailjet"})
    void an_unreadable_event_costs_its_batch_nothing(String provider) throws Exception {
        use(provider);
        String good = json(Event.DELIVERED);
        String badText = good.replace("{", "{\"agent\":\"caf\u00e9 \t \\x \","); // sent as Latin-1, so invalid in UTF-8
        Webhook request = source.sign("", NOW);
        String batch = "[" + String.join(",", good, "null", "7", "[]", "{\"event\":{}}", badText, good);

        assertThat(parser.parse(request::header, (batch + "]").getBytes(StandardCharsets.ISO_8859_1)))
                .hasSize(3);
        assertThatThrownBy(() -> parse(request.withBody("\uFEFF" + batch + ",{\"event\":")))
                .isInstanceOfSatisfying(
                        EventParser.UnreadableException.class,
                        broken -> assertThat(broken.readable()).hasSize(3));
        assertThat(parse(request.withBody(good))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "ts_epoch":1797293520000,"ts_event":1797300000
            "ts_epoch":1797293520,"ts_event":1797300000
            "ts_event":1797293520
            """)
    void brevos_time_is_in_seconds_or_milliseconds(String fields) throws Exception {
        use("brevo");
        ObjectNode event = source.eventJson(Event.DELIVERED, EMAIL, NOW).without(List.of("ts_epoch", "ts_event"));

        assertThat(parse(source.sign(event.toString().replace("{", "{" + fields + ","), NOW))
                        .getFirst()
                        .at())
                .isEqualTo(NOW);
    }

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void a_permanent_bounce_that_is_our_fault_is_soft_but_listed_at_the_provider(String provider) throws Exception {
        use(provider);
        String event = json(Event.HARD_BOUNCE).replace("5.1.1", "5.7.23").replace("user unknown", "SPF failed");

        assertThat(parse(source.sign(event, NOW)))
                .extracting(
                        DeliveryEvent::type,
                        DeliveryEvent::status,
                        read -> read.details().isListed())
                .containsExactly(tuple(DeliveryEvent.Type.SOFT_BOUNCE, "5.7.23", true));
        assertThat(parse(source.sign(json(Event.SOFT_BOUNCE), NOW))
                        .getFirst()
                        .details()
                        .isListed())
                .isFalse();
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void a_damaged_body_throws_only_what_a_parser_documents(String provider) throws IOException {
        use(provider);
        int read = 0;
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            String event = json(Event.values()[random.nextInt(Event.values().length)]);
            Webhook genuine = source.sign(event, NOW);
            // Damage before signing reaches the reading, and damage after it the verification.
            Webhook request = random.nextBoolean()
                    ? source.sign(damage(event, random), NOW)
                    : genuine.withBody(damage(genuine.body(), random));
            try {
                read += parse(request).size();
            } catch (NotAuthenticException refused) {
                assertThat(refused).hasMessageNotContaining(Emails.ANN);
            } catch (EventParser.UnreadableException broken) {
                read += broken.readable().size();
            } catch (RuntimeException e) {
                throw new AssertionError("Seed " + seed + ": " + request.body(), e);
            }
        }
        assertThat(read).as("events that were still readable").isPositive();
    }

    private static String damage(String json, Random random) {
        List<String> values = List.of(
                "null",
                "-1",
                "1e999",
                "9".repeat(30),
                "true",
                "[]",
                "{}",
                "[[{}]]",
                "\"\"",
                "\"<\"",
                "\">\"",
                "\"\\ud800\\u0000\"",
                "\"" + "a@".repeat(3_000) + "\"");
        StringBuilder text = new StringBuilder(json);
        for (int edits = 1 + random.nextInt(3); edits > 0 && !text.isEmpty(); edits--) {
            int at = random.nextInt(text.length());
            List<MatchResult> scalars = Pattern.compile("(?<=\":)(\"[^\"]*+\"|[\\d.]++|true|false)")
                    .matcher(text.toString())
                    .results()
                    .toList();
            switch (random.nextInt(8)) {
                case 0 -> text.setLength(at);
                case 1 -> text.setCharAt(at, (char) random.nextInt(0x250));
                case 2 -> text.delete(at, at + random.nextInt(20));
                default -> {
                    if (!scalars.isEmpty()) {
                        MatchResult scalar = scalars.get(random.nextInt(scalars.size()));
                        text.replace(scalar.start(), scalar.end(), values.get(random.nextInt(values.size())));
                    }
                }
            }
        }
        return text.toString();
    }
}
