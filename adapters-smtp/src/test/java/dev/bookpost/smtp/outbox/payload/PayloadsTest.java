package dev.bookpost.smtp.outbox.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.providers.TestEmail;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Earlier releases use a mapper for the same rows. Comparing with one also finds a new component that is not written. */
class PayloadsTest {
    private final JsonMapper mapper = new JsonMapper();

    private static Mail stored(String payload) {
        return TestEmail.unstored(new UUID(0, 0), "sample", "ann@example.com", Locale.ENGLISH, payload);
    }

    @Test
    void a_message_is_written_as_a_mapper_would_and_read_back() throws IOException {
        MessageContent full = new MessageContent(
                "from",
                "name",
                "reply",
                "\"환영\" 😀",
                "a\\b\r\n\t".repeat(50_000),
                "<p>",
                List.of(new MessageContent.Header("X-A", "1"), new MessageContent.Header("X-B", "")),
                List.of(new MessageContent.Attachment("a.pdf", "application/pdf", "AQI=")),
                "AwQ=");
        MessageContent empty = new MessageContent(null, null, null, null, null, null, List.of(), List.of(), null);

        for (MessageContent content : List.of(full, empty)) {
            String json = Payloads.write(content);

            assertThat(json).isEqualTo(mapper.writeValueAsString(Map.of("message", content)));
            assertThat(Payloads.read(json)).isEqualTo(content);
        }
    }

    @Test
    void an_envelope_is_written_as_a_mapper_would_and_read_back() throws IOException {
        for (Envelope envelope : List.of(
                new Envelope("Ann@example.com", "<>", true, false, false, new UUID(1, 2), Map.of("mime", "?")),
                new Envelope(null, null, false, true, false, null, Map.of()),
                new Envelope(null, null, false, false, true, null, Map.of()))) {
            String json = Payloads.write(envelope);
            String payload = "{\"message\":{\"mime\":\"AQI=\"}," + json.substring(1);

            assertThat(json).isEqualTo(mapper.writeValueAsString(Map.of("envelope", envelope)));
            assertThat(Payloads.envelopeOf(stored(payload))).isEqualTo(envelope);
            assertThat(Payloads.messageFields(payload, Set.of("mime")).required("mime", byte[].class))
                    .containsExactly(1, 2);
        }
    }

    @Test
    void fields_of_a_later_release_are_ignored() throws IOException {
        String json = """
                {"message": {"later": [1, null, [true], {"subject": "No"}], "subject": "Yes", "headers": null}, "other": 1}""";

        assertThat(Payloads.read(json))
                .isEqualTo(new MessageContent(null, null, null, "Yes", null, null, List.of(), List.of(), null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{'message':1}",
                "{'message':{'text':'a",
                "{'message':{'headers':[",
                "{'message':{'text':{}}}",
                "{'message':{'headers':'a'}}",
                "{'message':{'headers':[null]}}",
                "{'message':{'attachments':[{}]}}"
            })
    void a_damaged_message_is_unreadable(String json) {
        assertThatIOException().isThrownBy(() -> Payloads.read(json.replace('\'', '"')));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'sharedId':'x'}}", "{'trace':[]}}", "{'sender':"})
    void a_damaged_envelope_is_unreadable(String json) {
        Mail mail = stored(("{'message':{},'envelope':" + json).replace('\'', '"'));

        assertThatIOException().isThrownBy(() -> Payloads.envelopeOf(mail));
    }

    /** Release 0.12 reads an envelope with a strict mapper when it resends an email. */
    @Test
    void a_pending_key_adds_no_field_to_the_envelope() throws IOException {
        String json = Payloads.write(Envelope.EMPTY.withPendingKey("order:1").withTrace(Map.of("traceparent", "00")));

        assertThat(new JsonMapper().readTree(json).get("envelope").fieldNames())
                .toIterable()
                .containsExactly(
                        "recipient", "sender", "keepsMessageId", "retriesRefused", "sensitive", "sharedId", "trace");
        assertThat(json).contains(Envelope.PENDING_KEY, "traceparent");
    }
}
