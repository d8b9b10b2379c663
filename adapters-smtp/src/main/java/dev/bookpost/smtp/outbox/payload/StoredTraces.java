package dev.bookpost.smtp.outbox.payload;

import dev.bookpost.domain.outbox.Mail;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the trace of the request that enqueued an email. It is stored in the envelope, as the headers that would continue it. */
@NullMarked
public final class StoredTraces {

    /** The headers of W3C Trace Context and of B3, in both its forms. */
    private static final Pattern TRACE_ID = Pattern.compile(
            "(?:traceparent=\\p{XDigit}{2}-|b3=|X-B3-TraceId=)(\\p{XDigit}{16,32})\\b", Pattern.CASE_INSENSITIVE);

    private StoredTraces() {}

    /** Returns no headers if the email was not traced, or is damaged. The gateway reports the damage. */
    public static Map<String, String> headersOf(Mail mail) {
        try {
            return Payloads.envelopeOf(mail).trace();
        } catch (IOException damaged) {
            return Map.of();
        }
    }

    public static Optional<String> idOf(Mail mail) {
        return headersOf(mail).entrySet().stream()
                .map(header -> TRACE_ID.matcher(header.getKey() + "=" + header.getValue()))
                .filter(Matcher::lookingAt)
                .map(match -> match.group(1))
                .findFirst();
    }
}
