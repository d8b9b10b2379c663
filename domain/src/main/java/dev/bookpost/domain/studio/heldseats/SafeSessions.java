package dev.bookpost.domain.studio.heldseats;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.hours.Workshop;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Works out which {@link HeldSeats} are guaranteed, so that pages and emails may promise them.
 *
 * <p>For example, five members are booked on Tuesday, and staff replace that session with one on Wednesday and one on
 * Thursday. The bookings stay on Tuesday until staff move them, so both new sessions hold five seats. The email that
 * calls off Tuesday names both, and the page for moving the bookings suggests neither. Had staff added only Wednesday,
 * the page would suggest it.
 *
 * <p>A held seat is not always guaranteed. Wednesday is a {@linkplain #safeSessions safe session} for the five unless
 *
 * <ul>
 *   <li>it has started or is closed;
 *   <li>another resource has its teacher or room;
 *   <li>it also holds seats for another old session, such as a Monday that was dropped in the same edit; or
 *   <li>the five, together with the bookings and holds that overlap it, exceed the capacity.
 * </ul>
 *
 * @param holds the pairs of an old session that has live bookings and a new session that holds seats for them
 * @param claims the seats that the live bookings need, by the start of the time in which they need them
 */
@NullMarked
public record SafeSessions(
        Resource resource,
        List<Successor> holds,
        NavigableMap<Instant, List<Claim>> claims,
        SharedSchedule shared,
        Instant now) {
    /** The seats that the bookings of one date need during a time and its break. */
    record Claim(Slot date, Slot during, int seats) {}

    /**
     * Works out the claims of the upcoming bookings.
     *
     * @param booked the number of live bookings at each time
     * @param schedules returns when teachers and rooms are in use during a period
     */
    public static SafeSessions of(
            HeldSeats held, Map<Slot, Integer> booked, Function<Slot, SharedSchedule> schedules, Instant now) {
        Resource resource = held.resource();
        Set<Instant> starts = booked.keySet().stream().map(Slot::start).collect(Collectors.toSet());
        List<Successor> holds = held.inSessions()
                .filter(next -> starts.contains(next.oldStart()))
                .toList();
        SafeSessions read =
                new SafeSessions(resource, holds, new TreeMap<>(), scheduleFor(resource, holds, schedules), now);
        booked.forEach(read::claim);
        return read;
    }

    /** Returns when teachers and rooms are in use during the new sessions, unless the resource needs neither. */
    public static SharedSchedule scheduleFor(
            Resource resource, List<Successor> holds, Function<Slot, SharedSchedule> schedules) {
        if (holds.isEmpty() || !resource.requirements().isShared()) {
            return SharedSchedule.EMPTY;
        }
        List<Instant> starts = holds.stream().map(Successor::newStart).sorted().toList();
        Slot span =
                new Slot(starts.getFirst(), resource.sessionAt(starts.getLast()).end());
        return schedules.apply(resource.ownRules().withBreak(span));
    }

    /** Bookings that have no session to go to keep their seats at the old time. */
    private void claim(Slot date, int seats) {
        List<Slot> sessions = sessionsFor(date).map(resource::sessionAt).toList();
        for (Slot time : sessions.isEmpty() ? List.of(date) : sessions) {
            claims.computeIfAbsent(time.start(), start -> new ArrayList<>())
                    .add(new Claim(date, resource.ownRules().withBreak(time), seats));
        }
    }

    /**
     * Returns the only time that has seats for the dates of one old time. If none has, it is the only time that they
     * may have become. A time in which two groups would merge is never suggested.
     */
    public Optional<WeeklyTime> suggestion(List<Slot> dates) {
        List<WeeklyTime> times = timesWithSeats(dates);
        if (times.isEmpty()) {
            times = weeklyTimes(dates.stream().flatMap(this::sessionsFor));
        }
        List<WeeklyTime> shared =
                weeklyTimes(dates.stream().flatMap(this::sessionsFor).filter(this::isShared));
        return times.size() == 1 && !shared.contains(times.getFirst())
                ? Optional.of(times.getFirst())
                : Optional.empty();
    }

    /** Returns the times that have a safe session for any of these dates. */
    public List<WeeklyTime> timesWithSeats(List<Slot> dates) {
        return weeklyTimes(dates.stream().flatMap(this::safeSessions));
    }

    private List<WeeklyTime> weeklyTimes(Stream<Instant> starts) {
        return starts.map(start -> WeeklyTime.of(resource.sessionAt(start), resource))
                .distinct()
                .toList();
    }

    /** Returns the open sessions that have room for all bookings of an old date, and hold it for them alone. */
    public Stream<Instant> safeSessions(Slot date) {
        return sessionsFor(date)
                .filter(start -> start.isAfter(now) && !resource.rules().isClosed(resource.sessionAt(start)))
                .filter(start -> !shared.blocks(resource, resource.sessionAt(start), now))
                .filter(start -> !isShared(start) && fits(claimsOn(start, date)));
    }

    /** Whether a session for this date overlaps another booked session, as after lengthening back-to-back classes. */
    public boolean overlapsAnother(Slot date) {
        return sessionsFor(date)
                .anyMatch(start -> claimsOn(start, date).stream()
                        .map(claim -> claim.during().start())
                        .anyMatch(other -> !other.equals(start) && resource.hasSessionAt(other)));
    }

    /** Returns the claims that overlap a session, without the date's own claims on its alternatives. */
    private List<Claim> claimsOn(Instant start, Slot date) {
        Slot session = resource.ownRules().withBreak(resource.sessionAt(start));
        return claims.subMap(start.minus(TimeRules.LONGEST), session.end()).values().stream()
                .flatMap(List::stream)
                .filter(claim -> claim.date().start().equals(date.start())
                        ? claim.during().equals(session)
                        : claim.during().overlaps(session))
                .toList();
    }

    private boolean fits(List<Claim> together) {
        return together.stream()
                .map(claim -> Slot.of(claim.during().start(), Duration.ofSeconds(1)))
                .allMatch(moment -> together.stream()
                                .filter(claim -> claim.during().overlaps(moment))
                                .mapToInt(Claim::seats)
                                .sum()
                        <= resource.capacity());
    }

    /** A session that keeps its start keeps its bookings, whatever its length. */
    private Stream<Instant> sessionsFor(Slot date) {
        return resource.hasSessionAt(date.start())
                ? Stream.of(date.start())
                : holds.stream()
                        .filter(hold -> hold.oldStart().equals(date.start()))
                        .map(Successor::newStart);
    }

    /** A workshop's only session is not shared, although its members are at two old times if some moved before it was postponed again. */
    private boolean isShared(Instant start) {
        return holds.stream().filter(hold -> hold.newStart().equals(start)).count() > 1
                && Workshop.onlySession(resource.ownRules(), now).isEmpty();
    }
}
