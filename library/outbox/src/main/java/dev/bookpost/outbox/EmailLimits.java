package dev.bookpost.outbox;

import static dev.bookpost.domain.outbox.contents.SizeLimits.MIB;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.SizeLimits;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Validates the parts of an email. Each method returns its argument or throws {@link IllegalArgumentException}. */
@NullMarked
final class EmailLimits {

    static final int MAX_SUBJECT = 500;
    static final int MAX_KEY = 200;
    static final int MAX_HEADERS = 50;
    static final int MAX_ATTACHMENTS = 20;
    static final int MAX_RECIPIENTS = 1_000;
    static final SizeLimits SIZES = SizeLimits.ofThisProcess();

    private static final int MAX_HEADER_VALUE = 900;
    private static final Instant END_OF_9999 = Instant.parse("9999-12-31T23:59:59.999999Z");
    private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9_-]{1,76}");
    private static final Pattern RESERVED_HEADER = Pattern.compile(
            "(?i)from|sender|to|cc|bcc|reply-to|subject|date|message-id|return-path|mime-version|x-bookpost-id"
                    + "|content-(type|transfer-encoding|disposition)");
    private static final Pattern CONTENT_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+(; ?[\\w-]+=[\\w.-]+){0,5}");

    private EmailLimits() {}

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    static EmailAddress address(String field, @Nullable String text) {
        return Optional.ofNullable(text)
                .flatMap(EmailAddress::parseAnyHost)
                .orElseThrow(() -> new IllegalArgumentException(field
                        + " must be one email address such as ann@example.com, with only ASCII before the @ and no display name, but is "
                        + quoted(text)));
    }

    /** The text can be anything that a visitor has typed, and may end up in a log. */
    private static String quoted(@Nullable String text) {
        if (text == null) {
            return "null";
        }
        String start = text.length() > MAX_KEY ? text.substring(0, MAX_KEY) + "..." : text;
        return '"' + start.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?") + '"';
    }

    static String line(String field, @Nullable String text, int maxLength) {
        if (text == null
                || text.isEmpty()
                || text.codePointCount(0, text.length()) > maxLength
                || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(field + " must be one line of 1 to " + maxLength + " characters");
        }
        return body(field, text);
    }

    /** PostgreSQL would reject a NUL, and that would abort the caller's transaction. */
    static String body(String field, String text) {
        require(text.length() <= MIB && text.getBytes(UTF_8).length <= MIB, field + " must be at most 1 MiB");
        require(
                text.indexOf(0) < 0 && UTF_8.newEncoder().canEncode(text),
                field + " must be valid Unicode without NUL characters");
        return text;
    }

    static Instant time(String field, Instant time) {
        require(
                !time.isBefore(Instant.EPOCH) && !time.isAfter(END_OF_9999),
                field + " must be in the years 1970 to 9999");
        return time;
    }

    static MessageContent.Header header(String name, String value) {
        require(
                HEADER_NAME.matcher(name).matches(),
                "A header name must be 1 to 76 letters, digits, hyphens or underscores");
        require(!RESERVED_HEADER.matcher(name).matches(), name + " cannot be set as a custom header");
        return new MessageContent.Header(name, line(name, value, MAX_HEADER_VALUE));
    }

    static String contentType(String type) {
        require(
                type.length() <= MAX_KEY && CONTENT_TYPE.matcher(type).matches(),
                "contentType must look like application/pdf or text/csv; charset=utf-8");
        return type;
    }
}
