package dev.bookpost.domain.studio.hours;

import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * A time without openings, such as a holiday, on the clocks of the venue.
 *
 * @param reason null: nobody gave one
 */
public record Closure(LocalDateTime from, LocalDateTime to, String reason) {

    private static final int MAX_CLOSURES = 100;

    public Closure {
        if (!from.isBefore(to)) {
            throw new IllegalArgumentException("A closure must end after it begins");
        }
    }

    boolean concerns(Slot slot, ZoneId zone) {
        return slot.start().isBefore(to.atZone(zone).toInstant()) && slot.end().isAfter(from.atZone(zone).toInstant());
    }

    /** Local times cannot name the second pass of a repeated hour, so a period that ends in it is rounded up. */
    public static Closure covering(Slot period, ZoneId zone) {
        LocalDateTime to = LocalDateTime.ofInstant(period.end(), zone);
        if (to.atZone(zone).toInstant().isBefore(period.end())) {
            to = zone.getRules().getTransition(to).getDateTimeBefore();
        }
        return new Closure(LocalDateTime.ofInstant(period.start(), zone), to, null);
    }

    public boolean hasEnded(ZoneId zone, Instant now) {
        return !to.atZone(zone).toInstant().isAfter(now);
    }

    /**
     * Drops the closures that have ended if the list is too long.
     *
     * @throws Refusal if it is still too long
     */
    public static List<Closure> withinLimit(List<Closure> closures, ZoneId zone, Instant now) {
        if (closures.size() <= MAX_CLOSURES) {
            return closures;
        }
        List<Closure> upcoming = closures.stream().filter(closure -> !closure.hasEnded(zone, now)).toList();
        new Faults().unless(upcoming.size() <= MAX_CLOSURES, "closures", "fault.closures.many").refuse();
        return upcoming;
    }
}
