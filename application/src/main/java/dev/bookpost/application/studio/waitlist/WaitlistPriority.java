package dev.bookpost.application.studio.waitlist;

import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Overlaps;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps new and moved bookings from taking a seat that belongs to someone on a waitlist. Such a seat exists between the
 * moment a skipped person becomes eligible, for example through a new pass, and the next {@link Waitlists#review}.
 *
 * <p>That takes up to five seconds, during which not even staff can book the seat.
 */
@NullMarked
public record WaitlistPriority() implements BookingListener {

    @Override
    public BookingDetails beforeWrite(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        boolean takesSeat = event instanceof BookingEvent.Created
                || (event instanceof BookingEvent.Moved moved && extendsBeyondOldSlot(moved));
        if (takesSeat && !locks.notes().useAdmission(booking.memberId())) {
            WantedSeat seat = new WantedSeat(
                    booking.id(), booking.memberId(), locks.resource(booking.resourceId()), booking.slot());
            if (!tryClaimSeat(locks, seat, () -> locks.facts().occupancy(seat.resource(), seat.slot()), Set.of())) {
                throw Refusal.because(Code.SLOT_TAKEN, "fault.waitlist.reserved");
            }
        }
        return booking.details();
    }

    @Override
    public boolean admits(BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy) {
        return admit(locks, request, occupancy, Set.of());
    }

    /**
     * Does the work of {@link #beforeWrite} for a booking that is written next, but returns false instead of refusing. The booking is not
     * checked again: someone who is not locked can become eligible at any moment, and a refusal would undo the caller's other changes.
     *
     * @param passedOver the entries that have just been refused, because they must give way themselves
     */
    public static boolean admit(
            BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy, Set<UUID> passedOver) {
        boolean isNext = tryClaimSeat(locks, WantedSeat.of(locks, request), () -> occupancy, passedOver);
        if (isNext) {
            locks.notes().markAdmitted(request.memberId());
        }
        return isNext;
    }

    /** Removes the member's own entry for the seat. Returns false if the seat is reserved for someone else. */
    private static boolean tryClaimSeat(
            BookingLocks locks, WantedSeat seat, Supplier<Occupancy> occupancy, Set<UUID> passedOver) {
        List<Waiting> entries = overlapping(locks, seat).stream()
                .filter(waiting -> !passedOver.contains(waiting.entry().id()))
                .toList();
        if (isReserved(locks, seat, entries, occupancy)) {
            return false;
        }
        entries.stream()
                .map(Waiting::entry)
                .filter(seat::fulfils)
                .forEach(entry -> waitlist(locks).remove(entry.id()));
        return true;
    }

    private static boolean extendsBeyondOldSlot(BookingEvent.Moved moved) {
        Slot before = moved.before().slot();
        Slot after = moved.booking().slot();
        return after.start().isBefore(before.start()) || after.end().isAfter(before.end());
    }

    /** Like {@link Seats#objectionTo}, but a seat that is reserved for the waitlist counts as taken. */
    public static Optional<Code> objectionTo(BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy) {
        return locks.seats().objectionTo(request, occupancy).or(() -> objectionIfReserved(locks, request, occupancy));
    }

    private static Optional<Code> objectionIfReserved(
            BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy) {
        WantedSeat seat = WantedSeat.of(locks, request);
        return isReserved(locks, seat, overlapping(locks, seat), () -> occupancy)
                ? Optional.of(Code.SLOT_TAKEN)
                : Optional.empty();
    }

    /** The seat that a member is about to take. */
    private record WantedSeat(@Nullable UUID bookingId, UUID memberId, Resource resource, Slot slot) {
        static WantedSeat of(BookingLocks locks, Seats.SeatRequest request) {
            return new WantedSeat(null, request.memberId(), locks.resource(request.resourceId()), request.slot());
        }

        Slot period() {
            return resource.rules().withBreak(slot);
        }

        boolean isOfResource(Waiting waiting) {
            return waiting.resource().id().equals(resource.id());
        }

        boolean fulfils(WaitlistEntry entry) {
            return entry.memberId().equals(memberId)
                    && entry.resourceId().equals(resource.id())
                    && entry.slot().start().equals(slot.start());
        }
    }

    private static List<Waiting> overlapping(BookingLocks locks, WantedSeat seat) {
        List<WaitlistEntry> entries = waitlist(locks).competingWith(seat.resource(), seat.period());
        return Waiting.of(locks, entries).stream()
                .filter(waiting -> waiting.period().overlaps(seat.period()))
                .toList();
    }

    private static boolean isReserved(
            BookingLocks locks, WantedSeat seat, List<Waiting> entries, Supplier<Occupancy> current) {
        List<Waiting> ahead = entries.stream()
                .takeWhile(waiting -> !seat.fulfils(waiting.entry()))
                .toList();
        if (ahead.isEmpty()) {
            return false;
        }
        Occupancy occupancy = current.get().without(seat.bookingId());
        List<Waiting> rivals = ahead.stream()
                .filter(waiting -> seat.isOfResource(waiting)
                        || occupancy
                                .shared()
                                .compete(
                                        seat.resource(),
                                        waiting.resource(),
                                        seat.period().intersection(waiting.period())))
                .toList();
        Prospects prospects = new Prospects(locks.facts(), locks.lifecycle(), rivals);
        List<Slot> taken = new ArrayList<>(
                occupancy.taken().stream().map(Occupancy.Taken::during).toList());
        for (Waiting rival : rivals) {
            if (prospects.canTakeSeat(rival)) {
                taken.add(rival.period());
                if (!seat.isOfResource(rival)
                        || new Overlaps(taken).peak(seat.period())
                                >= seat.resource().capacity()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static WaitlistRepository waitlist(BookingLocks locks) {
        return locks.tx().waitlists();
    }
}
