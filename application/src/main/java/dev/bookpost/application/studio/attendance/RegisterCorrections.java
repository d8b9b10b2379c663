package dev.bookpost.application.studio.attendance;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.booking.ClosureRefunds;
import dev.bookpost.application.studio.booking.NewBookings;
import dev.bookpost.application.studio.booking.RequestKeys;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.NarrowChanges;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.changepolicy.Register;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Corrects a session after it has ended. Only the staff's pages do this. */
@NullMarked
public record RegisterCorrections(Transactions transactions, BookingLifecycle lifecycle) {

    /**
     * Adds someone who came, as present and without an email. Repeating the wish's key adds nobody.
     *
     * @param singleVisit whether a member who lacks a pass for that date gets one for this booking
     */
    public Booking addAttendee(Member actor, Wish wish, boolean singleVisit) {
        Access.toRunDesk(actor);
        UUID id = RequestKeys.bookingId(actor.id(), wish.requestKey());
        int request = NewBookings.hashOf(wish, "", null);
        Slot slot = wish.slot();
        return new NarrowChanges(transactions, lifecycle)
                .request(wish.resourceId(), slot, tx -> NewBookings.lockKey(tx, wish, id), locks -> {
                    Optional<Booking> earlier = locks.tx().bookings().find(id);
                    if (earlier.isPresent()) {
                        return earlier.filter(same -> same.request() == request)
                                .orElseThrow(() -> new Refusal(Code.IDEMPOTENCY_CONFLICT));
                    }
                    Instant now = lifecycle.now();
                    Resource resource = locks.resource(wish.resourceId());
                    Member member = locks.member(wish.memberId());
                    List<Booking> others = overlapping(locks, resource, slot)
                            .filter(other -> other.slot().equals(slot))
                            .toList();
                    refuseUnlessOpen(slot, Register.isSession(resource, slot, others));
                    if (!Register.mayHaveTakenPlace(resource, slot, others, now)) {
                        throw Refusal.because(Code.OUTSIDE_HOURS, "fault.register.cancelled");
                    }
                    Booking booking = new Booking(
                            id,
                            resource.id(),
                            unitFor(locks, resource, slot, id),
                            member.id(),
                            "",
                            slot,
                            BookingState.confirmed(now),
                            request,
                            0,
                            now,
                            BookingDetails.NONE.withAttendance(Attendance.PRESENT));
                    if (singleVisit) {
                        NewBookings.issueVisitIfNeeded(lifecycle, locks.tx(), member, resource, slot);
                    }
                    return lifecycle.apply(locks, new BookingEvent.Created(booking, false));
                });
    }

    private static Stream<Booking> overlapping(BookingLocks locks, Resource resource, Slot slot) {
        Filter filter = new Filter(null, resource.id(), null, slot.start(), slot.end());
        return locks.tx().bookings().withMembers(filter).keySet().stream();
    }

    private int unitFor(BookingLocks locks, Resource resource, Slot slot, UUID id) {
        Occupancy occupancy = locks.facts().occupancy(resource, slot);
        OptionalInt unit = lifecycle.findUnit(locks, occupancy, slot, id);
        return (unit.isPresent() ? unit : new NoShows(locks.tx(), lifecycle.now()).findUnit(resource, slot, id))
                .orElseThrow(() -> Refusal.because(
                        Code.SLOT_TAKEN,
                        occupancy.isBlocked(slot, lifecycle.now()) ? "fault.teacher.busy" : "fault.register.full"));
    }

    /** Closes a session that did not take place, and cancels or excuses its bookings. Returns how many were cancelled. */
    public int recordNotHeld(Member actor, UUID resourceId, Slot slot, @Nullable String typedReason) {
        Access.toRunDesk(actor);
        String reason = Bookings.cleanReason(typedReason);
        return transactions.call(tx -> {
            BookingLocks locks = new BookingLocks(tx, lifecycle);
            locks.lockResources(Stream.of(resourceId));
            Resource resource = locks.resource(resourceId);
            Map<Boolean, List<Booking>> bySession = overlapping(locks, resource, slot)
                    .collect(Collectors.groupingBy(booking -> booking.slot().equals(slot)
                            || ChangePolicy.currentTime(resource, booking.slot())
                                    .equals(slot)));
            List<Booking> found = bySession.getOrDefault(true, List.of());
            refuseUnlessOpen(slot, Register.isSession(resource, slot, found));
            if (found.stream().anyMatch(booking -> booking.state().isLive() && ChangePolicy.isAttended(booking))) {
                throw Refusal.because(Code.WRONG_STATE, "fault.register.present");
            }
            if (reason == null) {
                throw new Refusal(Map.of("reason", "fault.missing"));
            }
            // A resource with too many closures loses those that have ended. This one has ended too, so the
            // session's start is passed as the current time to keep it.
            Register.partToClose(slot, bySession.getOrDefault(false, List.of()))
                    .ifPresent(part -> locks.save(resource.closedDuring(part, slot.start())));
            lifecycle.lockWithWaiting(locks, found.stream().map(Booking::memberId), Freed.seatsOf(found));
            return cancel(locks, found.stream().map(locks::lock).toList(), slot, reason);
        });
    }

    private int cancel(BookingLocks locks, List<Booking> bookings, Slot slot, String reason) {
        Map<Boolean, List<Booking>> byLive = bookings.stream()
                .collect(Collectors.groupingBy(booking -> booking.state().isLive()));
        ClosureRefunds refunds = new ClosureRefunds(lifecycle, slot.start());
        for (Booking ended : byLive.getOrDefault(false, List.of())) {
            refunds.excuse(locks, ended, locks.resource(ended.resourceId()).closedDuring(slot, slot.start()));
        }
        List<Booking> live = byLive.getOrDefault(true, List.of());
        BookingState cancelled = BookingState.cancelled(BookingState.Actor.OPERATOR, reason, lifecycle.now());
        // Nobody is a no-show in a class that did not take place.
        live.forEach(booking -> lifecycle.changeStatus(
                locks, booking.withDetails(booking.details().withAttendance(null)), cancelled));
        return live.size();
    }

    private void refuseUnlessOpen(Slot slot, boolean isSession) {
        if (!Register.isOpenForCorrections(slot, lifecycle.now())) {
            throw Refusal.because(Code.WRONG_STATE, "fault.register.closed");
        }
        if (!isSession) {
            throw Refusal.because(Code.OUTSIDE_HOURS, "fault.register.none");
        }
    }
}
