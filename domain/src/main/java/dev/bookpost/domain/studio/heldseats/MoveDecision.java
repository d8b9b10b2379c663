package dev.bookpost.domain.studio.heldseats;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the successors that were stored when a class's hours changed with the new times that staff have chosen.
 *
 * <p>A booking that stays keeps all of its held seats, and so does one that staff leave for later. For example, seats
 * are held on Wednesday and Thursday, and four of five members move to Wednesday. Thursday then releases four seats,
 * and both days still hold one for the fifth member. A booking at an old time also takes a seat in every session that
 * it overlaps.
 */
@NullMarked
public record MoveDecision(HeldSeats held, Map<WeeklyTime, WeeklyTime> moves, Instant now) {
    private Resource resource() {
        return held.resource();
    }

    /** Returns the decision to move only this time. */
    public MoveDecision with(WeeklyTime from, WeeklyTime to) {
        return new MoveDecision(held, Map.of(from, to), now);
    }

    /** Returns the session that one at an old time becomes, whether or not it can be booked. */
    public Optional<Slot> target(Instant oldStart) {
        return Optional.ofNullable(moves.get(WeeklyTime.of(resource().sessionAt(oldStart), resource())))
                .filter(time -> held.canMove(oldStart))
                .map(time -> storedSuccessor(oldStart, time).orElseGet(() -> nearest(oldStart, time)));
    }

    /** A stored successor comes first, because a postponed workshop can be weeks away from the nearest day with its weekly time. */
    private Optional<Slot> storedSuccessor(Instant oldStart, WeeklyTime time) {
        return held.successors().stream()
                .filter(successor ->
                        successor.oldStart().equals(oldStart) && resource().hasSessionAt(successor.newStart()))
                .map(successor -> resource().sessionAt(successor.newStart()))
                .filter(session -> WeeklyTime.of(session, resource()).equals(time))
                .findFirst();
    }

    private Slot nearest(Instant oldStart, WeeklyTime time) {
        ZoneId zone = resource().rules().zone();
        return resource()
                .sessionAt(time.near(LocalDate.ofInstant(oldStart, zone))
                        .atZone(zone)
                        .toInstant());
    }

    /** Whether any of these times has a new one that is upcoming and open. An inherited cancellation may yet be lifted. */
    public boolean couldMoveAny(Set<Slot> oldTimes) {
        return oldTimes.stream()
                .flatMap(old -> target(old.start()).stream())
                .filter(slot -> resource().ownRules().isWithinDays(slot.start()))
                .anyMatch(slot -> slot.start().isAfter(now)
                        && (!resource().rules().isClosed(slot)
                                || held.successors().stream()
                                        .anyMatch(successor -> successor.cancelled()
                                                && successor.newStart().equals(slot.start()))));
    }

    /** Returns the resource with its cancelled dates at the chosen times. A session that has bookings stays open. */
    public Resource withCancelledDates(Predicate<Slot> hasBookings) {
        Set<Instant> undecided = undecided()
                .filter(Successor::cancelled)
                .map(Successor::newStart)
                .collect(Collectors.toSet());
        List<Successor> cancelled = Stream.concat(held.successors().stream(), cancelledAtOldTimes())
                .filter(successor -> successor.cancelled()
                        && resource().rules().isClosed(resource().sessionAt(successor.newStart())))
                .filter(this::isDecided)
                .toList();
        Resource decided = resource();
        for (Successor successor : cancelled) {
            if (!undecided.contains(successor.newStart())) {
                decided = decided.reopened(resource().sessionAt(successor.newStart()));
            }
        }
        for (Successor successor : cancelled) {
            Slot session = target(successor.oldStart()).orElseThrow();
            if (resource().ownRules().isClosed(session) || !hasBookings.test(session)) {
                decided = decided.closedDuring(session, now);
            }
        }
        return decided;
    }

    /** These were cancelled after the hours had changed. A cancellation ends with its day. */
    private Stream<Successor> cancelledAtOldTimes() {
        TimeRules own = resource().ownRules();
        LocalDate today = LocalDate.ofInstant(now, own.zone());
        return own.closures().stream()
                .filter(closure -> !closure.from().toLocalDate().isBefore(today))
                .filter(closure ->
                        closure.from().plusMinutes(own.shortestLength()).equals(closure.to()))
                .map(closure -> closure.from().atZone(own.zone()).toInstant())
                .filter(start -> own.isWithinDays(start) && !resource().hasSessionAt(start))
                .map(start -> new Successor(start, start, true));
    }

    /** Whether the move can free or take seats in a current session. */
    public boolean affects(Slot session) {
        return moves.containsValue(WeeklyTime.of(session, resource()))
                || held.holds()
                        .anyMatch(hold -> resource().sessionAt(hold.newStart()).overlaps(session));
    }

    /**
     * Returns the successors without the seats of the bookings that are about to move. A group gives its seats to another only in exchange, because
     * its own move may fail or come later.
     */
    public List<Successor> whileMoving(Set<Instant> moving) {
        Set<Instant> holding = held.holds().map(Successor::oldStart).collect(Collectors.toSet());
        Set<Instant> wantedForNothing = moving.stream()
                .filter(start -> !holding.contains(start))
                .flatMap(start -> target(start).stream())
                .map(Slot::start)
                .collect(Collectors.toSet());
        return Stream.concat(
                        undecided()
                                .filter(successor -> inExchangeFor(successor, moving)
                                        .findAny()
                                        .isEmpty()),
                        held.holds().filter(hold -> wantedForNothing.contains(hold.newStart())))
                .distinct()
                .toList();
    }

    /** Returns the successors that hold seats for the bookings that had to stay, and for the times that staff left for later. */
    public List<Successor> afterMoving(List<Booking> stayed, Set<Instant> vacated) {
        List<Successor> kept = new ArrayList<>(undecided().toList());
        for (Instant start : stayed.stream()
                .map(booking -> booking.slot().start())
                .distinct()
                .toList()) {
            List<Successor> own =
                    held.holds().filter(hold -> hold.oldStart().equals(start)).toList();
            kept.addAll(
                    own.isEmpty()
                            ? List.of(new Successor(
                                    start, target(start).orElseThrow().start(), false))
                            : own);
        }
        return Stream.concat(kept.stream(), kept.stream().flatMap(hold -> inExchangeFor(hold, vacated)))
                .distinct()
                .toList();
    }

    /** If the 9:00 group moves to the session held for the 18:00 group, the latter gets the seats held for the former. */
    private Stream<Successor> inExchangeFor(Successor given, Set<Instant> moving) {
        return held.holds()
                .filter(other -> !given.cancelled() && !other.oldStart().equals(given.oldStart()))
                .filter(other -> moving.contains(other.oldStart()))
                .filter(other -> target(other.oldStart())
                        .filter(slot -> slot.start().equals(given.newStart()))
                        .isPresent())
                .map(other -> new Successor(given.oldStart(), other.newStart(), false));
    }

    private Stream<Successor> undecided() {
        return held.successors().stream().filter(successor -> !isDecided(successor));
    }

    /** A cancellation whose new time has passed is still followed, because a later edit can bring it back. */
    private boolean isDecided(Successor successor) {
        return target(successor.oldStart())
                .filter(slot -> !successor.cancelled() || slot.start().isAfter(now))
                .isPresent();
    }
}
