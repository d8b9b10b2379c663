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
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.waitlist.WaitlistEntry;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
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
        if (takesSeat) {
            WantedSeat seat = new WantedSeat(
                    booking.id(), booking.memberId(), locks.resource(booking.resourceId()), booking.slot());
            List<Waiting> entries = overlapping(locks, seat);
            if (isReserved(locks, seat, entries)) {
                throw Refusal.because(Code.SLOT_TAKEN, "fault.waitlist.reserved");
            }
            entries.stream()
                    .map(Waiting::entry)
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
        return locks.seats().objectionTo(request).or(() -> objectionIfReserved(locks, request));
    }

    /** Like {@link #objectionTo(BookingLocks, Seats.SeatRequest)}, with an occupancy that the caller has read. */
    @Internal
    public static Optional<Code> objectionTo(BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy) {
        return locks.seats().objectionTo(request, occupancy).or(() -> objectionIfReserved(locks, request));
    }

    private static Optional<Code> objectionIfReserved(BookingLocks locks, Seats.SeatRequest request) {
        WantedSeat seat =
                new WantedSeat(null, request.memberId(), locks.resource(request.resourceId()), request.slot());
        return isReserved(locks, seat, overlapping(locks, seat)) ? Optional.of(Code.SLOT_TAKEN) : Optional.empty();
    }

    /** An entry with its resource, which a new booking of another resource has not locked. */
    private record Waiting(WaitlistEntry entry, Resource resource) {
        Slot period() {
            return resource.rules().withBreak(entry.slot());
        }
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

    private static List<Waiting> overlapping(BookingLocks locks, WantedSeat seat) {
        Set<UUID> locked = locks.resourceIds();
        List<WaitlistEntry> entries = waitlist(locks)
                .competingWith(seat.resource(), seat.period(), () -> competitorIds(locks, seat.resource()));
        Function<UUID, Resource> unlocked = locks.tx()
                .resources()
                .lookupOf(entries.stream().map(WaitlistEntry::resourceId).filter(id -> !locked.contains(id)));
        return entries.stream()
                .map(entry -> new Waiting(
                        entry,
                        locked.contains(entry.resourceId())
                                ? locks.resource(entry.resourceId())
                                : unlocked.apply(entry.resourceId())))
                .filter(waiting -> waiting.period().overlaps(seat.period()))
                .toList();
    }

    /** A substitute can connect any two resources that name a teacher or room. */
    private static List<UUID> competitorIds(BookingLocks locks, Resource resource) {
        if (!resource.requirements().isShared()) {
            return List.of(resource.id());
        }
        return locks.tx().resources().all().stream()
                .filter(other -> other.requirements().isShared())
                .map(Resource::id)
                .toList();
    }

    private static boolean isReserved(BookingLocks locks, WantedSeat seat, List<Waiting> entries) {
        List<Waiting> ahead = entries.stream()
                .takeWhile(waiting -> !seat.fulfils(waiting.entry()))
                .toList();
        if (ahead.isEmpty()) {
            return false;
        }
        Occupancy occupancy =
                locks.facts().occupancy(seat.resource(), seat.slot()).without(seat.bookingId());
        List<Slot> taken = new ArrayList<>(
                occupancy.taken().stream().map(Occupancy.Taken::during).toList());
        for (Waiting waiting : ahead) {
            Resource awaited = waiting.resource();
            boolean sameResource = awaited.id().equals(seat.resource().id());
            boolean competes = sameResource
                    || occupancy
                            .shared()
                            .compete(seat.resource(), awaited, seat.period().intersection(waiting.period()));
            if (competes && canBePromoted(locks, waiting)) {
                taken.add(waiting.period());
                if (!sameResource || new Overlaps(taken).peak(seat.period()) >= awaited.capacity()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** This only reads, so the waiting member and resource do not have to be locked. */
    private static boolean canBePromoted(BookingLocks locks, Waiting waiting) {
        WaitlistEntry entry = waiting.entry();
        Occupancy occupancy = locks.facts().occupancy(waiting.resource(), entry.slot());
        Member member = locks.tx().members().get(entry.memberId());
        return locks.seats()
                .objectionTo(WaitlistPromotion.requestFor(entry, member), occupancy)
                .isEmpty();
    }

    private static WaitlistRepository waitlist(BookingLocks locks) {
        return StudioRepositories.of(locks.tx()).waitlists();
    }
}
