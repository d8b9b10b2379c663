package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import org.jspecify.annotations.NullMarked;

/**
 * Records which pending bookings do not wait for their member's unconfirmed address. Such a member can do one thing alone:
 * hold a single time. Any other request of theirs, such as a move or a seat from a waitlist, came through staff.
 */
@NullMarked
final class AddressVouching {
    private AddressVouching() {}

    /** Call it after the booking is written, and before the listeners choose their emails. */
    static void record(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        boolean isNewRequest = booking.awaitsDecision()
                && switch (event) {
                    case BookingEvent.Created created -> !locks.notes().isHeldForAddress(booking.id());
                    case BookingEvent.Moved moved -> !moved.before().awaitsDecision();
                    default -> false;
                };
        if (isNewRequest && !locks.member(booking.memberId()).emailConfirmed()) {
            locks.facts().mark(booking.id(), BookingTerms.Mark.ADDRESS_VOUCHED);
        }
    }
}
