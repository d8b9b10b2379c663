package dev.bookpost.smtp.outbox.client;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.TrackingHeader;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds an email's tracking tag to the header that its provider's events quote, and keeps whatever the application has put there. */
@NullMarked
final class TrackingHeaders {

    private static final Logger log = LoggerFactory.getLogger(TrackingHeaders.class);

    /** A header may be folded inside a string. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private static final String FOLD = "\r\n ";

    /** SendGrid drops an email whose arguments are longer. */
    private static final int MAX_OBJECT_LENGTH = 10_000;

    private final Provider provider;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    TrackingHeaders(Provider provider) {
        this.provider = provider;
    }

    void add(MimeMessage message, TrackingHeader header, String tag) throws MessagingException {
        String[] own = requireNonNullElse(message.getHeader(header.name()), new String[0]);
        String member = "\"" + TrackingTag.NAME + "\":\"" + tag + "\"";
        switch (header) {
            case TrackingHeader.ExtraJson(String name) -> message.addHeader(name, "{" + member + "}");
            case TrackingHeader.Text(String name) -> {
                if (own.length == 0) {
                    message.setHeader(name, tag);
                } else {
                    warnOnce(name, "has room for only one value");
                }
            }
            case TrackingHeader.InJsonObject(String name, String field) -> {
                Optional<String> merged = withMember(own.length == 0 ? "{}" : own[0], field, member);
                if (merged.isPresent()) {
                    replaceFirst(message, name, own, merged.get());
                } else {
                    warnOnce(name, "is not a JSON object whose " + field + " can take another value");
                }
            }
        }
    }

    private static void replaceFirst(MimeMessage message, String name, String[] old, String value)
            throws MessagingException {
        message.setHeader(name, value);
        for (int i = 1; i < old.length; i++) {
            message.addHeader(name, old[i]);
        }
    }

    private void warnOnce(String name, String problem) {
        if (!hasWarned.getAndSet(true)) {
            log.warn(
                    "An email has its own {} header, which {}. It is sent as it is, without Bookpost's tracking code, so {}'s"
                            + " events may not match it, and it would look sent after a bounce. Remove the header, or pass"
                            + " such bounces to recordBounce. This is logged only once",
                    name,
                    problem,
                    provider.title());
        }
    }

    /**
     * Inserts the member into the text, so that the application's numbers, escapes and line breaks stay as they are. For example,
     * <code>{"category":"a"}</code> becomes <code>{"category":"a","unique_args":{MEMBER}}</code>.
     */
    private static Optional<String> withMember(String json, String field, String member) {
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                boolean isField = parser.currentName().equals(field);
                boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
                int start = offsetOf(parser);
                parser.skipChildren();
                if (isField) {
                    boolean fits = offsetOf(parser) - start + member.length() + 2 <= MAX_OBJECT_LENGTH;
                    return isObject && fits ? Optional.of(append(json, offsetOf(parser), member)) : Optional.empty();
                }
            }
            return Optional.of(append(json, offsetOf(parser), "\"" + field + "\":{" + member + "}"));
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    private static int offsetOf(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    /** Adds a last member to the object whose closing brace is at this offset. It gets its own line, so that no line grows too long. */
    private static String append(String json, int end, String member) {
        String before = json.substring(0, end).stripTrailing();
        if (before.equals("{")) {
            return before + member + json.substring(end);
        }
        return before + FOLD + (before.endsWith("{") ? "" : ",") + member + FOLD + json.substring(end);
    }
}
