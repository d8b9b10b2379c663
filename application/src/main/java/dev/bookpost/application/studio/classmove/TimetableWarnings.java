package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Overlaps;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link EditWarnings} about a class's own timetable and capacity. Each is only about what this edit causes, so staff who have
 * accepted one do not see it again.
 *
 * @param before for a new class, any resource that is no class
 */
@NullMarked
record TimetableWarnings(Resource before, Resource after, Texts texts, Instant now) {
    private static final int WEEKS_TO_COMPARE = 53;

    /** A timetable with one wrong length has that mistake in every session. */
    private static final int MAX_ENDS = 3;

    private static final int USUAL_COURSE_DAYS = 3;

    /** Names each resource whose teacher or room the class takes, with the first such session. */
    List<String> clashes(Function<Slot, SharedSchedule> schedules) {
        boolean mayTake = HeldSeats.changesSessions(before, after)
                || !before.requirements().equals(after.requirements())
                || before.ownRules().breakMinutes() != after.ownRules().breakMinutes();
        if (!after.isClass() || !after.requirements().isShared() || !mayTake) {
            return List.of();
        }
        LocalDate first = firstDay();
        List<Slot> sessions = first.datesUntil(first.plusWeeks(WEEKS_TO_COMPARE))
                .flatMap(day -> after.scheduledOn(day).stream())
                .filter(session -> session.start().isAfter(now))
                .toList();
        if (sessions.isEmpty()) {
            return List.of();
        }
        SharedSchedule schedule = schedules.apply(after.ownRules().withBreak(WaitlistTimes.spanning(sessions)));
        Map<UUID, String> warnings = new LinkedHashMap<>();
        for (Slot session : sessions) {
            for (Resource rival : schedule.rivals(after, session, now)) {
                if (!warnings.containsKey(rival.id()) && !clashedBefore(schedule, session.start(), rival)) {
                    String when = times().dayAndClock(session.start());
                    warnings.put(
                            rival.id(),
                            "warning.clash|"
                                    + EditWarnings.argument(rival.name().in(texts.locale())) + "|" + when);
                }
            }
        }
        return List.copyOf(warnings.values());
    }

    private boolean clashedBefore(SharedSchedule schedule, Instant start, Resource rival) {
        return before.isClass()
                && !before.archived()
                && before.hasSessionAt(start)
                && schedule.rivals(before, before.sessionAt(start), now).contains(rival);
    }

    /** Counts the upcoming times that have more bookings than a lowered capacity. */
    List<String> overbooked(Map<Slot, Integer> booked) {
        if (after.capacity() >= before.capacity()) {
            return List.of();
        }
        Overlaps seats = new Overlaps(booked.entrySet().stream()
                .flatMap(time -> Collections.nCopies(time.getValue(), time.getKey()).stream())
                .toList());
        List<Integer> peaks = booked.keySet().stream()
                .filter(time -> !after.rules().isClosed(time))
                .map(seats::peak)
                .filter(peak -> peak > after.capacity())
                .toList();
        return peaks.isEmpty() ? List.of() : List.of("warning.capacity|" + peaks.size() + "|" + Collections.max(peaks));
    }

    /** Describes a course that has gained weekly times, and meets twice on one day or on most days. Those are likely leftover opening hours. */
    List<String> crowdedCourse() {
        List<Slot> sessions = sessionsOfCourse(after);
        Set<WeeklyTime> weekly = weeklyTimes(after, sessions);
        Map<DayOfWeek, List<LocalTime>> days = weekly.stream()
                .collect(Collectors.groupingBy(
                        WeeklyTime::day, TreeMap::new, Collectors.mapping(WeeklyTime::time, Collectors.toList())));
        boolean isUsual = weekly.size() == days.size() && days.size() <= USUAL_COURSE_DAYS;
        if (isUsual
                || weekly.size()
                        <= weeklyTimes(before, sessionsOfCourse(before)).size()) {
            return List.of();
        }
        String hours = days.entrySet().stream()
                .map(day -> hoursOf(day.getKey(), day.getValue()))
                .collect(Collectors.joining(", "));
        return List.of("warning.course|" + sessions.size() + "|" + weekly.size() + "|" + hours);
    }

    private String hoursOf(DayOfWeek day, List<LocalTime> starts) {
        LocalDateTime first = LocalDate.EPOCH.with(day).atTime(Collections.min(starts));
        LocalTime end = Collections.max(starts).plusMinutes(after.ownRules().shortestLength());
        return times().format("class-moved.time", first) + "–" + end;
    }

    private static List<Slot> sessionsOfCourse(Resource resource) {
        return Course.of(resource).map(Course::sessions).orElse(List.of());
    }

    private static Set<WeeklyTime> weeklyTimes(Resource resource, List<Slot> sessions) {
        return sessions.stream()
                .map(session -> WeeklyTime.of(session, resource))
                .collect(Collectors.toSet());
    }

    /** Names the entries of the timetable that read like one session, but end later than it does. */
    List<String> wrongEnds() {
        List<String> known = wrongEnds(before).toList();
        return wrongEnds(after)
                .filter(warning -> !known.contains(warning))
                .limit(MAX_ENDS)
                .toList();
    }

    /** An entry is a window for several sessions if two fit in it one after the other, and a second one starts in it. */
    private Stream<String> wrongEnds(Resource resource) {
        if (!resource.isClass()) {
            return Stream.empty();
        }
        TimeRules rules = resource.ownRules();
        int length = rules.shortestLength();
        int window = length + Math.max(length, rules.everyMinutes());
        Times times = new Times(texts, ZoneOffset.UTC);
        LocalDate monday = LocalDate.EPOCH.with(DayOfWeek.MONDAY);
        return monday.datesUntil(monday.plusWeeks(1))
                .flatMap(day -> rules.hours().on(day, times.zone()).stream())
                .filter(entry ->
                        entry.length().toMinutes() > length && entry.length().toMinutes() < window)
                .map(entry -> String.join(
                        "|",
                        "warning.end",
                        times.format("class-moved.time", entry.start().atZone(times.zone())),
                        times.clock(entry.start().plus(Duration.ofMinutes(length))),
                        times.clock(entry.end()),
                        String.valueOf(length)));
    }

    private LocalDate firstDay() {
        return after.ownRules()
                .days()
                .startingFrom(LocalDate.ofInstant(now, after.ownRules().zone()));
    }

    private Times times() {
        return new Times(texts, after.ownRules().zone());
    }
}
