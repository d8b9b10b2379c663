package dev.bookpost.application.booking;

import org.jspecify.annotations.NullMarked;

/** Reacts to a booking change inside its transaction. Throwing rolls the change back. */
@FunctionalInterface
@NullMarked
public interface BookingListener {
    /** Must change nothing but the database, because the transaction can be rolled back or retried. */
    void on(BookingEvent event, BookingLocks locks);
}
