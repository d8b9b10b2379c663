package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A member's course: all her upcoming bookings in it, whether they came from its button, a waitlist or the desk. Every page and email
 * that speaks of her dates uses this list.
 *
 * @param bookings are live, and in order
 * @param starts those of her bookings, and of the sessions that hold a seat for one of them
 */
@NullMarked
public record OwnCourse(Resource resource, List<Booking> bookings, Set<Instant> starts) {
    public static OwnCourse read(Transaction tx, Resource resource, UUID memberId, Instant now) {
        return among(tx, tx.bookings().findAhead(memberId, now), resource, now);
    }

    /** Takes all the member's upcoming bookings. */
    public static OwnCourse among(Transaction tx, List<Booking> upcoming, Resource resource, Instant now) {
        List<Booking> own = upcoming.stream()
                .filter(booking -> booking.resourceId().equals(resource.id()))
                .toList();
        HeldSeatReader held = new HeldSeatReader(tx, now);
        Set<Instant> starts = new HashSet<>();
        for (Booking booking : own) {
            starts.add(booking.slot().start());
            starts.addAll(held.startsFor(booking, resource));
        }
        return new OwnCourse(resource, own, starts);
    }

    public boolean has(Slot session) {
        return starts.contains(session.start());
    }

    /** Returns her bookings from this one's start on, except one that is running. */
    public List<Booking> from(Booking first, Instant now) {
        return bookings.stream()
                .filter(date -> !date.slot().start().isBefore(first.slot().start()) && !date.isRunning(now))
                .toList();
    }

    /** Returns these bookings together with her others that have the same status and take place. */
    public List<Booking> alongWith(List<Booking> dates) {
        Set<UUID> ids = dates.stream().map(Booking::id).collect(Collectors.toSet());
        Stream<Booking> others = bookings.stream()
                .filter(other ->
                        other.state().status() == dates.getFirst().state().status())
                .filter(other ->
                        !ids.contains(other.id()) && !other.details().offered() && !resource.isCalledOff(other.slot()));
        return Stream.concat(dates.stream(), others)
                .sorted(Comparator.comparing(date -> date.slot().start()))
                .toList();
    }

    /** Returns the upcoming dates that she does not have. */
    public List<Slot> missing(Instant now) {
        return Course.of(resource).stream()
                .flatMap(course -> course.sessions().stream())
                .filter(date -> date.start().isAfter(now) && !has(date))
                .toList();
    }

    /** Whether she has any date at this session's weekly time. */
    public boolean hasWeeklyTimeOf(Slot session) {
        WeeklyTime time = WeeklyTime.of(session, resource);
        return starts.stream()
                .anyMatch(start -> WeeklyTime.of(Slot.of(start, session.length()), resource)
                        .equals(time));
    }

    /** Returns the note of the first of her bookings that has one, or an empty string. */
    public static String noteOf(List<Booking> bookings) {
        return bookings.stream()
                .map(Booking::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the starts to which this booking need not move, because she has those dates. Its own held seat is not among them. */
    public Set<Instant> startsBesidesSeatOf(Transaction tx, Booking moving, Instant now) {
        Set<Instant> taken = new HashSet<>(starts);
        new HeldSeatReader(tx, now).startsFor(moving, resource).forEach(taken::remove);
        bookings.stream()
                .filter(other -> !other.id().equals(moving.id()))
                .forEach(other -> taken.add(other.slot().start()));
        if (!resource.ownRules().isScheduled(moving.slot())) {
            taken.remove(moving.slot().start()); // It still has the class's old length.
        }
        return taken;
    }
}
