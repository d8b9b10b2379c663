package dev.bookpost.smtp.outbox.payload;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.SegmentedStringWriter;
import com.fasterxml.jackson.core.util.BufferRecycler;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.Envelope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Writes and reads the two parts of an application's payload. The envelope is read without parsing the message, and unknown fields
 * are ignored. It uses only Jackson's streaming API, because a mapper would load 600 more classes at each start.
 */
@NullMarked
public final class Payloads {

    /** The claim has limited the size. Jackson's own limit is below that of a large attachment. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /**
     * PostgreSQL sorts keys by length, so the envelope stays behind the message. Quotes inside strings are escaped, so
     * this matches only a key.
     */
    private static final Pattern ENVELOPE_KEY = Pattern.compile("\"envelope\": ?(?=\\{)");

    /** More than the longest envelope. */
    private static final int TAIL_LENGTH = 16 * 1024;

    private interface FieldWriter {
        void write(JsonGenerator json) throws IOException;
    }

    private Payloads() {}

    /** Returns the email's payload, unless it is one that is rendered from a template. */
    public static String of(Mail mail) throws IOException {
        if (!MessageContent.isPayloadOf(mail)) {
            throw new IOException("Emails of kind " + mail.kind() + " need another composer");
        }
        return mail.contents();
    }

    /** Returns the part that holds the message. */
    public static String write(MessageContent content) {
        return toJson("message", json -> writeFields(json, content));
    }

    /** Returns the part that holds the envelope. */
    public static String write(Envelope envelope) {
        return envelope.equals(Envelope.EMPTY) ? "{}" : toJson("envelope", json -> writeFields(json, envelope));
    }

    private static String toJson(String part, FieldWriter fields) {
        // Unlike a StringWriter, this does not copy a large email each time that it grows.
        try (SegmentedStringWriter text = new SegmentedStringWriter(new BufferRecycler());
                JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            json.writeObjectFieldStart(part);
            fields.write(json);
            json.writeEndObject();
            json.writeEndObject();
            json.flush();
            return text.getAndClear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeFields(JsonGenerator json, MessageContent content) throws IOException {
        json.writeStringField("from", content.from());
        json.writeStringField("fromName", content.fromName());
        json.writeStringField("replyTo", content.replyTo());
        json.writeStringField("subject", content.subject());
        json.writeStringField("text", content.text());
        json.writeStringField("html", content.html());
        json.writeArrayFieldStart("headers");
        for (MessageContent.Header header : content.headers()) {
            json.writeStartObject();
            json.writeStringField("name", header.name());
            json.writeStringField("value", header.value());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("attachments");
        for (MessageContent.Attachment file : content.attachments()) {
            json.writeStartObject();
            json.writeStringField("name", file.name());
            json.writeStringField("contentType", file.contentType());
            json.writeStringField("base64", file.base64());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeStringField("mime", content.mime());
    }

    private static void writeFields(JsonGenerator json, Envelope envelope) throws IOException {
        json.writeStringField("recipient", envelope.recipient());
        json.writeStringField("sender", envelope.sender());
        json.writeBooleanField("keepsMessageId", envelope.keepsMessageId());
        json.writeBooleanField("retriesRefused", envelope.retriesRefused());
        json.writeBooleanField("sensitive", envelope.sensitive());
        json.writeStringField("sharedId", Objects.toString(envelope.sharedId(), null));
        json.writeObjectFieldStart("trace");
        for (Map.Entry<String, String> header : envelope.trace().entrySet()) {
            json.writeStringField(header.getKey(), header.getValue());
        }
        json.writeEndObject();
    }

    /** Returns the message in a payload. */
    public static MessageContent read(String payload) throws IOException {
        JsonFields message = messageFields(payload, Set.of());
        return new MessageContent(
                message.string("from"),
                message.string("fromName"),
                message.string("replyTo"),
                message.string("subject"),
                message.string("text"),
                message.string("html"),
                headersOf(message),
                message.list(
                        "attachments",
                        file -> new MessageContent.Attachment(
                                file.required("name", String.class),
                                file.required("contentType", String.class),
                                file.required("base64", String.class))),
                message.string("mime"));
    }

    /** Returns the fields of a payload's message. Those named in {@code binary} are decoded from Base64. */
    public static JsonFields messageFields(String payload, Set<String> binary) throws IOException {
        try (JsonParser json = JSON.createParser(payload)) {
            json.nextToken();
            if (!"message".equals(json.nextFieldName())) {
                throw new IOException("The payload has no message");
            }
            json.nextToken();
            return JsonFields.parse(json, binary);
        }
    }

    /** Returns the custom headers of a message. */
    public static List<MessageContent.Header> headersOf(JsonFields message) throws IOException {
        return message.list(
                "headers",
                header -> new MessageContent.Header(
                        header.required("name", String.class), header.required("value", String.class)));
    }

    /** Returns the email's envelope, which is empty unless an application needed one. */
    public static Envelope envelopeOf(Mail mail) throws IOException {
        String json = mail.contents();
        int start = json.indexOf("\"envelope\":", json.length() - TAIL_LENGTH); // much faster than the pattern
        if (!MessageContent.isPayloadOf(mail) || start < 0) {
            return Envelope.EMPTY;
        }
        Matcher key = ENVELOPE_KEY.matcher(json);
        return key.find(start) ? readEnvelope(json.substring(key.end())) : Envelope.EMPTY;
    }

    private static Envelope readEnvelope(String tail) throws IOException {
        try (JsonParser json = JSON.createParser(tail)) {
            json.nextToken();
            JsonFields envelope = JsonFields.parse(json, Set.of());
            String sharedId = envelope.string("sharedId");
            return new Envelope(
                    envelope.string("recipient"),
                    envelope.string("sender"),
                    envelope.isTrue("keepsMessageId"),
                    envelope.isTrue("retriesRefused"),
                    envelope.isTrue("sensitive"),
                    sharedId == null ? null : UUID.fromString(sharedId),
                    envelope.map("trace"));
        } catch (IllegalArgumentException e) {
            throw new IOException("The payload's sharedId is not a UUID", e);
        }
    }
}
