package dev.bookpost.application.waitlist;

import dev.bookpost.application.booking.BookingEvent;
import dev.bookpost.application.booking.BookingListener;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.application.booking.Seats;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingDetails;
import dev.bookpost.domain.booking.Occupancy;
import dev.bookpost.domain.booking.Overlaps;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.waitlist.WaitlistEntry;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps new and moved bookings from taking a seat that belongs to someone on a waitlist. Such a seat exists between the
 * moment a skipped person becomes eligible, for example through a new pass, and the next {@link Waitlists#review}.
 */
@NullMarked
public record WaitlistPriority() implements BookingListener {

    @Override
    public BookingDetails beforeWrite(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        boolean takesSeat = event instanceof BookingEvent.Created
                || (event instanceof BookingEvent.Moved moved && extendsBeyondOldSlot(moved));
        if (takesSeat) {
            WantedSeat seat = new WantedSeat(
                    booking.id(), booking.memberId(), locks.resource(booking.resourceId()), booking.slot());
            List<WaitlistEntry> entries = overlapping(locks, seat);
            if (isReserved(locks, seat, entries)) {
                throw Refusal.because(Code.SLOT_TAKEN, "fault.waitlist.reserved");
            }
            entries.stream()
                    .filter(seat::fulfils)
                    .forEach(entry -> waitlist(locks).remove(entry.id()));
        }
        return booking.details();
    }

    private static boolean extendsBeyondOldSlot(BookingEvent.Moved moved) {
        Slot before = moved.before().slot();
        Slot after = moved.booking().slot();
        return after.start().isBefore(before.start()) || after.end().isAfter(before.end());
    }

    /** Like {@link Seats#objectionTo}, but a seat that is reserved for the waitlist counts as taken. */
    public static Optional<Code> objectionTo(BookingLocks locks, Seats.SeatRequest request) {
        WantedSeat seat =
                new WantedSeat(null, request.memberId(), locks.resource(request.resourceId()), request.slot());
        return locks.seats()
                .objectionTo(request)
                .or(() -> isReserved(locks, seat, overlapping(locks, seat))
                        ? Optional.of(Code.SLOT_TAKEN)
                        : Optional.empty());
    }

    /** The seat that a member is about to take. */
    private record WantedSeat(@Nullable UUID bookingId, UUID memberId, Resource resource, Slot slot) {
        Slot period() {
            return resource.rules().withBreak(slot);
        }

        boolean fulfils(WaitlistEntry entry) {
            return entry.memberId().equals(memberId)
                    && entry.resourceId().equals(resource.id())
                    && entry.slot().start().equals(slot.start());
        }
    }

    private static List<WaitlistEntry> overlapping(BookingLocks locks, WantedSeat seat) {
        if (!waitlist(locks).isAnyoneWaiting(locks.resourceIds())) {
            return List.of();
        }
        return waitlist(locks).ofResources(locks.resourceIds()).stream()
                .filter(entry -> period(locks, entry).overlaps(seat.period()))
                .toList();
    }

    private static boolean isReserved(BookingLocks locks, WantedSeat seat, List<WaitlistEntry> entries) {
        List<WaitlistEntry> ahead =
                entries.stream().takeWhile(entry -> !seat.fulfils(entry)).toList();
        if (ahead.isEmpty()) {
            return false;
        }
        Occupancy occupancy =
                locks.tx().bookings().occupancy(seat.resource(), seat.period()).without(seat.bookingId());
        List<Slot> taken = new ArrayList<>(
                occupancy.taken().stream().map(Occupancy.Taken::during).toList());
        for (WaitlistEntry entry : ahead) {
            Resource awaited = locks.resource(entry.resourceId());
            boolean sameResource = awaited.id().equals(seat.resource().id());
            boolean competes = sameResource
                    || occupancy
                            .shared()
                            .compete(seat.resource(), awaited, seat.period().intersection(period(locks, entry)));
            if (competes && canBePromoted(locks, entry)) {
                taken.add(period(locks, entry));
                if (!sameResource || new Overlaps(taken).peak(seat.period()) >= awaited.capacity()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** This only reads, so the waiting member does not have to be locked. */
    private static boolean canBePromoted(BookingLocks locks, WaitlistEntry entry) {
        Member member = locks.tx().members().get(entry.memberId());
        return locks.seats()
                .objectionTo(WaitlistPromotion.requestFor(entry, member))
                .isEmpty();
    }

    private static Slot period(BookingLocks locks, WaitlistEntry entry) {
        return locks.resource(entry.resourceId()).rules().withBreak(entry.slot());
    }

    private static WaitlistRepository waitlist(BookingLocks locks) {
        return StudioRepositories.of(locks.tx()).waitlists();
    }
}
