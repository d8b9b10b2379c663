package dev.bookpost.smtp.outbox.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.internal.storage.Envelope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Writes and reads the two parts of an application's payload. The envelope is read without parsing the message. */
@NullMarked
public final class Payloads {

    /** The claim has limited the size. Jackson's own limit is below that of a large attachment. */
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(Integer.MAX_VALUE)
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /**
     * PostgreSQL sorts keys by length, so the envelope stays behind the message. Quotes inside strings are escaped, so
     * this matches only a key.
     */
    private static final Pattern ENVELOPE_KEY = Pattern.compile("\"envelope\": ?(?=\\{)");

    /** More than the longest envelope. */
    private static final int TAIL_LENGTH = 16 * 1024;

    private Payloads() {}

    /** Returns the part that holds the message. */
    public static String write(MessageContent content) {
        return toJson(new MessageContent.Payload(content));
    }

    /** Returns the part that holds the envelope. */
    public static String write(Envelope envelope) {
        return envelope.equals(Envelope.EMPTY) ? "{}" : toJson(Map.of("envelope", envelope));
    }

    private static String toJson(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a payload, or a part of one, and ignores the fields that the type does not have. */
    public static <T> T read(String json, Class<T> type) throws IOException {
        return JSON.readValue(json, type);
    }

    /** Returns the email's envelope, which is empty unless an application needed one. */
    public static Envelope envelopeOf(Mail mail) throws IOException {
        String json = mail.contents();
        if (!MessageContent.isPayloadOf(mail) || json.indexOf("\"envelope\":", json.length() - TAIL_LENGTH) < 0) {
            return Envelope.EMPTY;
        }
        Matcher key = ENVELOPE_KEY.matcher(json);
        return key.find(Math.max(0, json.length() - TAIL_LENGTH))
                ? read(json.substring(key.end()), Envelope.class)
                : Envelope.EMPTY;
    }
}
