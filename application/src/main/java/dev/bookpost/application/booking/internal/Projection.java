package dev.bookpost.application.booking.internal;

import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.domain.booking.Booking;
import org.jspecify.annotations.NullMarked;

/** What a use case returns for the booking that it changed. The API needs its view, which can take queries. Other callers do not. */
@NullMarked
public interface Projection<R> {
    Projection<Booking> BOOKING = (locks, booking) -> booking;
    Projection<BookingView> VIEW = BookingLocks::view;

    R of(BookingLocks locks, Booking booking);
}
