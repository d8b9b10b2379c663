package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Faults;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.internal.DayRange;
import dev.bookpost.domain.text.Typed;
import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A resource's first and last day as they were entered, such as {@code 2027-03-06}. Null means that there is none. */
@NullMarked
public record TypedDays(@Nullable String firstDay, @Nullable String lastDay) {
    public static final TypedDays NONE = new TypedDays(null, null);

    public static TypedDays of(Resource resource) {
        DayRange days = resource.ownRules().days();
        return new TypedDays(Objects.toString(days.first(), null), Objects.toString(days.last(), null));
    }

    public DayRange read(Faults faults) {
        LocalDate first = faults.read("firstDay", firstDay, null, "fault.date", TypedDays::day);
        LocalDate last = faults.read("lastDay", lastDay, null, "fault.date", TypedDays::day);
        faults.unless(first == null || last == null || !first.isAfter(last), "lastDay", "fault.lastDay");
        return new DayRange(first, last);
    }

    /** A browser's date field sends a year that was typed as 27 as 0027. */
    private static LocalDate day(String typed) {
        LocalDate day = Typed.day(typed);
        if (day.isBefore(LocalDate.EPOCH)) {
            throw new IllegalArgumentException("Too long ago: " + typed);
        }
        return day;
    }
}
