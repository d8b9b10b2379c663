package dev.bookpost.bootstrap.settings;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 60s}, {@code 1h 30m}, {@code 30 days} and ISO 8601's {@code PT1M}. */
@NullMarked
public final class Durations {

    private static final Pattern PART = Pattern.compile("\\G(\\d{1,12})\\h*([a-z]+)\\h*");

    private Durations() {}

    /** Returns the duration, or throws an exception whose message shows the accepted forms. */
    public static Duration parse(String written) {
        String text = written.strip().toLowerCase(Locale.ROOT);
        Matcher part = PART.matcher(text);
        try {
            Duration total = Duration.ZERO;
            while (part.find()) {
                total = total.plus(Long.parseLong(part.group(1)), unit(part.group(2), written));
                if (part.end() == text.length()) {
                    return total;
                }
            }
            return Duration.parse(text);
        } catch (DateTimeParseException | ArithmeticException e) {
            throw invalid(written);
        }
    }

    private static ChronoUnit unit(String name, String written) {
        return switch (name) {
            case "ms", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
            case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
            case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
            case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
            case "d", "day", "days" -> ChronoUnit.DAYS;
            default -> throw invalid(written);
        };
    }

    private static TypeConversionException invalid(String written) {
        return new TypeConversionException("'" + written
                + "' is not a duration. Write a whole number and a unit, such as 500ms, 60s, 5m, 2h or 30d.");
    }
}
