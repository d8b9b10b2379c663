package dev.bookpost.domain.studio.heldseats;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which session of a class replaces which, and whose seats it holds. Everything that needs either answer asks this class,
 * which reads and writes nothing. The {@linkplain dev.bookpost.domain.studio.heldseats overview} follows an example.
 *
 * @param successors what earlier edits of the class have left for staff to decide
 */
@NullMarked
public record HeldSeats(Resource resource, List<Successor> successors) {
    /** A live booking, with the time that it takes including its break. */
    public record Booked(UUID id, Slot during) {}

    /** Whether an edit may have changed a class's sessions, in which case bookings may have been called off or restored. */
    public static boolean changesSessions(Resource before, Resource after) {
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

    /**
     * Returns what is held once an edit is saved. The result's resource has its cancelled dates at their new times. Where the new time is
     * uncertain, every candidate is cancelled or held until staff move the bookings.
     *
     * @param booked the upcoming times that have live bookings
     */
    public HeldSeats afterEdit(Resource after, Set<Slot> booked, Instant now) {
        if (!resource.isClass() || !after.isClass()) {
            return new HeldSeats(after, List.of());
        }
        return changesSessions(resource, after)
                ? new TimetableEdit(resource, after, booked, now).applyTo(successors)
                : new HeldSeats(after, successors);
    }

    /** Returns the session that an edit puts in place of a dropped one, if there is exactly one. The old one needs no bookings. */
    public static Optional<Slot> onlyReplacement(Resource before, Resource after, Instant start, Instant now) {
        if (!before.isClass() || !after.isClass() || after.hasSessionAt(start)) {
            return Optional.empty();
        }
        List<Instant> starts = new SessionMatcher(before.ownRules(), after.ownRules(), now)
                .successorsOf(start).stream().filter(after::hasSessionAt).toList();
        return starts.size() == 1 ? Optional.of(after.sessionAt(starts.getFirst())) : Optional.empty();
    }

    /** Returns the sessions that replace an old one, including those that are closed or have started. */
    public List<Slot> replacing(Instant oldStart) {
        return inSessions()
                .filter(next -> next.oldStart().equals(oldStart))
                .map(next -> resource.sessionAt(next.newStart()))
                .toList();
    }

    /** Returns the successors that hold seats in a session that the class has. */
    public Stream<Successor> inSessions() {
        return successors.stream().filter(next -> !next.cancelled() && resource.hasSessionAt(next.newStart()));
    }

    /** Returns the successors that hold seats at a new time, even if the first or last day leaves that time out. */
    public Stream<Successor> holds() {
        return successors.stream()
                .filter(next -> !next.cancelled() && !next.newStart().equals(next.oldStart()));
    }

    /** Returns the old starts whose seats are held at a time that overlaps the period. */
    public List<Instant> oldStartsHeldDuring(Slot period) {
        return successors.stream()
                .filter(next ->
                        !next.cancelled() && resource.sessionAt(next.newStart()).overlaps(period))
                .map(Successor::oldStart)
                .distinct()
                .toList();
    }

    /** Whether the bookings of an old date can move. One that the first or last day leaves out needs a session that replaces it. */
    public boolean canMove(Instant oldStart) {
        return resource.ownRules().isWithinDays(oldStart)
                || !replacing(oldStart).isEmpty();
    }

    /** Whether this is an upcoming booking of the class, at a time when the class no longer starts. No other has a held seat. */
    public static boolean isAtOldTime(Booking booking, Resource resource, Instant now) {
        return booking.state().isLive()
                && booking.resourceId().equals(resource.id())
                && resource.isClass()
                && !resource.archived()
                && booking.slot().start().isAfter(now)
                && !booking.details().offered()
                && !resource.hasSessionAt(booking.slot().start());
    }

    /** Returns the starts of the sessions that hold a seat for a booking. */
    public List<Instant> startsFor(Booking booking, Instant now) {
        if (!isAtOldTime(booking, resource, now)) {
            return List.of();
        }
        return replacing(booking.slot().start()).stream()
                .filter(session -> !resource.rules().isClosed(session))
                .map(Slot::start)
                .toList();
    }

    /** Whether a session may have replaced this time, which its class has dropped without closing it. */
    public static boolean isDropped(Resource resource, Slot time) {
        return resource.isClass()
                && !resource.archived()
                && !resource.hasSessionAt(time.start())
                && !resource.rules().isClosed(time);
    }

    /** Returns the session that takes over the waitlist of a dropped time, if exactly one replaces it and is open. */
    public Optional<Slot> newTimeOfWaitlist(Slot time, Instant now) {
        List<Slot> sessions = isDropped(resource, time) ? replacing(time.start()) : List.of();
        return sessions.stream()
                .filter(session -> sessions.size() == 1
                        && session.start().isAfter(now)
                        && !resource.rules().isClosed(session))
                .findFirst();
    }

    /** Returns only the holds at a time that overlaps the period, with its break. */
    public HeldSeats during(Slot period) {
        return new HeldSeats(
                resource, holds().filter(hold -> timeOf(hold).overlaps(period)).toList());
    }

    /**
     * Adds the held seats to those that are booked. A booking that overlaps the new session has a seat in it already. The old waitlist
     * gets only the seats that are left by all bookings, including those that have already moved.
     *
     * @param booked returns the live bookings with an old start
     * @param waiting returns the ids of the waitlist entries with an old start
     */
    public List<Taken> addTo(
            List<Taken> taken, Function<Instant, List<Booked>> booked, Function<Instant, List<UUID>> waiting) {
        List<Taken> seats = new ArrayList<>(taken);
        holds().forEach(hold -> booked.apply(hold.oldStart()).stream()
                .filter(booking -> !booking.during().overlaps(timeOf(hold)))
                .forEach(booking -> add(seats, booking.id(), hold)));
        for (Successor hold : holds().toList()) {
            for (UUID entry : waiting.apply(hold.oldStart())) {
                if (!new Occupancy(resource, seats).fits(resource.sessionAt(hold.newStart()))) {
                    break;
                }
                add(seats, entry, hold);
            }
        }
        return seats;
    }

    private void add(List<Taken> seats, UUID holder, Successor hold) {
        seats.add(new Taken(holder, -1 - seats.size(), timeOf(hold)));
    }

    private Slot timeOf(Successor hold) {
        return resource.ownRules().withBreak(resource.sessionAt(hold.newStart()));
    }
}
