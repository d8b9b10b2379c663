package dev.bookpost.application.studio.availability;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Lets staff give away the seat of a no-show once the booking has begun. The no-show stays confirmed and charged, and
 * keeps its unit. In a class for three, the walk-in therefore gets unit 4, and there are four bookings but three people.
 *
 * <p>If the no-show arrives after their seat was given away, the mark can be changed only while another seat is free.
 *
 * <p>Because the no-show keeps its unit, the exclusion constraint and the pass ledger need no exception.
 */
@NullMarked
public record NoShows(Transaction tx, Instant now) {
    /** Whether staff can give this booking's seat to someone else. */
    public static boolean isVacant(Booking booking, Instant now) {
        return booking.details().attendance() == Attendance.NO_SHOW
                && booking.state().isLive()
                && !booking.slot().start().isAfter(now);
    }

    /** Returns the number of booked seats to show. A no-show counts until somebody else needs the seat. */
    public static int headCount(int bookings, int noShows, int capacity) {
        return Math.max(bookings - noShows, Math.min(bookings, capacity));
    }

    /** Returns the bookings in a period whose seats are vacant. */
    public Set<UUID> vacantBookingIds(Resource resource, Slot period) {
        return overlapping(resource, period).stream()
                .filter(booking -> isVacant(booking, now))
                .map(Booking::id)
                .collect(Collectors.toSet());
    }

    /** Whether one more person fits if the no-shows are not counted. */
    public boolean hasRoomFor(Slot slot, Occupancy occupancy) {
        Resource resource = occupancy.resource();
        Set<UUID> vacant = vacantBookingIds(resource, resource.rules().withBreak(slot));
        List<Occupancy.Taken> seated = occupancy.taken().stream()
                .filter(seat -> !vacant.contains(seat.bookingId()))
                .toList();
        return new Occupancy(resource, seated).fits(slot);
    }

    /** Returns a unit for a booking that fits only in place of a no-show. The resource must be locked. */
    public OptionalInt findUnit(Resource resource, Slot slot, UUID bookingId) {
        Occupancy occupancy = occupancy(resource, slot).without(bookingId);
        if (occupancy.isBlocked(slot, now) || !hasRoomFor(slot, occupancy)) {
            return OptionalInt.empty();
        }
        Set<Integer> busy =
                occupancy.taken().stream().map(Occupancy.Taken::unit).collect(Collectors.toSet());
        return IntStream.rangeClosed(1, busy.size() + 1)
                .filter(unit -> !busy.contains(unit))
                .findFirst();
    }

    /**
     * Refuses to take back a no-show whose seat has been given away. A class can also be over capacity because that was
     * lowered, which is no obstacle unless someone was seated after the start.
     */
    public void checkSeatIsFree(Booking noShow, Resource resource) {
        Slot slot = noShow.slot();
        boolean givenAway = isVacant(noShow, now)
                && !hasRoomFor(slot, occupancy(resource, slot))
                && overlapping(resource, resource.rules().withBreak(slot)).stream()
                        .filter(other -> other.state().isLive() && !isVacant(other, now))
                        .anyMatch(other -> !other.state().fixedAt().isBefore(slot.start())
                                || !noShow.state().fixedAt().isBefore(slot.start()));
        if (givenAway) {
            throw Refusal.because(Refusal.Code.SLOT_TAKEN, "fault.attendance.seat");
        }
    }

    private Occupancy occupancy(Resource resource, Slot slot) {
        return tx.bookings().occupancy(resource, resource.rules().withBreak(slot));
    }

    private Set<Booking> overlapping(Resource resource, Slot period) {
        return tx.bookings()
                .withMembers(new Filter(null, resource.id(), null, period.start(), period.end()))
                .keySet();
    }
}
