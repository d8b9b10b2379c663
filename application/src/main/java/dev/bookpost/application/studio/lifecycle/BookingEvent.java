package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import org.jspecify.annotations.NullMarked;

/** A change that {@link BookingLifecycle} has written in a transaction that is still open. */
@NullMarked
public sealed interface BookingEvent {
    /** Returns the booking after the change. */
    Booking booking();

    /** A booking was made. The front desk can choose not to email the member. */
    record Created(Booking booking, boolean notifyMember, boolean fromWaitlist) implements BookingEvent {
        public Created(Booking booking, boolean notifyMember) {
            this(booking, notifyMember, false);
        }
    }

    /** A booking got a new time, and possibly a new status with it. */
    record Moved(Booking before, Booking booking) implements BookingEvent {}

    /** A booking was confirmed, passed on for approval, declined, cancelled or left to expire. */
    record StatusChanged(Booking before, Booking booking, boolean notifyMember) implements BookingEvent {}

    /** A booking was cancelled because its member is being erased. The member must not be contacted. */
    record Erased(Booking booking) implements BookingEvent {}

    /** Returns the same event with other details on its booking. */
    default BookingEvent withDetails(BookingDetails details) {
        Booking changed = booking().withDetails(details);
        return switch (this) {
            case Created created -> new Created(changed, created.notifyMember(), created.fromWaitlist());
            case Moved moved -> new Moved(moved.before(), changed);
            case StatusChanged status -> new StatusChanged(status.before(), changed, status.notifyMember());
            case Erased _ -> new Erased(changed);
        };
    }
}
