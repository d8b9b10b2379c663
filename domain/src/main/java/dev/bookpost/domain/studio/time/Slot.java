package dev.bookpost.domain.studio.time;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;

/** A span of time in whole seconds; the end is not part of it. */
public record Slot(Instant start, Instant end) {

    public Slot {
        start = start.truncatedTo(ChronoUnit.SECONDS);
        end = end.truncatedTo(ChronoUnit.SECONDS);
        if (!start.isBefore(end)) {
            throw new IllegalArgumentException("A slot must end after it starts");
        }
    }

    public static Slot of(Instant start, Duration length) {
        return new Slot(start, start.plus(length));
    }

    public Duration length() {
        return Duration.between(start, end);
    }

    public boolean overlaps(Slot other) {
        return start.isBefore(other.end) && other.start.isBefore(end);
    }

    /** Returns the part that two overlapping slots have in common. */
    public Slot intersection(Slot other) {
        return new Slot(start.isAfter(other.start) ? start : other.start, end.isBefore(other.end) ? end : other.end);
    }

    /** Returns whole local days, not including the last. */
    public static Slot ofDays(LocalDate from, LocalDate to, ZoneId zone) {
        return new Slot(from.atStartOfDay(zone).toInstant(), to.atStartOfDay(zone).toInstant());
    }
}
