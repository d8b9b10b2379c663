package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.outbox.contents.VersionedContents;
import dev.bookpost.domain.studio.emails.CalendarEntry;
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
