package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a change to one booking or time under hour locks, so that other resources can be changed in other hours meanwhile.
 *
 * <p>Those locks can turn out to be too narrow. For example, a cancellation from 18:00 to 19:00 finds someone waiting from 18:00 to 20:00.
 * Adding a lock could deadlock, so the transaction is then rolled back, and runs again under the wide lock. That happens if
 *
 * <ul>
 *   <li>a new booking, a move or a waitlist entry finds an expired hold;
 *   <li>the booking was moved while the change waited for its locks;
 *   <li>someone waits for a time that overlaps the freed one but reaches beyond it; or
 *   <li>the waitlist of another resource needs the freed teacher or room, or has the booking's own member on it ({@code PromotionReach}).
 * </ul>
 */
@NullMarked
public record NarrowChanges(Transactions transactions, BookingLifecycle lifecycle) {

    /** A longer time takes the wide lock instead of one lock for each hour. */
    private static final Duration LONGEST = Duration.ofHours(12);

    /** Runs a request to book a time or to wait for it. The members are asked for before anything is locked. */
    public <R> R request(
            UUID resourceId, Slot slot, Function<Transaction, List<UUID>> members, Function<BookingLocks, R> work) {
        return run((tx, narrow) -> {
            List<UUID> memberIds = members.apply(tx);
            if (!narrow || isLong(slot)) {
                return work.apply(lifecycle.lockToBook(tx, resourceId, memberIds));
            }
            BookingLocks locks = lockHours(tx, resourceId, List.of(slot));
            restartIfAHoldHasExpired(tx, resourceId);
            locks.lockMembers(memberIds.stream());
            return work.apply(locks);
        });
    }

    /** Runs a change that leaves a booking at its time. */
    <R> R change(
            Function<Transaction, Booking> find,
            BiFunction<Transaction, Booking, Freed> frees,
            BiFunction<BookingLocks, Booking, R> change) {
        return run((tx, narrow) -> {
            Booking found = find.apply(tx);
            Freed freed = frees.apply(tx, found);
            if (!narrow || isLong(found.slot())) {
                BookingLocks locks = lifecycle.lockFor(tx, List.of(found), freed);
                return change.apply(locks, locks.lock(found));
            }
            BookingLocks locks = lockHours(tx, found.resourceId(), List.of(found.slot()));
            return change.apply(locks, lockUnmoved(locks, found, freed));
        });
    }

    /** Runs a move, which frees its booking's time as a cancellation does, and takes another as a new booking does. */
    public <R> R move(Function<Transaction, Booking> find, Slot target, BiFunction<BookingLocks, Booking, R> move) {
        return run((tx, narrow) -> {
            Booking found = find.apply(tx);
            Freed freed = Freed.seatsOf(List.of(found));
            if (!narrow || isLong(found.slot()) || isLong(target)) {
                BookingLocks locks = lifecycle.lockToChange(tx, found.resourceId(), List.of(found.memberId()), freed);
                return move.apply(locks, locks.lock(found));
            }
            BookingLocks locks = lockHours(tx, found.resourceId(), List.of(found.slot(), target));
            restartIfAHoldHasExpired(tx, found.resourceId());
            return move.apply(locks, lockUnmoved(locks, found, freed));
        });
    }

    /** Its seat must be freed before one is taken, and can be at any time. */
    private void restartIfAHoldHasExpired(Transaction tx, UUID resourceId) {
        if (!tx.bookings().findOverdue(resourceId, lifecycle.now(), 1).isEmpty()) {
            throw new WideLockNeeded();
        }
    }

    /** Locks the members, and then the booking. */
    private Booking lockUnmoved(BookingLocks locks, Booking found, Freed freed) {
        lifecycle.lockWithWaiting(locks, Stream.of(found.memberId()), freed);
        Booking booking = locks.lock(found);
        if (!booking.slot().equals(found.slot())) {
            throw new WideLockNeeded(); // It was moved while we waited, so we hold the wrong hours.
        }
        return booking;
    }

    private <R> R run(BiFunction<Transaction, Boolean, R> attempt) {
        try {
            return transactions.callAsWriter(tx -> attempt.apply(tx, true));
        } catch (WideLockNeeded restart) {
            return transactions.callAsWriter(tx -> attempt.apply(tx, false));
        }
    }

    private BookingLocks lockHours(Transaction tx, UUID resourceId, List<Slot> slots) {
        BookingLocks locks = new BookingLocks(tx, lifecycle);
        locks.lockResourceDuring(resourceId, slots);
        return locks;
    }

    private static boolean isLong(Slot slot) {
        return slot.length().compareTo(LONGEST) > 0;
    }
}
