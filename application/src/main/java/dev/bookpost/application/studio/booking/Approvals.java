package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.changeemails.FailedDetails;
import dev.bookpost.application.studio.course.CourseSeats;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.RequestRules;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Failure;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Resource.Approval;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Which bookings are confirmed at once, and what becomes of those that are not: their time is held for a while.
 *
 * @param operators where requests for approval are mailed; null: nowhere
 * @param confirmedEmailOnly members without a confirmed address can hold one time for half an hour
 */
public record Approvals(
        Transactions transactions, Reminders reminders, EmailAddress operators, boolean confirmedEmailOnly, Clock clock,
        BookingLifecycle lifecycle) {

    private static final Duration HOLD_FOR_STRANGERS = Duration.ofMinutes(30);

    public BookingState stateOfNew(List<Booking> ahead, Resource resource, Slot slot, Member member, Member actor) {
        Instant now = clock.instant();
        if (actor.role().runsDesk()) {
            return BookingState.confirmed(now);
        }
        if (RequestRules.isAtLimit(ahead, resource)) {
            throw new Refusal(Code.TOO_MANY_BOOKINGS);
        }
        if (holdsForAddress(member, actor)) {
            if (!ahead.isEmpty()) {
                throw new Refusal(Code.EMAIL_UNCONFIRMED);
            }
            return RequestRules.held(HOLD_FOR_STRANGERS, slot, now);
        }
        return RequestRules.stateFor(resource, slot, now);
    }

    /** Whether a booking that this member makes waits for nothing else at first. */
    public boolean waitsForAddress(Member member) {
        return confirmedEmailOnly && member.hasEmail() && !member.emailConfirmed();
    }

    /** When staff act at a member's request, the actor is that member with a confirmed address. */
    boolean holdsForAddress(Member member, Member actor) {
        return waitsForAddress(member) && waitsForAddress(actor);
    }

    /** What a member moves has to be approved as if it were new, unless she takes the seat that is held for her. */
    BookingState stateOfMoved(Transaction tx, Booking booking, Resource resource, Slot slot, Member member, Member actor) {
        if (!actor.role().runsDesk() && holdsForAddress(member, actor)) {
            // or a stranger could fill the mailbox with news of changes
            throw new Refusal(Code.EMAIL_UNCONFIRMED);
        }
        Instant now = clock.instant();
        if (actor.role().runsDesk() && !slot.start().isAfter(now)) { // too late to wait for approval
            return BookingState.confirmed(now);
        }
        if (booking.state().status() == Status.PENDING) { // not anew, or a time could be held for ever
            return RequestRules.held(Duration.between(now, booking.state().holdUntil()), slot, now);
        }
        boolean isApproved = actor.role().runsDesk()
                || (resource.approval() == Approval.MANUAL
                        && new HeldSeatReader(tx, now).startsFor(booking, resource).contains(slot.start()));
        return isApproved ? BookingState.confirmed(now) : RequestRules.stateFor(resource, slot, now);
    }

    /** To be called when a member's address was corrected, for bookings of which the old one refused the last mail. */
    public void announceAgain(Transaction tx, Member member) {
        BookingLocks locks = lifecycle.lockMemberKeepingSeats(tx, member.id());
        new FailedDetails(locks, this::waitsForAddress, clock.instant()).sendAgain(member);
    }

    /**
     * To be called when a member has been saved with a confirmed address, which may be the one that they had. It does not take the
     * caller's {@link BookingLocks}, which hold the member as they were before.
     */
    public void afterConfirmation(Transaction tx, Member before, Member confirmed) {
        if (!before.emailConfirmed()) {
            confirmHeld(tx, confirmed);
        }
        if (!before.hasConfirmed(confirmed.email())) {
            announceAgain(tx, confirmed);
        }
    }

    /** To be called when a member's address is confirmed: the time that was held waits for it no longer. */
    public void confirmHeld(Transaction tx, Member member) {
        if (confirmedEmailOnly) {
            BookingLocks locks = lifecycle.lockMemberKeepingSeats(tx, member.id());
            Instant now = clock.instant();
            tx.bookings().lockAhead(member, now).stream()
                    .filter(locks.facts()::isHeldForAddress)
                    .forEach(booking -> {
                        Resource resource = locks.resource(booking.resourceId());
                        if (resource.isCourse() && !resource.archived() && locks.facts().holdsCourse(booking)) {
                            new CourseSeats(locks, member, resource, now).complete(booking);
                        } else {
                            lifecycle.changeStatus(locks, booking, RequestRules.stateFor(resource, booking.slot(), now));
                        }
                    });
        }
    }

    /** @param seen the revision that the operator has looked at, for members can move a request; null: any */
    public BookingView approve(Member operator, UUID id, Integer seen) {
        return decide(operator, id, seen, BookingState.confirmed(clock.instant()));
    }

    /**
     * @param seen as in {@link #approve}
     * @param reason null: the operator gives none
     */
    public BookingView reject(Member operator, UUID id, Integer seen, String reason) {
        return decide(operator, id, seen, BookingState.failed(Failure.REJECTED, Bookings.cleanReason(reason), clock.instant()));
    }

    private BookingView decide(Member operator, UUID id, Integer seen, BookingState wanted) {
        Access.toRunDesk(operator);
        Function<Transaction, Booking> find = tx -> tx.bookings().find(id).orElseThrow(Refusal::notFound);
        BiFunction<Transaction, Booking, Freed> frees =
                (tx, found) -> wanted.isLive() ? Freed.NOTHING : Freed.seriesOf(tx.bookings(), found, clock.instant());
        return lifecycle.changeInPlace(transactions, find, frees, (locks, booking) -> {
            if (booking.state().status() == wanted.status()) {
                return locks.view(booking);
            }
            if (booking.isOverdue(clock.instant()) || booking.state().failure() == Failure.HOLD_EXPIRED) {
                throw Refusal.because(Code.WRONG_STATE, "fault.request.expired");
            }
            if (booking.state().status() != Status.PENDING) {
                throw Refusal.because(Code.WRONG_STATE, "fault.request.ended");
            }
            if (seen != null && seen != booking.revision()) {
                throw Refusal.because(Code.WRONG_STATE, "fault.request.changed");
            }
            if (wanted.isLive() && locks.resource(booking.resourceId()).isCalledOff(booking.slot())) {
                throw new Refusal(Code.OUTSIDE_HOURS);
            }
            return locks.view(lifecycle.decide(locks, booking, wanted));
        });
    }

    /** Ends what was not approved in time. */
    public void expireHolds(Transaction tx) {
        lifecycle.expireHolds(tx);
    }
}
