package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Closes a period, cancels its bookings, and excuses those that were cancelled too late. */
@NullMarked
record CancelAndClose(BookingLifecycle lifecycle, Slot period, String reason) {

    /** Returns how many bookings were cancelled. */
    int run(Transaction tx, Set<UUID> resourceIds) {
        BookingLocks locks = new BookingLocks(tx, lifecycle);
        locks.notes().setClosingReason(reason);
        locks.lockResources(resourceIds.stream());
        List<Booking> affected = new ArrayList<>();
        for (UUID id : resourceIds) {
            locks.save(locks.resource(id).closedDuring(period, lifecycle.now()));
            affected.addAll(tx.bookings()
                    .withMembers(new Filter(null, id, null, period.start(), period.end()))
                    .keySet());
        }
        lifecycle.lockWithWaiting(
                locks,
                affected.stream().map(Booking::memberId),
                Freed.during(List.of(period)).andSeatsOf(affected));
        resourceIds.forEach(id -> lifecycle.beforeClosing(locks, id, period));
        List<Booking> locked = affected.stream().map(locks::lock).toList();
        List<Booking> live = locked.stream()
                .filter(booking -> booking.isAhead(lifecycle.now()))
                .toList();
        new ClosureRefunds(lifecycle)
                .excuse(
                        locks,
                        locked.stream()
                                .filter(booking -> !booking.state().isLive())
                                .toList());
        live.forEach(booking -> lifecycle.changeStatus(
                locks, booking, BookingState.cancelled(BookingState.Actor.OPERATOR, reason, lifecycle.now())));
        return live.size();
    }
}
