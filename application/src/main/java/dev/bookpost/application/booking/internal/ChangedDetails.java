package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.text.Texts;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Notes the edits to a resource or its studio that a booking's own row cannot show, for {@link Untold}. */
@NullMarked
public final class ChangedDetails {
    private ChangedDetails() {}

    /** Returns whether calendars need an update. The resource must be locked. */
    public static boolean record(Transaction tx, Resource before, Resource after, Instant now) {
        boolean newPlace = !places(before).equals(places(after));
        boolean newTeacher =
                !before.requirements().teacher().equals(after.requirements().teacher());
        if (newPlace) {
            mark(tx, after, Topic.PLACE, now, slot -> true);
        }
        if (newTeacher) {
            mark(tx, after, Topic.REGULAR_TEACHER, now, slot -> true);
        }
        if (!before.ownRules().zone().equals(after.ownRules().zone())) {
            mark(tx, after, Topic.ZONE, now, slot -> showsOtherTime(before, after, slot) && !after.isCalledOff(slot));
        }
        boolean revised = newPlace || newTeacher || !before.name().equals(after.name());
        if (revised) {
            ScheduleRepository.of(tx).ifPresent(stored -> stored.revise(after.id()));
        }
        return revised;
    }

    /** Whether a new time zone changes the local time at which a booking starts. */
    public static boolean showsOtherTime(Resource before, Resource after, Slot slot) {
        return !LocalDateTime.ofInstant(slot.start(), before.ownRules().zone())
                .equals(LocalDateTime.ofInstant(slot.start(), after.ownRules().zone()));
    }

    private static void mark(Transaction tx, Resource resource, Topic detail, Instant now, Predicate<Slot> affected) {
        List<Instant> starts =
                tx.bookings().countLiveByTime(new Filter(null, resource.id(), null, now, null)).keySet().stream()
                        .filter(affected)
                        .map(Slot::start)
                        .toList();
        NoticeRepository.of(tx).ifPresent(notices -> notices.markChanged(resource.id(), starts, detail));
    }

    private static List<String> places(Resource resource) {
        return Texts.LANGUAGES.stream()
                .map(locale -> Remarks.place(resource, locale))
                .toList();
    }
}
