package dev.bookpost.domain.studio.heldseats;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The step of {@link HeldSeats#afterEdit} that carries a class's successors and cancelled dates over to its new hours.
 *
 * @param booked the upcoming times that have live bookings
 */
@NullMarked
record TimetableEdit(Resource before, Resource after, Set<Slot> booked, Instant now) {
    /** Only a session this close to either end of a closure can move out of it. */
    private static final int EDGE_DAYS = 4;

    HeldSeats applyTo(List<Successor> stored) {
        SessionMatcher matcher = new SessionMatcher(before.ownRules(), after.ownRules(), now);
        Set<Successor> successors = new LinkedHashSet<>();
        Resource carried = after;
        for (Successor known : affected(stored)) {
            if (known.cancelled() && matcher.isPostponed(known.newStart())) {
                continue; // the cancellation is often the reason for the new date
            }
            List<Instant> starts = newStarts(known, matcher);
            if (starts.isEmpty()) {
                successors.add(known);
            } else if (known.cancelled()) {
                carried = carried.reopened(before.sessionAt(known.newStart()));
            }
            starts.forEach(start -> successors.add(movedTo(start, known)));
        }
        for (Successor successor : successors) {
            if (successor.cancelled() && isSession(successor.newStart())) {
                carried = carried.closedDuring(after.sessionAt(successor.newStart()), now);
            }
        }
        successors.removeIf(this::isFinished);
        return new HeldSeats(carried, List.copyOf(successors));
    }

    /** Seats also follow to a time outside the first and last day, so that they are held as soon as staff correct those days. */
    private List<Instant> newStarts(Successor known, SessionMatcher matcher) {
        Instant start = known.newStart();
        if (isSession(start)) {
            return List.of();
        }
        return matcher.successorsOf(start).stream()
                .filter(next -> !known.cancelled() || isSession(next))
                .toList();
    }

    /** A cancellation that moves into the past remembers its latest time, so that undoing the edit restores it. */
    private Successor movedTo(Instant start, Successor known) {
        boolean intoThePast = known.cancelled() && !start.isAfter(now);
        return new Successor(intoThePast ? latest(known) : known.oldStart(), start, known.cancelled());
    }

    private static Instant latest(Successor successor) {
        return Collections.max(List.of(successor.oldStart(), successor.newStart()));
    }

    /**
     * Adds the sessions that this edit drops to those that earlier edits left open. A cancellation ends when staff reopen
     * its time, or once its old and new days are both over.
     */
    private List<Successor> affected(List<Successor> earlier) {
        List<Successor> all = new ArrayList<>(earlier);
        all.removeIf(known -> known.cancelled()
                && (day(latest(known)).isBefore(day(now))
                        || !after.rules().isClosed(before.sessionAt(known.newStart()))));
        Set<Instant> cancelled = all.stream()
                .filter(Successor::cancelled)
                .map(Successor::newStart)
                .collect(Collectors.toSet());
        Set<Instant> held = all.stream()
                .filter(known -> !known.cancelled())
                .map(Successor::oldStart)
                .collect(Collectors.toSet());
        cancelledSessions()
                .filter(start -> !isSession(start) && cancelled.add(start))
                .forEach(start -> all.add(new Successor(start, start, true)));
        booked.stream()
                .filter(slot -> !after.ownRules().isScheduled(slot))
                .map(Slot::start)
                .filter(start -> start.isAfter(now) && !isSession(start) && held.add(start))
                .forEach(start -> all.add(new Successor(start, start, false)));
        return all;
    }

    /** The studio's closures are left out: they are about days, and a class that moves off a holiday takes place. */
    private Stream<Instant> cancelledSessions() {
        TimeRules own = after.ownRules();
        TimeRules scheduled = before.ownRules().withOnlyClosures(List.of());
        LocalDate today = day(now);
        return own.closures().stream()
                .flatMap(closure -> Stream.of(
                        closure.from().toLocalDate().minusDays(1),
                        closure.to().toLocalDate().minusDays(EDGE_DAYS)))
                .flatMap(first -> first.datesUntil(first.plusDays(EDGE_DAYS + 1L)))
                .filter(day -> !day.isBefore(today))
                .distinct()
                .flatMap(day -> scheduled.scheduledOn(day).stream())
                .filter(own::isClosed)
                .map(Slot::start);
    }

    /** Whether the class meets at the old time again, and no cancellation has moved away from it. */
    private boolean isFinished(Successor successor) {
        return isSession(successor.oldStart())
                && (!successor.cancelled() || successor.oldStart().equals(successor.newStart()));
    }

    private LocalDate day(Instant moment) {
        return LocalDate.ofInstant(moment, after.ownRules().zone());
    }

    private boolean isSession(Instant start) {
        return after.hasSessionAt(start);
    }
}
