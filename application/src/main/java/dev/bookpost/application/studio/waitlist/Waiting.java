package dev.bookpost.application.studio.waitlist;

import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** A waitlist entry with its resource, which need not be locked. */
@NullMarked
record Waiting(WaitlistEntry entry, Resource resource) {

    /** Adds the resources, and reads those that are not locked in one query. */
    static List<Waiting> of(BookingLocks locks, List<WaitlistEntry> entries) {
        Set<UUID> locked = locks.resourceIds();
        Function<UUID, Resource> unlocked = locks.tx()
                .resources()
                .lookupOf(entries.stream().map(WaitlistEntry::resourceId).filter(id -> !locked.contains(id)));
        return entries.stream()
                .map(entry -> new Waiting(
                        entry,
                        locked.contains(entry.resourceId())
                                ? locks.resource(entry.resourceId())
                                : unlocked.apply(entry.resourceId())))
                .toList();
    }

    /** Returns the same entry with the length that its session has now. */
    Waiting current() {
        Slot session = ChangePolicy.currentTime(resource, entry.slot());
        return new Waiting(
                new WaitlistEntry(
                        entry.id(), entry.resourceId(), entry.memberId(), session, entry.note(), entry.position()),
                resource);
    }

    Slot slot() {
        return entry.slot();
    }

    /** Returns the time with its break. */
    Slot period() {
        return resource.rules().withBreak(entry.slot());
    }
}
