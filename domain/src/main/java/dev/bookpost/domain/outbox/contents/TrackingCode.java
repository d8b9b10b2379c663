package dev.bookpost.domain.outbox.contents;

import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Identifies an email in its headers. Members can look up an email's id, so the id alone proves nothing; the secret is
 * known only to those who received or relayed the email.
 */
@NullMarked
public record TrackingCode(UUID emailId, UUID secret) {

    /** The header that carries the code. It is also the local part of the Message-ID. */
    public static final String HEADER = "X-Bookpost-Id";

    private static final String UUID_PATTERN = "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})";
    private static final Pattern CODE = Pattern.compile(UUID_PATTERN + "\\." + UUID_PATTERN, Pattern.CASE_INSENSITIVE);
    private static final int MAX_CODES = 10;

    /** Finds the codes that a text quotes. */
    public static List<TrackingCode> findIn(CharSequence text) {
        return CODE.matcher(text)
                .results()
                .map(match -> new TrackingCode(UUID.fromString(match.group(1)), UUID.fromString(match.group(2))))
                .distinct()
                .limit(MAX_CODES)
                .toList();
    }

    /** Returns the code as it appears in headers. */
    public String text() {
        return emailId + "." + secret;
    }
}
