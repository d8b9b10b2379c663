package dev.bookpost.domain.outbox.providers;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads the Retry-After header of an HTTP response, which holds seconds or a date. */
@NullMarked
public final class RetryAfter {

    private static final long LONGEST_PAUSE_SECONDS = 3600;

    private RetryAfter() {}

    /** Returns the pause that the server asks for, up to an hour; zero if there is none. */
    public static Duration of(Function<String, Optional<String>> headers) {
        String value = headers.apply("Retry-After").orElse("").strip();
        double seconds = value.matches("\\d+(\\.\\d+)?")
                ? Double.parseDouble(value)
                : secondsUntil(value, headers.apply("Date"));
        return Duration.ofMillis((long) (1000 * Math.clamp(seconds, 0, LONGEST_PAUSE_SECONDS)));
    }

    /** Both times are the server's, so our own clock does not matter. */
    private static long secondsUntil(String date, Optional<String> now) {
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
