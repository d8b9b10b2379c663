package dev.bookpost.application.studio.heldseats;

import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the new sessions that hold a seat for one member, who is still booked at her class's old time. Booking such a session must
 * move that booking, or she would pay twice. It reads nothing unless what the caller already has shows that a class has moved.
 */
@NullMarked
public record OwnHeldSeats(Transactions transactions, Clock clock) {

    /** A booking at an old time, and the start of a session that holds a seat for it. */
    public record Seat(Booking booking, Instant start) {}

    /** Takes the member's upcoming bookings. */
    public List<Seat> among(List<Visit> upcoming) {
        Instant now = clock.instant();
        List<Visit> dropped = upcoming.stream()
                .filter(visit -> HeldSeats.isAtOldTime(visit.booking(), visit.resource(), now))
                .toList();
        return dropped.isEmpty() ? List.of() : transactions.call(tx -> read(new HeldSeatReader(tx, now), dropped));
    }

    /** Returns the sessions in which a booking is sure of a seat, in order. They are the ones that emails name. */
    public List<Slot> sessionsFor(Visit visit) {
        Instant now = clock.instant();
        Booking booking = visit.booking();
        if (!HeldSeats.isAtOldTime(booking, visit.resource(), now)) {
            return List.of();
        }
        return transactions
                .call(tx -> new HeldSeatReader(tx, now).safeSessions(visit.resource()))
                .safeSessions(booking.slot())
                .sorted()
                .map(visit.resource()::sessionAt)
                .toList();
    }

    /** Returns her seats in one resource, by the start of the new session. */
    public Map<Instant, Booking> in(Occupancy occupancy, UUID memberId) {
        Resource resource = occupancy.resource();
        boolean hasMoved = resource.isClass()
                && (occupancy.taken().stream().anyMatch(Occupancy.Taken::isHeld)
                        || !occupancy.taken().stream()
                                .map(seat -> seat.during().start())
                                .distinct()
                                .allMatch(resource::hasSessionAt));
        if (!hasMoved) {
            return Map.of();
        }
        Filter own = new Filter(null, resource.id(), memberId, clock.instant(), null);
        List<Visit> upcoming = transactions.call(tx -> tx.bookings().withMembers(own)).entrySet().stream()
                .filter(row -> row.getKey().state().isLive())
                .map(row -> new Visit(row.getKey(), resource, row.getValue()))
                .toList();
        return among(upcoming).stream().collect(Collectors.toMap(Seat::start, Seat::booking, (first, second) -> first));
    }

    private static List<Seat> read(HeldSeatReader held, List<Visit> dropped) {
        return dropped.stream()
                .flatMap(visit -> held.startsFor(visit.booking(), visit.resource()).stream()
                        .map(start -> new Seat(visit.booking(), start)))
                .toList();
    }
}
