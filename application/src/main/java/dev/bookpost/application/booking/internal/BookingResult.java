package dev.bookpost.application.booking.internal;

import org.jspecify.annotations.NullMarked;

/**
 * The answer to a request for a new booking.
 *
 * @param isReplay whether an earlier request with the same key made the booking
 */
@NullMarked
public record BookingResult(BookingView view, boolean isReplay) {}
