package dev.bookpost.domain.booking;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** A durable list of the bookings whose queued reminders are out of date. */
@NullMarked
public interface ReminderRefreshQueue {
    /** Adds every matching booking without locking any. */
    void add(BookingRepository.Filter bookings);

    /** Returns some of the listed booking ids without locking them. */
    List<UUID> peek(int limit);

    /** Removes a booking from the list. Returns false if another process was first. */
    boolean remove(UUID bookingId);
}
