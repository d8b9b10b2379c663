package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Occupancy;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.studio.internal.InternalRepositories;
import dev.bookpost.domain.studio.internal.ScheduleRepository.Successor;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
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
                .filter(visit -> visit.resource().isClass() && !visit.resource().archived())
                .filter(visit -> visit.booking().slot().start().isAfter(now)
                        && !visit.booking().details().offered())
                .filter(visit ->
                        !visit.resource().hasSessionAt(visit.booking().slot().start()))
                .toList();
        return dropped.isEmpty() ? List.of() : transactions.call(tx -> read(tx, dropped));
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

    private static List<Seat> read(Transaction tx, List<Visit> dropped) {
        Map<UUID, List<Successor>> successors = new HashMap<>();
        List<Seat> seats = new ArrayList<>();
        for (Visit visit : dropped) {
            Resource resource = visit.resource();
            successors
                    .computeIfAbsent(resource.id(), InternalRepositories.of(tx).schedules()::successors)
                    .stream()
                    .filter(next -> !next.cancelled()
                            && next.oldStart().equals(visit.booking().slot().start()))
                    .map(Successor::newStart)
                    .filter(start ->
                            resource.hasSessionAt(start) && !resource.rules().isClosed(resource.sessionAt(start)))
                    .forEach(start -> seats.add(new Seat(visit.booking(), start)));
        }
        return seats;
    }
}
