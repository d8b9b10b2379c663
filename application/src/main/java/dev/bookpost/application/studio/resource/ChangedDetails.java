package dev.bookpost.application.studio.resource;

import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.NoticeRepository.Edit;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Notes the edits to a resource or its studio that a booking's own row cannot show, for {@code Untold}. */
@NullMarked
public final class ChangedDetails {
    private ChangedDetails() {}

    /** Returns whether calendars need an update. The resource must be locked. */
    public static boolean record(Transaction tx, Resource before, Resource after, Instant now) {
        Edit place = new Edit(after, Topic.PLACE, places(before), places(after), now);
        Edit teacher = new Edit(
                after,
                Topic.REGULAR_TEACHER,
                before.requirements().teacher(),
                after.requirements().teacher(),
                now);
        Edit zone = new Edit(
                after,
                Topic.ZONE,
                before.ownRules().zone().getId(),
                after.ownRules().zone().getId(),
                now);
        if (!isSamePlace(before, after)) {
            mark(tx, place, slot -> true);
        }
        mark(tx, teacher, slot -> true);
        mark(tx, zone, slot -> showsOtherTime(before, after, slot));
        boolean revised = differs(place) || differs(teacher) || !before.name().equals(after.name());
        if (revised) {
            tx.schedules().revise(after.id());
        }
        return revised;
    }

    private static boolean differs(Edit edit) {
        return !edit.before().equals(edit.after());
    }

    /** The studio's first address, or an added translation, only describes the place that members already go to. */
    private static boolean isSamePlace(Resource before, Resource after) {
        return before.requirements().room().equals(after.requirements().room())
                && before.location().equals(Localized.NONE) == after.location().equals(Localized.NONE)
                && onlyAdds(before.location(), after.location())
                && onlyAdds(before.studio().address(), after.studio().address());
    }

    private static boolean onlyAdds(Localized before, Localized after) {
        return after.byLanguage().entrySet().containsAll(before.byLanguage().entrySet());
    }

    /** Whether a new time zone changes the local time at which a booking starts. */
    public static boolean showsOtherTime(Resource before, Resource after, Slot slot) {
        return !LocalDateTime.ofInstant(slot.start(), before.ownRules().zone())
                .equals(LocalDateTime.ofInstant(slot.start(), after.ownRules().zone()));
    }

    private static void mark(Transaction tx, Edit edit, Predicate<Slot> affected) {
        if (!differs(edit)) {
            return;
        }
        List<Instant> starts = tx
                .bookings()
                .countLiveByTime(new Filter(null, edit.resource().id(), null, edit.at(), null))
                .keySet()
                .stream()
                .filter(affected)
                .map(Slot::start)
                .toList();
        tx.notices().markChanged(edit, starts);
    }

    private static String places(Resource resource) {
        return Texts.LANGUAGES.stream()
                .map(locale -> Remarks.place(resource, locale))
                .collect(Collectors.joining("\n"));
    }
}
