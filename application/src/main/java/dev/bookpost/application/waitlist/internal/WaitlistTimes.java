package dev.bookpost.application.waitlist.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import dev.bookpost.domain.waitlist.WaitlistEntry;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Decides what a resource's current rules mean for the time of a waitlist. */
@NullMarked
public final class WaitlistTimes {
    private WaitlistTimes() {}

    /** Whether the waitlist must end, because its time is no longer offered. */
    public static boolean isCalledOff(Transaction tx, Resource resource, Slot slot, Instant now) {
        return resource.archived()
                || (resource.rules()
                                .objectionTo(ChangePolicy.currentTime(resource, slot), now, BookingWindow.OVERRIDDEN)
                                .isPresent()
                        && !awaitsMove(tx, resource, slot));
    }

    /** After a class's time has changed, its waitlist stays as long as there are bookings that it could move with. */
    private static boolean awaitsMove(Transaction tx, Resource resource, Slot slot) {
        return resource.isClass()
                && !resource.rules().isClosed(slot)
                && tx
                        .bookings()
                        .countLiveByTime(new Filter(null, resource.id(), null, slot.start(), slot.end()))
                        .keySet()
                        .stream()
                        .anyMatch(booked -> booked.start().equals(slot.start()));
    }

    /** Gives an entry the current length of its session, so that it keeps its claim to a seat. The resource must be locked. */
    public static WaitlistEntry follow(Transaction tx, Resource resource, WaitlistEntry entry) {
        Slot session = ChangePolicy.currentTime(resource, entry.slot());
        if (!session.equals(entry.slot())) {
            StudioRepositories.of(tx)
                    .schedules()
                    .ifPresent(stored -> stored.resizeWaitlistEntry(entry.id(), session.end()));
        }
        return new WaitlistEntry(
                entry.id(), entry.resourceId(), entry.memberId(), session, entry.note(), entry.position());
    }
}
