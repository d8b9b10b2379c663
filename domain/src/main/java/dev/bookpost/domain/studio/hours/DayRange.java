package dev.bookpost.domain.studio.hours;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The first and last day on which a resource's sessions can start, in its own time zone. Both are included, and null means no limit.
 * For example, a workshop on one Saturday has weekly hours for Saturdays, and that date as both of its days.
 */
@NullMarked
public record DayRange(@Nullable LocalDate first, @Nullable LocalDate last) {
    public static final DayRange UNLIMITED = new DayRange(null, null);

    public boolean includes(LocalDate day) {
        return (first == null || !day.isBefore(first)) && !endsBefore(day);
    }

    /** It takes any moment, also one that is too distant to be a date. */
    public boolean includes(Instant moment, ZoneId zone) {
        return (first == null || !moment.isBefore(first.atStartOfDay(zone).toInstant()))
                && (last == null
                        || moment.isBefore(last.plusDays(1).atStartOfDay(zone).toInstant()));
    }

    public boolean endsBefore(LocalDate day) {
        return last != null && last.isBefore(day);
    }

    /** Returns this day, or the first day if that is later. */
    public LocalDate startingFrom(LocalDate day) {
        return first != null && first.isAfter(day) ? first : day;
    }

    /** Returns how many dates a weekly series has if it ends at the last day. Its first date always counts. */
    public int weeksFrom(LocalDate start, int wanted) {
        return last == null ? wanted : (int) Math.min(wanted, Math.max(1, ChronoUnit.WEEKS.between(start, last) + 1));
    }
}
