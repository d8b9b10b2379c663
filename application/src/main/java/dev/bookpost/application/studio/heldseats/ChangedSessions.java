package dev.bookpost.application.studio.heldseats;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.heldseats.SessionMatcher;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.timetable.SubstitutionRepository;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Carries a class's cancelled dates, seats and substitutes to its new hours, in the transaction that saves them. Where
 * the new time is uncertain, every candidate is cancelled or held until staff move the bookings.
 *
 * <p>A start that stays keeps its own bookings: if 12:00 and 13:00 become 13:00 and 14:00, then 14:00 replaces 12:00. Every new session
 * within three days is a candidate. One that was already open to everyone before the edit holds no seats. If a class has only one
 * upcoming session before and after the edit, the new one replaces the old at any distance.
 */
@NullMarked
public record ChangedSessions(Transaction tx, Resource before, Resource after, Instant now) {
    /** Only a session this close to either end of a closure can move out of it. */
    private static final int EDGE_DAYS = 4;

    /** Whether a class's sessions may differ, in which case bookings may have been called off or restored. */
    public boolean mayDiffer() {
        return (before.isClass() || after.isClass()) && !sessionRules(before).equals(sessionRules(after));
    }

    private static List<Object> sessionRules(Resource resource) {
        TimeRules rules = resource.ownRules();
        return List.of(
                resource.isClass(),
                resource.archived(),
                rules.zone(),
                rules.hours().text(),
                rules.days(),
                rules.lengths(),
                rules.everyMinutes());
    }

    /** A resource with its cancelled dates at their new times, and all of its successors. */
    public record Plan(Resource resource, List<Successor> successors) {}

    /** Stores the successors and moves the substitutes. Returns the resource to save. */
    public Resource carry() {
        if (!mayDiffer()) {
            return after;
        }
        Plan plan = plan();
        tx.schedules().replaceSuccessors(after.id(), plan.successors());
        if (staysClass()) {
            SessionMatcher matcher = matcher();
            moveSubstitutes(tx, after, now, old -> newTimeOfSubstitute(old, matcher));
        }
        return plan.resource();
    }

    /** Returns what the edit would lead to, without writing anything. */
    public Plan plan() {
        if (!staysClass()) {
            return new Plan(after, List.of());
        }
        List<Successor> stored = tx.schedules().successors(after.id());
        if (!mayDiffer()) {
            return new Plan(after, stored);
        }
        SessionMatcher matcher = matcher();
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
        return new Plan(carried, List.copyOf(successors));
    }

    private boolean staysClass() {
        return before.isClass() && after.isClass();
    }

    private SessionMatcher matcher() {
        return new SessionMatcher(before.ownRules(), after.ownRules(), now);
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
        tx.bookings().countLiveByTime(new Filter(null, after.id(), null, now, null)).keySet().stream()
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

    /** A substitute of a session that has bookings moves when they do. */
    private Optional<Slot> newTimeOfSubstitute(Slot old, SessionMatcher matcher) {
        List<Instant> starts = isSession(old.start())
                ? List.of()
                : matcher.successorsOf(old.start()).stream()
                        .filter(this::isSession)
                        .toList();
        boolean movesNow = starts.size() == 1
                && tx.bookings()
                        .liveAt(after.id(), before.sessionAt(old.start()))
                        .isEmpty();
        return movesNow ? Optional.of(after.sessionAt(starts.getFirst())) : Optional.empty();
    }

    /**
     * Moves substitutes to other sessions of a resource, except to those that already have one.
     *
     * @param target returns the session that replaces an old time, or nothing if its substitute stays
     */
    public static void moveSubstitutes(
            Transaction tx, Resource resource, Instant now, Function<Slot, Optional<Slot>> target) {
        SubstitutionRepository substitutions = tx.substitutions();
        Map<Substitution, Slot> moving = new LinkedHashMap<>();
        for (Substitution change : substitutions.during(Slot.of(now, ChronoUnit.CENTURIES.getDuration()))) {
            if (change.resourceId().equals(resource.id())) {
                target.apply(change.slot()).ifPresent(session -> moving.put(change, session));
            }
        }
        moving.keySet().forEach(change -> substitutions.removeOverlapping(resource.id(), change.slot()));
        moving.forEach((change, session) -> {
            Slot period = resource.rules().withBreak(session);
            if (substitutions.during(period).stream()
                    .noneMatch(other -> other.resourceId().equals(resource.id()))) {
                substitutions.add(new Substitution(resource.id(), period, change.teacher()));
            }
        });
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
