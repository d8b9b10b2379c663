package dev.bookpost.application.studio.pass;

import java.time.LocalDate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What every pass must satisfy, whether it comes from a form, the API or an import. */
@NullMarked
public final class PassTerms {
    private static final int MAX_VISITS = 10_000;

    private PassTerms() {}

    public static boolean isValidCount(int visits) {
        return visits > 0 && visits <= MAX_VISITS;
    }

    /** Whether there is at least one day on which the pass can be used. */
    public static boolean isValidPeriod(@Nullable LocalDate firstDay, @Nullable LocalDate lastDay) {
        return firstDay == null || lastDay == null || !lastDay.isBefore(firstDay);
    }
}
