package dev.bookpost.domain.studio.events;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The last event that a reader has seen. The id shows whether a restore has given its position to another event. */
@NullMarked
public record EventCursor(long position, UUID eventId) {
    private static final Pattern TEXT =
            Pattern.compile("(\\d{1,18})_(\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");

    public static Optional<EventCursor> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new EventCursor(Long.parseLong(parts.group(1)), UUID.fromString(parts.group(2))))
                : Optional.empty();
    }

    public String text() {
        return position + "_" + eventId;
    }
}
