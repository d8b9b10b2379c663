package dev.bookpost.domain.outbox.health;

import org.jspecify.annotations.NullMarked;

/** Decides when the console and the pages write a date with its year. */
@NullMarked
public final class DistantDates {
    private static final int HALF_A_YEAR = 182;

    private DistantDates() {}

    /** Readers take a date without a year for the nearest such day, so it needs one from half a year away. */
    public static boolean needsYear(long daysFromToday) {
        return Math.abs(daysFromToday) > HALF_A_YEAR;
    }
}
