package dev.bookpost.application.studio.pass;

import dev.bookpost.application.studio.booking.PassExtension;
import dev.bookpost.application.studio.bookingfacts.MemberPasses;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.Eligibility;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Charges each new or moved booking to a pass. The member is locked, so a visit cannot be spent twice. */
@NullMarked
public record PassCharges() implements BookingListener {
    @Override
    public BookingDetails beforeWrite(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        BookingDetails details = booking.details();
        // A booking that needed no pass never needs one.
        boolean mayNeedPass = event instanceof BookingEvent.Created
                || (event instanceof BookingEvent.Moved moved
                        && !moved.before().slot().start().equals(booking.slot().start())
                        && moved.before().details().passId() != null);
        if (!mayNeedPass) {
            return details;
        }
        Resource resource = locks.resource(booking.resourceId());
        return resource.requirements().pass()
                ? charge(booking, resource, event instanceof BookingEvent.Moved, locks)
                : details.withPass(null);
    }

    private static BookingDetails charge(Booking booking, Resource resource, boolean moved, BookingLocks locks) {
        BookingDetails details = booking.details();
        Optional<Booking> paid = locks.facts().lateCancellation(booking.memberId(), resource, booking.slot());
        if (paid.isPresent()) {
            locks.seats().retake(locks.lock(paid.get()), booking.id());
            BookingDetails charged = details.withPass(paid.get().details().passId());
            return paid.get().details().movedLate() ? charged.asMovedLate() : charged;
        }
        if (moved
                && details.passId() != null
                && locks.facts().terms(booking.id()).has(BookingTerms.Mark.MOVED_BY_STUDIO)) {
            return details; // it stays on its pass, even past the last day
        }
        Optional<UUID> chosen = locks.notes().chosenPass(booking.id());
        List<Pass> covering = covering(locks.tx(), booking.memberId(), resource, booking.slot())
                .toList();
        if (moved && covering.stream().anyMatch(pass -> pass.id().equals(details.passId()))) {
            return details;
        }
        return covering.stream()
                .filter(pass ->
                        pass.remaining() > 0 && chosen.map(pass.id()::equals).orElse(true))
                .findFirst()
                .map(pass -> details.withPass(pass.id()))
                .orElseThrow(() -> new Refusal(Code.PASS_REQUIRED));
    }

    @Override
    public void on(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        if (locks.notes().isRetaken(booking.id()) && booking.state().isLive()) {
            locks.facts().mark(booking.id(), BookingTerms.Mark.RETAKEN);
        }
        if (event instanceof BookingEvent.StatusChanged changed
                && !booking.state().isLive()
                && booking.details().passId() != null) {
            Resource resource = locks.resource(booking.resourceId());
            if (isEndedByStudio(changed, resource, locks)) {
                new PassExtension(locks.tx(), locks.lifecycle().now()).keepUsable(booking, resource);
            }
        }
    }

    private static boolean isEndedByStudio(BookingEvent.StatusChanged changed, Resource resource, BookingLocks locks) {
        BookingState state = changed.booking().state();
        return state.cancelledBy() == BookingState.Actor.OPERATOR
                || (state.failure() != null && !waitedForMember(changed, resource, locks))
                || locks.facts().policy(changed.booking(), resource).isChangedByStudio();
    }

    /** An offer waits for the member's answer. Without manual approval, a request waits for their address. */
    private static boolean waitedForMember(BookingEvent.StatusChanged changed, Resource resource, BookingLocks locks) {
        return changed.before().details().offered()
                || (changed.booking().state().failure() == BookingState.Failure.HOLD_EXPIRED
                        && resource.approval() == Resource.Approval.AUTOMATIC
                        && !locks.member(changed.booking().memberId()).emailConfirmed());
    }

    @Override
    public Optional<Code> objectionTo(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        return eligibilityOf(tx, Set.of(memberId), slot.start()).objectionTo(memberId, resource, slot);
    }

    @Override
    public Eligibility eligibilityOf(Transaction tx, Set<UUID> memberIds, Instant from) {
        return new MemberPasses(tx, memberIds, from)::objectionTo;
    }

    private static Stream<Pass> covering(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        return tx.passes().of(memberId).stream().filter(pass -> pass.covers(resource, slot));
    }
}
