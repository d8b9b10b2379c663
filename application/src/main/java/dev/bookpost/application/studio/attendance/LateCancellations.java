package dev.bookpost.application.studio.attendance;

import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import org.jspecify.annotations.NullMarked;

/** Records that a member cancelled after the deadline. Letting an offer expire is late only for a retaken seat. */
@NullMarked
public record LateCancellations() implements BookingListener {
    @Override
    public BookingDetails beforeWrite(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        boolean late = event instanceof BookingEvent.StatusChanged changed
                && (booking.state().cancelledBy() == BookingState.Actor.MEMBER
                        || (changed.before().details().offered()
                                && booking.state().failure() == BookingState.Failure.HOLD_EXPIRED))
                && locks.facts()
                        .policy(changed.before(), locks.resource(booking.resourceId()))
                        .isLate(booking.state().fixedAt());
        return late ? booking.details().asCancelledLate() : booking.details();
    }
}
