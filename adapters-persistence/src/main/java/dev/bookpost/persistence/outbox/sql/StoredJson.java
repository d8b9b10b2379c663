package dev.bookpost.persistence.outbox.sql;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Converts the JSON that every store keeps. */
@NullMarked
public final class StoredJson {

    private static final JsonFactory STREAMS = new JsonFactory();
    private static final int ESCAPE_LENGTH = 6;

    /** Loaded at its first use, because an email that is sent at the first attempt needs none of a mapper's 600 classes. */
    private static final class Mapping {
        static final JsonMapper MAPPER =
                JsonMapper.builder().addModule(new JavaTimeModule()).build();
        static final ObjectReader ATTEMPTS = MAPPER.readerForListOf(Attempt.class);
    }

    private interface ValueWriter {
        void write(JsonGenerator json) throws IOException;
    }

    private StoredJson() {}

    /** Returns nothing if the JSON has another shape. */
    public static <T> Optional<T> read(String json, Class<T> type) {
        try {
            return Optional.of(Mapping.MAPPER.readValue(json, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Returns the value as compact JSON. */
    public static String write(Object value) {
        return Mapping.MAPPER.valueToTree(value).toString();
    }

    /** Returns an email's log as an array. */
    public static String writeLog(List<Attempt> log) {
        return generate(json -> writeAttempts(json, log));
    }

    /** Returns an object with each email's log under its id. */
    public static String writeLogsById(List<Mail> mails) {
        return generate(json -> {
            json.writeStartObject();
            for (Mail mail : mails) {
                json.writeFieldName(mail.id().toString());
                writeAttempts(json, mail.log());
            }
            json.writeEndObject();
        });
    }

    private static void writeAttempts(JsonGenerator json, List<Attempt> log) throws IOException {
        json.writeStartArray();
        for (Attempt attempt : log) {
            json.writeStartObject();
            json.writeStringField("at", Objects.toString(attempt.at(), null));
            json.writeNumberField("code", attempt.code());
            json.writeStringField("text", attempt.text());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static String generate(ValueWriter value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = STREAMS.createGenerator(text)) {
            value.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** A damaged log is read as empty, because one bad row must not stop every claim. */
    public static List<Attempt> readLog(String json) {
        if (json.equals("[]")) {
            return List.of();
        }
        try {
            List<Attempt> log = Mapping.ATTEMPTS.readValue(json);
            return log == null || log.contains(null) ? List.of() : log;
        } catch (JsonProcessingException e) {
            return List.of();
        }
    }

    /**
     * Escapes every character outside ASCII. A single Korean character would otherwise double the size of the whole
     * string, which is mostly Base64, and decoding it would briefly take four times its size.
     */
    public static String toAscii(byte[] json) {
        int length = 0;
        for (byte each : json) {
            length += each >= 0 ? 1 : ESCAPE_LENGTH * charsStartingAt(each);
        }
        if (length == json.length) {
            return new String(json, US_ASCII);
        }
        StringBuilder ascii = new StringBuilder(length);
        int next = 0;
        while (next < json.length) {
            int start = next;
            while (next < json.length && json[next] < 0) {
                next++;
            }
            if (next == start) {
                ascii.append((char) json[next++]);
            } else {
                new String(json, start, next - start, UTF_8)
                        .chars()
                        .forEach(unit ->
                                ascii.append("\\u").append(HexFormat.of().toHexDigits((char) unit)));
            }
        }
        return ascii.toString();
    }

    /** Returns how many Java characters a non-ASCII byte of UTF-8 begins: none, one, or a surrogate pair. */
    private static int charsStartingAt(byte utf8) {
        int value = Byte.toUnsignedInt(utf8);
        if (value < 0xC0) {
            return 0;
        }
        return value < 0xF0 ? 1 : 2;
    }
}
