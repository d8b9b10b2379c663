package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.timetable.internal.ClassMoves.WeeklyTime;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses which of a class's current times each old time has become. Staff tend to accept a suggestion, so there is none
 * if it could put members in another group.
 *
 * @param choices the current times
 * @param length of one session
 */
@NullMarked
record MoveSuggestions(List<WeeklyTime> choices, Duration length) {

    Map<WeeklyTime, WeeklyTime> forTimes(Collection<WeeklyTime> oldTimes) {
        Map<WeeklyTime, WeeklyTime> suggested = new HashMap<>();
        oldTimes.stream()
                .collect(Collectors.groupingBy(WeeklyTime::day))
                .values()
                .forEach(day -> addDay(day, suggested));
        List<WeeklyTime> targets = List.copyOf(suggested.values());
        suggested.values().removeIf(target -> Collections.frequency(targets, target) > 1);
        return suggested;
    }

    /** Sessions that follow each other usually move together, even if another one is then nearer. */
    private void addDay(List<WeeklyTime> day, Map<WeeklyTime, WeeklyTime> suggested) {
        List<Duration> commonShifts = overlapping(day.getFirst()).stream()
                .map(choice -> shift(day.getFirst(), choice))
                .filter(shift -> day.stream().allMatch(old -> choices.contains(shifted(old, shift))))
                .toList();
        for (WeeklyTime old : day) {
            if (commonShifts.size() == 1) {
                suggested.put(old, shifted(old, commonShifts.getFirst()));
            } else if (overlapping(old).size() <= 1) {
                choices.stream()
                        .min(Comparator.comparing(choice -> shift(old, choice).abs()))
                        .ifPresent(nearest -> suggested.put(old, nearest));
            }
        }
    }

    private List<WeeklyTime> overlapping(WeeklyTime old) {
        return choices.stream()
                .filter(choice -> shift(old, choice).abs().compareTo(length) < 0)
                .toList();
    }

    private static Duration shift(WeeklyTime from, WeeklyTime to) {
        LocalDateTime old = from.near(LocalDate.EPOCH);
        return Duration.between(old, to.near(old.toLocalDate()));
    }

    private static WeeklyTime shifted(WeeklyTime old, Duration shift) {
        LocalDateTime start = old.near(LocalDate.EPOCH).plus(shift);
        return new WeeklyTime(start.getDayOfWeek(), start.toLocalTime());
    }
}
