package dev.bookpost.providers.outbox.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A reply to a request. A long body is cut. */
@NullMarked
record HttpReply(int status, HttpHeaders headers, byte[] body) {

    private static final long LONGEST_PAUSE_SECONDS = 3600;

    boolean isSuccess() {
        return status / 100 == 2;
    }

    JsonNode json() {
        return JsonBody.read(body);
    }

    /** Returns the pause that the server asks for, up to an hour; zero if there is none. */
    Duration retryAfter() {
        String value = headers.firstValue("Retry-After").orElse("").strip();
        double seconds = value.matches("\\d+(\\.\\d+)?") ? Double.parseDouble(value) : secondsUntil(value);
        return Duration.ofMillis((long) (1000 * Math.clamp(seconds, 0, LONGEST_PAUSE_SECONDS)));
    }

    /** Both times are the server's, so our own clock does not matter. */
    private long secondsUntil(String date) {
        Optional<String> now = headers.firstValue("Date");
        try {
            return date.isEmpty() || now.isEmpty()
                    ? 0
                    : Duration.between(parse(now.get()), parse(date)).toSeconds();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    private static Instant parse(String date) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from);
    }
}
