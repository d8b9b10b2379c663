package dev.bookpost.domain.studio.heldseats;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.TestResources;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class with two seats, whose hours a test edits on Monday 1 March 2027. Hours are written as {@code tue 16:00-17:00; thu 9:00-10:00},
 * and a start as {@code Tue 2 Mar 16:00}.
 */
final class TestClass {
    static final Instant NOW = Instant.parse("2027-03-01T10:01:00Z");
    private static final DateTimeFormatter START =
            DateTimeFormatter.ofPattern("EEE d MMM HH:mm", Locale.ENGLISH).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter WITH_YEAR =
            DateTimeFormatter.ofPattern("EEE d MMM HH:mm yyyy", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private final Map<Slot, Integer> booked = new HashMap<>();
    HeldSeats held;

    TestClass(String hours) {
        this(rules(hours));
    }

    TestClass(TimeRules rules) {
        held = new HeldSeats(resource(rules), List.of());
    }

    /** The year is 2027, unless another follows. */
    static Instant at(String start) {
        return Instant.from(WITH_YEAR.parse(start.matches(".* \\d{4}") ? start : start + " 2027"));
    }

    static String text(Stream<Instant> starts) {
        return starts.map(START::format).collect(Collectors.joining(", "));
    }

    /** Describes each as {@code Tue 2 Mar 16:00 > Wed 3 Mar 16:00}. */
    static List<String> pairs(Collection<Successor> successors) {
        return successors.stream()
                .map(next -> START.format(next.oldStart()) + " > " + START.format(next.newStart()))
                .toList();
    }

    /** Sessions last an hour. */
    static TimeRules rules(String hours) {
        return rules(hours, 60, 60);
    }

    static TimeRules rules(String hours, int minutes, int everyMinutes) {
        Map<String, String> days = Stream.of(hours.split("; "))
                .filter(day -> !day.isEmpty())
                .collect(Collectors.toMap(day -> day.substring(0, 3), day -> day.substring(4)));
        return new TimeRules(
                ZoneOffset.UTC,
                new OpeningHours(days),
                DayRange.UNLIMITED,
                List.of(),
                List.of(minutes),
                everyMinutes,
                0,
                0,
                30,
                false);
    }

    /** Returns the rules of a class whose only session has this start. */
    static TimeRules workshop(String start) {
        LocalDate day = LocalDate.ofInstant(at(start), ZoneOffset.UTC);
        int hour = at(start).atZone(ZoneOffset.UTC).getHour();
        return rules("%s %02d:00-%02d:00".formatted(start.substring(0, 3).toLowerCase(Locale.ROOT), hour, hour + 1))
                .withDays(new DayRange(day, day));
    }

    static Resource resource(TimeRules rules) {
        return TestResources.of(2, rules);
    }

    Slot session(String start) {
        return held.resource().sessionAt(at(start));
    }

    TestClass book(String start, int seats) {
        booked.merge(session(start), seats, Integer::sum);
        return this;
    }

    TestClass cancelDate(String start) {
        held = new HeldSeats(held.resource().closedDuring(session(start), NOW), held.successors());
        return this;
    }

    TestClass edit(String hours) {
        return edit(rules(hours));
    }

    /** Keeps the closures, as the settings form does. */
    TestClass edit(TimeRules rules) {
        List<Closure> closures = held.resource().ownRules().closures();
        held = held.afterEdit(resource(rules.withOnlyClosures(closures)), booked.keySet(), NOW);
        return this;
    }

    boolean isCancelled(String start) {
        return held.resource().rules().isClosed(session(start));
    }

    SafeSessions safeSessions() {
        return SafeSessions.of(held, booked, _ -> SharedSchedule.EMPTY, NOW);
    }

    /** Takes pairs of an old and a new weekly time, such as {@code TUESDAY 16:00}. */
    MoveDecision decide(String... fromAndTo) {
        Map<WeeklyTime, WeeklyTime> moves = new HashMap<>();
        for (int i = 0; i < fromAndTo.length; i += 2) {
            moves.put(WeeklyTime.parse(fromAndTo[i]), WeeklyTime.parse(fromAndTo[i + 1]));
        }
        return new MoveDecision(held, moves, NOW);
    }

    /** Stores what a move leaves, after which no booking has stayed. */
    TestClass move(String from, String to) {
        MoveDecision decision = decide(from, to);
        held = new HeldSeats(
                decision.withCancelledDates(booked::containsKey), decision.afterMoving(List.of(), Set.of()));
        booked.clear();
        return this;
    }
}
