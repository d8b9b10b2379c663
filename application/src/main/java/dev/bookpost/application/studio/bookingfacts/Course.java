package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A class that members book as a whole. It has a first and a last day, more than one session, and at most 12 dates of each weekly time.
 * Nothing is stored about it, so it always agrees with the timetable.
 *
 * @param sessions in order, without those that are closed: seven Tuesdays with one holiday are a course of six dates
 */
@NullMarked
public record Course(Resource resource, List<Slot> sessions) {

    public static final int MAX_DATES = 12;

    /** Returns the course that has a session at this start, if there is one. */
    public static Optional<Course> at(Resource resource, Instant start) {
        DayRange days = resource.ownRules().days();
        LocalDate first = days.first();
        LocalDate last = days.last();
        if (first == null
                || last == null
                || !resource.isClass()
                || resource.archived()
                || !last.isBefore(first.plusWeeks(SeriesLimit.MAX_WEEKS))) {
            return Optional.empty();
        }
        return sessionsIfFew(resource, first, last)
                .filter(sessions -> sessions.size() > 1 && indexOf(sessions, start) >= 0)
                .map(sessions -> new Course(resource, sessions));
    }

    /** Goes through one weekday at a time, so that it stops early for a class that runs for months. */
    private static Optional<List<Slot>> sessionsIfFew(Resource resource, LocalDate first, LocalDate last) {
        TimeRules rules = resource.rules();
        Map<WeeklyTime, Integer> counts = new HashMap<>();
        List<Slot> sessions = new ArrayList<>();
        for (int weekday = 0; weekday < 7; weekday++) {
            for (LocalDate day = first.plusDays(weekday); !day.isAfter(last); day = day.plusWeeks(1)) {
                for (Slot session : rules.scheduledOn(day)) {
                    if (counts.merge(WeeklyTime.of(session, resource), 1, Integer::sum) > MAX_DATES) {
                        return Optional.empty();
                    }
                    sessions.add(session);
                }
            }
        }
        return Optional.of(
                sessions.stream().sorted(Comparator.comparing(Slot::start)).toList());
    }

    private static int indexOf(List<Slot> sessions, Instant start) {
        return sessions.stream().map(Slot::start).toList().indexOf(start);
    }

    /** Returns the sessions that have the same weekly time as this one, including itself. */
    public List<Slot> datesLike(Slot session) {
        WeeklyTime time = WeeklyTime.of(session, resource);
        return sessions.stream()
                .filter(other -> WeeklyTime.of(other, resource).equals(time))
                .toList();
    }

    /** Returns which of {@link #datesLike} a session is, counting from one. */
    public int numberOf(Slot session) {
        return indexOf(datesLike(session), session.start()) + 1;
    }

    /** Returns the next session of each other weekly time that still has one. */
    public List<Slot> otherTimes(Slot session, Instant now) {
        Set<WeeklyTime> seen = new HashSet<>(Set.of(WeeklyTime.of(session, resource)));
        return sessions.stream()
                .filter(other -> other.start().isAfter(now) && seen.add(WeeklyTime.of(other, resource)))
                .toList();
    }

    /** Returns the period from the first start to the last end. */
    public Slot span() {
        return new Slot(sessions.getFirst().start(), sessions.getLast().end());
    }
}
