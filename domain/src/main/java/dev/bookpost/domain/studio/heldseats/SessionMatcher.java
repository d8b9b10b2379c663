package dev.bookpost.domain.studio.heldseats;

import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.hours.Workshop;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The step of {@link HeldSeats} that pairs a dropped session with those of the class's new hours. It is not thread-safe. */
@NullMarked
final class SessionMatcher {
    /** A move goes to the nearest day with the new weekly time. */
    private static final int MAX_DAYS_MOVED = 3;

    private record Day(List<Instant> dropped, List<Instant> added) {
        int gain() {
            return added.size() - dropped.size();
        }
    }

    private final TimeRules before;
    private final TimeRules after;
    private final Optional<Instant> onlyBefore;
    private final Optional<Instant> onlyAfter;
    private final Map<LocalDate, Day> days = new HashMap<>();

    SessionMatcher(TimeRules before, TimeRules after, Instant now) {
        this.before = before;
        this.after = after;
        this.onlyBefore = Workshop.onlySession(before, now);
        this.onlyAfter = Workshop.onlySession(after, now);
    }

    /**
     * Takes a start that the new rules do not have. If it was the only upcoming session and the new rules have only one, that is its
     * successor, however far away it is. Otherwise the weekly times decide, and a successor may lie outside the first and last day.
     */
    List<Instant> successorsOf(Instant start) {
        if (isOnlySession(start)) {
            return List.of(onlyAfter.orElseThrow());
        }
        boolean hasNewTime = (before.isWithinDays(start) || after.isWithinDays(start))
                && !weeklyStarts(after, LocalDate.ofInstant(start, after.zone()))
                        .contains(start);
        return hasNewTime ? byWeeklyTime(start) : List.of();
    }

    /** Whether this was the only upcoming session, and the new first or last day puts the class on another date. */
    boolean isPostponed(Instant start) {
        return isOnlySession(start) && !after.isWithinDays(start);
    }

    private boolean isOnlySession(Instant start) {
        return onlyBefore.equals(Optional.of(start)) && onlyAfter.isPresent();
    }

    /**
     * If a day lost as many sessions as it gained, they are paired in order. Otherwise it may be any new session of
     * that day or, without one, of a nearby day that gained one and is not nearer to another loss.
     */
    private List<Instant> byWeeklyTime(Instant start) {
        LocalDate date = LocalDate.ofInstant(start, after.zone());
        Day day = day(date);
        if (day.dropped().size() == day.added().size() && day.dropped().contains(start)) {
            return List.of(day.added().get(day.dropped().indexOf(start)));
        }
        if (!day.added().isEmpty()) {
            return day.added();
        }
        List<LocalDate> gained = around(date, MAX_DAYS_MOVED)
                .filter(near -> day(near).gain() > 0)
                .toList();
        List<LocalDate> unclaimed = gained.stream()
                .filter(near -> around(near, Math.abs(ChronoUnit.DAYS.between(date, near)) - 1)
                        .noneMatch(other -> day(other).gain() < 0))
                .toList();
        return (unclaimed.isEmpty() ? gained : unclaimed)
                .stream().flatMap(near -> day(near).added().stream()).toList();
    }

    private static Stream<LocalDate> around(LocalDate date, long days) {
        return date.minusDays(days).datesUntil(date.plusDays(days + 1));
    }

    private Day day(LocalDate date) {
        return days.computeIfAbsent(date, _ -> {
            List<Instant> old = weeklyStarts(before, date);
            List<Instant> current = weeklyStarts(after, date);
            return new Day(
                    old.stream().filter(start -> !current.contains(start)).toList(),
                    current.stream().filter(start -> !old.contains(start)).toList());
        });
    }

    /** The first and last day are ignored, because a session that only they add or remove replaces no other. */
    private static List<Instant> weeklyStarts(TimeRules rules, LocalDate date) {
        return rules.withOnlyClosures(List.of()).withDays(DayRange.UNLIMITED).scheduledOn(date).stream()
                .map(Slot::start)
                .sorted()
                .toList();
    }
}
