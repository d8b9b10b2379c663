package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.NarrowChanges;
import dev.bookpost.application.studio.lifecycle.TimeChecks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Cancels and moves existing bookings. */
@NullMarked
record BookingChanges(Transactions transactions, Approvals approvals, Clock clock) {

    BookingView cancel(Member actor, UUID id, @Nullable String reason, @Nullable Integer seen, ChangeConsent consent) {
        authorize(actor, consent);
        String cleanReason = Bookings.cleanReason(reason);
        Function<Transaction, Booking> find = tx -> Bookings.visible(tx, actor, id);
        return lifecycle()
                .changeInPlace(transactions, find, (tx, found) -> Freed.seatsOf(List.of(found)), (locks, booking) -> {
                    Access.refuseIfRevoked(locks.tx(), actor);
                    checkRevision(booking, seen);
                    if (booking.state().status() == Status.CANCELLED) {
                        return locks.view(booking);
                    }
                    refuseUnlessAhead(actor, booking);
                    Cancellation cancellation =
                            Cancellation.by(locks.facts(), actor, booking, consent, cleanReason, clock.instant());
                    cancellation.checkCost(List.of(booking), locks.resource(booking.resourceId()));
                    Booking prepared = cancellation.prepare(booking, locks.resource(booking.resourceId()));
                    return locks.view(lifecycle().changeStatus(locks, prepared, cancellation.state()));
                });
    }

    /** It does not queue with the writers, so staff can cancel a class during a rush. */
    int cancelAll(Member operator, @Nullable UUID resourceId, Slot span, @Nullable String reason) {
        Access.toRunDesk(operator);
        String cleanReason = Optional.ofNullable(Bookings.cleanReason(reason))
                .orElseThrow(() -> new Refusal(Map.of("reason", "fault.missing")));
        return transactions.call(tx -> {
            Filter filter = new Filter(null, resourceId, null, span.start(), span.end());
            Set<UUID> resourceIds = resourceId != null
                    ? Set.of(resourceId)
                    : tx.bookings().withMembers(filter).keySet().stream()
                            .filter(booking -> booking.isAhead(clock.instant()))
                            .map(Booking::resourceId)
                            .collect(Collectors.toSet());
            return new CancelAndClose(lifecycle(), span, cleanReason).run(tx, resourceIds);
        });
    }

    BookingView reschedule(Member actor, UUID id, Slot slot, MoveOptions options) {
        authorize(actor, options.consent());
        BookingWindow window = options.window();
        TimeChecks.checkOverride(actor, window);
        BiFunction<BookingLocks, Booking, BookingView> move = (locks, booking) -> {
            Transaction tx = locks.tx();
            Access.refuseIfRevoked(tx, actor);
            Resource resource = TimeChecks.asOffered(locks.resource(booking.resourceId()), actor, window);
            checkRevision(booking, options.seen());
            refuseUnlessAhead(actor, booking);
            if (booking.slot().equals(slot)) {
                return locks.view(booking);
            }
            if (booking.details().offered()) {
                throw Refusal.because(Code.WRONG_STATE, "fault.offer.move");
            }
            if (!actor.role().runsDesk() || options.consent().memberAsked()) {
                ChangePolicy.refuseIfAttended(booking);
            }
            if (booking.isRunning(clock.instant())
                    && slot.start().equals(booking.slot().start())) {
                resource.rules()
                        .objectionToNewEnd(booking.slot(), slot.end(), clock.instant())
                        .ifPresent(code -> {
                            throw new Refusal(code);
                        });
            } else {
                // A held seat is hers, even if the workshop was postponed to a day that is not open for booking yet.
                boolean isHeld = new HeldSeatReader(tx, clock.instant())
                        .startsFor(booking, resource)
                        .contains(slot.start());
                checks().checkTime(isHeld ? resource.atFrontDesk() : resource, slot, window);
            }
            Member member = locks.member(booking.memberId());
            if (!options.allowOverlap()) {
                Instant now = clock.instant();
                new OwnOverlaps(tx, tx.bookings().findAhead(member.id(), now), now).refuse(member, slot, id);
            }
            int unit = checks().unitFor(locks, actor, resource, slot, id);
            Booking moved =
                    booking.movedTo(unit, slot, approvals.stateOfMoved(tx, booking, resource, slot, member, actor));
            BookingEvent event =
                    new BookingEvent.Moved(booking, recordMover(locks, actor, booking, moved, options.consent()));
            return locks.view(lifecycle().apply(locks, event));
        };
        NarrowChanges changes = new NarrowChanges(transactions, lifecycle());
        return checks().takeTime(slot, () -> changes.move(tx -> Bookings.visible(tx, actor, id), slot, move));
    }

    private Booking recordMover(
            BookingLocks locks, Member actor, Booking before, Booking moved, ChangeConsent consent) {
        BookingFacts facts = locks.facts();
        boolean isOwn = actor.id().equals(before.memberId());
        if (!isOwn && !consent.memberAsked()) {
            facts.mark(before.id(), BookingTerms.Mark.MOVED_BY_STUDIO);
            return moved;
        }
        ChangePolicy policy = facts.policy(before, locks.resource(before.resourceId()));
        boolean hasDeadline = !(isOwn && actor.role().runsDesk()) && !consent.excused();
        boolean late = hasDeadline && policy.isLate(clock.instant());
        consent.check(late ? 1 : 0);
        if (policy.isChangedByStudio()) {
            new PassExtension(locks.tx(), locks.lifecycle().now()).keepUsable(before, policy.resource());
        }
        if (before.state().status() == Status.CONFIRMED && moved.state().status() == Status.PENDING) {
            locks.tx().terms().recordReleased(before.id(), before.slot().start());
        }
        facts.unmark(before.id(), BookingTerms.Mark.MOVED_BY_STUDIO);
        facts.unmark(before.id(), BookingTerms.Mark.RETAKEN);
        return moved.withDetails(
                late ? moved.details().asMovedLate() : moved.details().withoutLateMove());
    }

    private static void authorize(Member actor, ChangeConsent consent) {
        Access.toBook(actor, actor.id());
        if (consent.excused()) {
            Access.toRunDesk(actor);
        }
    }

    private static void checkRevision(Booking booking, @Nullable Integer seen) {
        if (seen != null && seen != booking.revision()) {
            throw new Refusal(Code.PRECONDITION_FAILED);
        }
    }

    private void refuseUnlessAhead(Member actor, Booking booking) {
        boolean begun = !booking.slot().start().isAfter(clock.instant());
        if (!booking.isAhead(clock.instant()) || (begun && !actor.role().runsDesk())) {
            throw new Refusal(Code.WRONG_STATE);
        }
    }

    private TimeChecks checks() {
        return new TimeChecks(transactions, lifecycle(), clock);
    }

    private BookingLifecycle lifecycle() {
        return approvals.lifecycle();
    }
}
