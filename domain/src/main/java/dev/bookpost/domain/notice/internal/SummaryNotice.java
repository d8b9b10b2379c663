package dev.bookpost.domain.notice.internal;

import dev.bookpost.domain.booking.CalendarEntry;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.outbox.internal.storage.VersionedContents;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The payload of the notices that were added after version 0.3.
 *
 * @param calendar the entries to attach, each with a path in place of its link
 */
@NullMarked
public record SummaryNotice(Notice notice, List<CalendarEntry> calendar) implements VersionedContents {
    public static final String SERIES_FAILED = "series-failed";
    public static final String CLASS_MOVED = "class-moved";
    public static final String CANCELLATION_EXCUSED = "cancellation-excused";

    @Override
    public int version() {
        return 3;
    }
}
