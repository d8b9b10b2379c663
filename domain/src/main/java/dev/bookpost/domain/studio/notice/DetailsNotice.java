package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.outbox.contents.VersionedContents;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The payload of the email about a change that leaves the bookings in place.
 *
 * @param topics what has changed, as names of the call list's topics; null in emails of release 0.5
 */
@NullMarked
public record DetailsNotice(
        Notice notice,
        List<CalendarEntry> calendar,
        @Nullable List<String> topics) implements VersionedContents {
    public static final String KIND = "details-changed";

    @Override
    public int version() {
        return 5;
    }
}
