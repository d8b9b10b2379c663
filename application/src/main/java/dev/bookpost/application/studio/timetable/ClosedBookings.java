package dev.bookpost.application.studio.timetable;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.store.Portions;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The live bookings in times that are closed, or at which a class no longer meets. A null resource or period means any. */
@NullMarked
public record ClosedBookings(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    private static final int CANCELLED_PER_TRANSACTION = 100;

    /** A long closure can have more bookings than fit in memory. */
    private static final int BOOKINGS_PER_QUERY = 1_000;

    public int count(Member reader, @Nullable UUID resourceId, @Nullable Slot period) {
        Access.toRead(reader);
        return transactions.call(tx -> find(tx, resourceId, period)).size();
    }

    /**
     * Cancels the bookings as the studio and emails their members. Without a reason, each gets that of its closure. If
     * this fails part of the way through, calling it again cancels the rest.
     *
     * @return how many were cancelled
     */
    public int cancel(Member actor, @Nullable UUID resourceId, @Nullable Slot period, @Nullable String reason) {
        Access.toRunDesk(actor);
        String cleanReason = Bookings.cleanReason(reason);
        List<UUID> found = transactions.call(tx -> find(tx, resourceId, period));
        int cancelled = 0;
        for (List<UUID> batch : Portions.ofSize(found, CANCELLED_PER_TRANSACTION)) {
            cancelled += transactions.call(tx -> cancel(tx, batch, cleanReason));
        }
        return cancelled;
    }

    private int cancel(Transaction tx, List<UUID> batch, @Nullable String reason) {
        List<Booking> bookings =
                batch.stream().flatMap(id -> tx.bookings().find(id).stream()).toList();
        BookingLocks locks = lifecycle.lockFor(tx, bookings);
        locks.notes().setClosingReason(requireNonNullElse(reason, ""));
        int cancelled = 0;
        for (Booking seen : bookings) {
            Booking booking = locks.lock(seen);
            Resource resource = locks.resource(booking.resourceId());
            if (isCancellable(booking) && resource.isCalledOff(booking.slot(), clock.instant())) {
                String why = reason != null ? reason : CalledOff.closureReason(resource.rules(), booking.slot());
                locks.seats()
                        .changeStatus(
                                booking, BookingState.cancelled(BookingState.Actor.OPERATOR, why, clock.instant()));
                cancelled++;
            }
        }
        return cancelled;
    }

    private List<UUID> find(Transaction tx, @Nullable UUID resourceId, @Nullable Slot period) {
        Filter filter = period == null
                ? new Filter(null, resourceId, null, clock.instant(), null)
                : new Filter(null, resourceId, null, period.start(), period.end());
        Map<UUID, Map<Slot, Integer>> booked = tx.bookings().countLiveByResource(filter);
        List<UUID> found = new ArrayList<>();
        Map<UUID, List<Slot>> batch = new HashMap<>();
        int bookingsInBatch = 0;
        for (Resource resource : resourceId == null
                ? tx.resources().all()
                : List.of(tx.resources().get(resourceId))) {
            Map<Slot, Integer> counts = booked.getOrDefault(resource.id(), Map.of());
            for (Slot slot : calledOff(resource, counts.keySet())) {
                batch.computeIfAbsent(resource.id(), id -> new ArrayList<>()).add(slot);
                bookingsInBatch += counts.getOrDefault(slot, 0);
                if (bookingsInBatch >= BOOKINGS_PER_QUERY) {
                    found.addAll(cancellableAt(tx, batch));
                    batch.clear();
                    bookingsInBatch = 0;
                }
            }
        }
        found.addAll(cancellableAt(tx, batch));
        return found;
    }

    private List<Slot> calledOff(Resource resource, Set<Slot> times) {
        return times.stream()
                .filter(slot -> slot.end().isAfter(clock.instant()) && resource.isCalledOff(slot, clock.instant()))
                .sorted(Comparator.comparing(Slot::start))
                .toList();
    }

    /** Keeps the bookings of a resource together, so that each transaction that cancels them locks few resources. */
    private List<UUID> cancellableAt(Transaction tx, Map<UUID, List<Slot>> times) {
        return tx.bookings().liveAtAny(times).keySet().stream()
                .filter(this::isCancellable)
                .sorted(Comparator.comparing(Booking::resourceId))
                .map(Booking::id)
                .toList();
    }

    private boolean isCancellable(Booking booking) {
        return booking.isAhead(clock.instant()) && !ChangePolicy.isAttended(booking);
    }
}
