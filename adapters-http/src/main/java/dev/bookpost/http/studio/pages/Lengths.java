package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.text.Texts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Writes how long bookings are: in minutes up to three hours, and in days and hours beyond that. */
@NullMarked
record Lengths(Texts texts) {
    private static final int MAX_MINUTES = 180;

    /** Returns {@code 90 min}, {@code 4 h 30 min} or {@code 7 days}. */
    String of(long minutes) {
        if (minutes <= MAX_MINUTES) {
            return texts.get("minutes", minutes);
        }
        Duration length = Duration.ofMinutes(minutes);
        return Stream.of(
                        part("length.days", length.toDays()),
                        part("length.hours", length.toHoursPart()),
                        part("minutes", length.toMinutesPart()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** Returns {@code 60, 120 or 180 min}, or {@code 4 h or 1 day}, for two or more lengths. */
    String anyOf(List<Integer> minutes) {
        Stream<Integer> others = minutes.stream().limit(minutes.size() - 1L);
        return minutes.stream().allMatch(length -> length <= MAX_MINUTES)
                ? texts.get(
                        "minutes.or",
                        others.map(String::valueOf).collect(Collectors.joining(texts.get("minutes.next"))),
                        minutes.getLast())
                : texts.get("length.or", others.map(this::of).collect(Collectors.joining(", ")), of(minutes.getLast()));
    }

    private String part(String key, long count) {
        return count == 0 ? "" : texts.get(key, count);
    }
}
