package dev.bookpost.domain.studio.timetable;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAdjusters;
import org.jspecify.annotations.NullMarked;

/** A start in the week, in the resource's time zone. */
@NullMarked
public record WeeklyTime(DayOfWeek day, LocalTime time) {
    public static WeeklyTime of(Slot slot, Resource resource) {
        ZonedDateTime start = slot.start().atZone(resource.rules().zone());
        return new WeeklyTime(start.getDayOfWeek(), start.toLocalTime());
    }

    /** Reads what {@link #toString} writes. */
    public static WeeklyTime parse(String text) {
        String[] parts = text.split(" ", 2);
        try {
            return new WeeklyTime(DayOfWeek.valueOf(parts[0]), LocalTime.parse(parts[parts.length - 1]));
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw new Refusal(Code.INVALID_REQUEST);
        }
    }

    /** Returns the occurrence that is at most three days from a date. */
    public LocalDateTime near(LocalDate date) {
        return date.minusDays(3).with(TemporalAdjusters.nextOrSame(day)).atTime(time);
    }

    @Override
    public String toString() {
        return day + " " + time;
    }
}
