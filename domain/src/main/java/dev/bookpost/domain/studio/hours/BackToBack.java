package dev.bookpost.domain.studio.hours;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises hours that list one session after another, such as {@code 9:00-9:45, 9:45-10:30} with a length of 45
 * minutes. Without an interval between starts, 9:30 would fit those hours too, but it is no session.
 */
@NullMarked
public record BackToBack(TimeRules rules) {
    /** Whether a moment is in the middle of a listed session that another one of the same length follows directly. */
    public boolean isMidSession(Instant moment) {
        if (rules.everyMinutes() != 0 || rules.lengths().size() != 1) {
            return false;
        }
        List<Slot> openings = rules.hours().on(LocalDate.ofInstant(moment, rules.zone()), rules.zone());
        return openings.stream()
                        .filter(opening -> opening.start().isBefore(moment)
                                && opening.end().isAfter(moment))
                        .anyMatch(opening -> opening.length().toMinutes() <= rules.shortestLength()
                                && openings.contains(Slot.of(opening.end(), opening.length())))
                && openings.stream().noneMatch(opening -> opening.start().equals(moment));
    }
}
