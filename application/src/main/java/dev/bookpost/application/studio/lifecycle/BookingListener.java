package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Reacts to a booking change inside its transaction. Throwing rolls the change back. */
@NullMarked
public interface BookingListener {
    /** Must change nothing but the database, because the transaction can be rolled back or retried. */
    default void on(BookingEvent event, BookingLocks locks) {}

    /** Returns the details to store with a change that is about to be written, or throws a refusal. */
    default BookingDetails beforeWrite(BookingEvent event, BookingLocks locks) {
        return event.booking().details();
    }
    /** Returns the reason why {@link #beforeWrite} would refuse a new booking. */
    default Optional<Refusal.Code> objectionTo(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        return Optional.empty();
    }
    /** Returns false if {@link #beforeWrite} would keep this free seat for someone else. Otherwise, the booking is written next. */
    default boolean admits(BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy) {
        return true;
    }

    /** Like {@link #objectionTo}, for several members, and times that end after a moment. */
    default Eligibility eligibilityOf(Transaction tx, Set<UUID> memberIds, Instant from) {
        return (memberId, resource, slot) -> objectionTo(tx, memberId, resource, slot);
    }

    /** Returns the members who must also be locked before seats of these resources are freed. */
    default List<UUID> membersToLock(Transaction tx, Set<UUID> resourceIds) {
        return List.of();
    }

    /**
     * Returns the waitlist entries that could get a freed time. The lifecycle calls this instead of {@link #membersToLock}, if it knows the times.
     *
     * @param memberIds whose bookings are changed
     * @throws WideLockNeeded if the locks do not cover one of them
     */
    default List<WaitlistEntry> entriesToLock(BookingLocks locks, List<UUID> memberIds, Freed freed) {
        return List.of();
    }
    /** Is called when a period is closed, before its bookings are cancelled. */
    default void beforeClosing(UUID resourceId, Slot period, BookingLocks locks) {}
    /** Is called before the bookings of a member who is being erased are cancelled. */
    default void beforeErasing(UUID memberId, BookingLocks locks) {}
    /** Is called when something other than a booking may have freed seats, such as a higher capacity. */
    default void onAvailabilityChanged(BookingLocks locks) {}

    /** Is called once for a series that needs approval, after each of its dates has had its own event. */
    default void onSeriesRequested(List<Booking> dates, BookingLocks locks) {}
}
