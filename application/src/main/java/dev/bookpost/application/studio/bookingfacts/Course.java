package dev.bookpost.application.studio.bookingfacts;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The dates of a class that staff have made a course, so that members book it as a whole.
 *
 * @param sessions in order, without those that are closed: seven Tuesdays with one holiday are a course of six dates
 */
@NullMarked
public record Course(Resource resource, List<Slot> sessions) {

    public static final int MAX_DATES = 12;

    /** Returns nothing unless the resource is a course that is not archived. */
    public static Optional<Course> of(Resource resource) {
        return resource.isCourse() && !resource.archived()
                ? Optional.of(new Course(resource, sessionsOf(resource)))
                : Optional.empty();
    }

    private static List<Slot> sessionsOf(Resource course) {
        DayRange days = course.ownRules().days();
        LocalDate first = requireNonNull(days.first());
        TimeRules rules = course.rules();
        return first.datesUntil(first.plusWeeks(SeriesLimit.MAX_WEEKS))
                .takeWhile(days::includes)
                .flatMap(day -> rules.scheduledOn(day).stream())
                .sorted(Comparator.comparing(Slot::start))
                .toList();
    }

    /** Returns the course that has a session at this start, if there is one. */
    public static Optional<Course> at(Resource resource, Instant start) {
        return of(resource).filter(course -> indexOf(course.sessions, start) >= 0);
    }

    /**
     * Returns why a resource cannot be the course that staff want it to be, as a catalogue key with its arguments.
     *
     * @param saved the resource before this edit, or null if it is new. A course exceeds the limit when one of the studio's closures is
     *     removed, and can then keep that length.
     */
    public static Optional<String> objectionTo(Resource resource, @Nullable Resource saved) {
        DayRange days = resource.ownRules().days();
        LocalDate first = days.first();
        if (!resource.ownRules().course()) {
            return Optional.empty();
        }
        if (first == null || days.last() == null) {
            return Optional.of("fault.course.days");
        }
        if (!resource.isClass()) {
            return Optional.of("fault.course.class");
        }
        boolean isTooLong = days.includes(first.plusWeeks(SeriesLimit.MAX_WEEKS))
                || lengthOf(resource) > Math.max(MAX_DATES, saved == null ? 0 : lengthOf(saved));
        return isTooLong ? Optional.of("fault.course.long|" + MAX_DATES) : Optional.empty();
    }

    /** Returns the most open dates that one weekly time has, or zero if the resource is not a course. */
    private static long lengthOf(Resource resource) {
        List<Slot> sessions = resource.isCourse() ? sessionsOf(resource) : List.of();
        return sessions.stream()
                .collect(Collectors.groupingBy(session -> WeeklyTime.of(session, resource), Collectors.counting()))
                .values()
                .stream()
                .reduce(0L, Math::max);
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

    /** Like {@link #datesLike}, without those that have started. */
    public List<Slot> upcomingLike(Slot session, Instant now) {
        return datesLike(session).stream()
                .filter(date -> date.start().isAfter(now))
                .toList();
    }

    /** Returns which of {@link #datesLike} a session is, counting from one. */
    public int numberOf(Slot session) {
        return indexOf(datesLike(session), session.start()) + 1;
    }

    /** Returns the next session of each other weekly time that still has one, besides those that a member has. */
    public List<Slot> otherTimes(Slot session, Instant now, Predicate<Slot> isOwn) {
        Set<WeeklyTime> seen = new HashSet<>(Set.of(WeeklyTime.of(session, resource)));
        return sessions.stream()
                .filter(other ->
                        other.start().isAfter(now) && !isOwn.test(other) && seen.add(WeeklyTime.of(other, resource)))
                .toList();
    }

    /** Returns the period from the first start to the last end. */
    public Slot span() {
        return new Slot(sessions.getFirst().start(), sessions.getLast().end());
    }
}
