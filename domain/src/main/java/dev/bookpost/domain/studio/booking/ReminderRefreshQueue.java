package dev.bookpost.domain.studio.booking;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * A durable list of the bookings whose queued reminders are out of date.
 *
 * <p>A change to a closure, a resource or the studio's details rewrites the first 20 reminders at once, and leaves the
 * rest to a background job. A booking that is made while the edit is being saved can keep the old details.
 */
@NullMarked
public interface ReminderRefreshQueue {
    /** Adds every matching booking without locking any. */
    void add(BookingRepository.Filter bookings);

    /** Returns some of the listed booking ids without locking them. */
    List<UUID> peek(int limit);

    /** Removes a booking from the list. Returns false if another process was first. */
    boolean remove(UUID bookingId);
}
