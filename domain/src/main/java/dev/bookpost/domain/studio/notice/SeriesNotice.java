package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The payload of an email about the dates of a series: a {@link Notice}, and for a course also its calendar entries. The previous release
 * ignores those, and sends the email of an ordinary series. That one is stored as a plain notice.
 *
 * @param calendar null unless the series is of a course. Each entry has a path in place of its link
 */
@NullMarked
public record SeriesNotice(
        Studio.Letterhead studio,
        String resource,
        ZoneId zone,
        List<Slot> slots,
        String detail,
        String path,
        @Nullable Instant statusFixedAt,
        @Nullable List<CalendarEntry> calendar) {
    public static SeriesNotice ofCourse(Notice notice, List<CalendarEntry> calendar) {
        return new SeriesNotice(
                notice.studio(),
                notice.resource(),
                notice.zone(),
                notice.slots(),
                notice.detail(),
                notice.path(),
                notice.statusFixedAt(),
                calendar);
    }

    public Notice notice() {
        return new Notice(studio, resource, zone, slots, detail, path, statusFixedAt);
    }
}
