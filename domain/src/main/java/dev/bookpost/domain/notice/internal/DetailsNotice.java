package dev.bookpost.domain.notice.internal;

import dev.bookpost.domain.booking.CalendarEntry;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.outbox.internal.VersionedContents;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The payload of the email about a new place or teacher. It has the shape of a {@link SummaryNotice}. */
@NullMarked
public record DetailsNotice(Notice notice, List<CalendarEntry> calendar) implements VersionedContents {
    public static final String KIND = "details-changed";

    @Override
    public int version() {
        return 4;
    }
}
