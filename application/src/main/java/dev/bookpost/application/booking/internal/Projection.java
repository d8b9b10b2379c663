package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.booking.Booking;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** What a use case returns for the booking that it changed. The API needs its view, which can take queries. Other callers do not. */
@NullMarked
public interface Projection<R> {
    Projection<Booking> BOOKING = (readView, booking) -> booking;
    Projection<BookingView> VIEW = Function::apply;

    R of(Function<Booking, BookingView> readView, Booking booking);
}
