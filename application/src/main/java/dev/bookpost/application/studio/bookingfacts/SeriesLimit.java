package dev.bookpost.application.studio.bookingfacts;

import org.jspecify.annotations.NullMarked;

/** Limits every weekly series. A course is booked as a series, so it cannot be longer either. */
@NullMarked
public final class SeriesLimit {
    public static final int MAX_WEEKS = 52;

    private SeriesLimit() {}
}
