package dev.bookpost.smtp.outbox.mime;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Prepares a complete message for being sent again as a new email. Spam filters distrust a Date that is days old. A signature that the
 * application made covers the old Date and Message-ID, so it would fail. Every other byte stays as it is.
 */
@NullMarked
public final class CopiedMessage {

    /** Quotes inside JSON strings are escaped, so this can only match the field. */
    private static final Pattern MIME_FIELD = Pattern.compile("\"mime\"\\s*:\\s*\"");

    private static final Pattern END_OF_HEADERS = Pattern.compile("(?<=\\n)\\r?\\n");
    private static final Pattern START_OF_HEADER = Pattern.compile("(?<=\\n)(?![ \\t])");
    private static final Pattern OUTDATED = Pattern.compile("(?i)(Date|DKIM-Signature|DomainKey-Signature)[ \\t]*:");
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, d MMM yyyy HH:mm:ss Z", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private CopiedMessage() {}

    /** Takes a payload that is not encrypted. One without a complete message is returned unchanged, because it has no Date yet. */
    public static String redate(String payload, Instant date) {
        Matcher field = MIME_FIELD.matcher(payload);
        if (!field.find()) {
            return payload;
        }
        int end = payload.indexOf('"', field.end());
        byte[] source = Base64.getDecoder().decode(payload.substring(field.end(), end));
        byte[] redated =
                withDate(new String(source, StandardCharsets.ISO_8859_1), date).getBytes(StandardCharsets.ISO_8859_1);
        return payload.substring(0, field.end()) + Base64.getEncoder().encodeToString(redated) + payload.substring(end);
    }

    private static String withDate(String message, Instant date) {
        Matcher blankLine = END_OF_HEADERS.matcher(message);
        int body = blankLine.find() ? blankLine.start() : message.length();
        return START_OF_HEADER
                .splitAsStream(message.substring(0, body))
                .filter(header -> !OUTDATED.matcher(header).lookingAt())
                .collect(Collectors.joining("", "Date: " + DATE.format(date) + "\r\n", message.substring(body)));
    }
}
