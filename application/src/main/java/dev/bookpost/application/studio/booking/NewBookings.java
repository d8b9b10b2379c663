package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.BookingQueue;
import dev.bookpost.application.studio.lifecycle.NarrowChanges;
import dev.bookpost.application.studio.lifecycle.TimeChecks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes one booking, at most once for each request key. */
@NullMarked
public record NewBookings(Transactions transactions, Approvals approvals, Clock clock) {

    Created<BookingView> book(UUID callerId, Member actor, Wish wish, BookingOptions options) {
        TimeChecks.checkOverride(actor, options.window());
        Access.toBook(actor, wish.memberId());
        String note = Bookings.cleanNote(wish.note());
        UUID id = RequestKeys.bookingId(callerId, wish.requestKey());
        return lifecycle()
                .queue()
                .book(
                        new BookingQueue.Request(wish.resourceId(), wish.slot(), actor.role(), options.window()),
                        () -> book(actor, wish, options, id, note),
                        () -> wish.requestKey() != null
                                && transactions
                                        .call(tx -> tx.bookings().find(id))
                                        .isPresent());
    }

    private Created<BookingView> book(Member actor, Wish wish, BookingOptions options, UUID id, String note) {
        return withLocks(wish, id, locks -> {
            Transaction tx = locks.tx();
            Access.refuseIfRevoked(tx, actor);
            Resource resource = TimeChecks.asOffered(locks.resource(wish.resourceId()), actor, options.window());
            int request = hashOf(wish, note, options.passId());
            Optional<Booking> earlier =
                    wish.requestKey() == null ? Optional.empty() : tx.bookings().find(id);
            if (earlier.isPresent()) {
                return earlier.filter(same -> same.request() == request)
                        .map(same -> new Created<>(locks.view(same), true))
                        .orElseThrow(() -> new Refusal(Code.IDEMPOTENCY_CONFLICT));
            }
            Member member = locks.member(wish.memberId());
            choosePass(locks, member, id, options.passId());
            Instant now = clock.instant();
            checks().checkTime(resource, wish.slot(), options.window());
            // Staff have no limits, so they need the member's other bookings only to rule out an overlap.
            List<Booking> ahead = actor.role().runsDesk() && options.allowOverlap()
                    ? List.of()
                    : tx.bookings().findAhead(member.id(), now);
            if (!options.allowOverlap()) {
                new OwnOverlaps(tx, ahead, now).refuse(member, wish.slot(), null);
            }
            int unit = checks().unitFor(locks, actor, resource, wish.slot(), id);
            BookingState state = approvals.stateOfNew(ahead, resource, wish.slot(), member, actor);
            Booking booking = new Booking(
                    id,
                    resource.id(),
                    unit,
                    member.id(),
                    note,
                    wish.slot(),
                    state,
                    request,
                    0,
                    now,
                    BookingDetails.NONE);
            if (approvals.holdsForAddress(member, actor)) {
                locks.notes().holdForAddress(id);
            }
            if (options.singleVisit()) {
                issueVisitIfNeeded(lifecycle(), tx, member, resource, wish.slot());
            }
            Booking added = lifecycle().apply(locks, new BookingEvent.Created(booking, wish.confirm()));
            return new Created<>(locks.view(added), false);
        });
    }

    /** Bookings store it, so it must stay the same for a request without a pass. */
    public static int hashOf(Wish wish, String note, @Nullable UUID passId) {
        int hash = Objects.hash(
                wish.resourceId(),
                wish.memberId(),
                wish.slot().start(),
                wish.slot().end(),
                note);
        return passId == null ? hash : Objects.hash(hash, passId);
    }

    /** Someone else's pass is refused even if the booking would not have been charged to it. */
    private static void choosePass(BookingLocks locks, Member member, UUID bookingId, @Nullable UUID passId) {
        if (passId == null) {
            return;
        }
        if (locks.tx().passes().of(member.id()).stream()
                .noneMatch(pass -> pass.id().equals(passId))) {
            throw new Refusal(Code.PASS_REQUIRED);
        }
        locks.notes().choosePass(bookingId, passId);
    }

    private Created<BookingView> withLocks(Wish wish, UUID id, Function<BookingLocks, Created<BookingView>> work) {
        NarrowChanges changes = new NarrowChanges(transactions, lifecycle());
        return checks().takeTime(
                        wish.slot(),
                        () -> changes.request(wish.resourceId(), wish.slot(), tx -> lockKey(tx, wish, id), work));
    }

    /** Locks the request's key, and returns the members to lock. */
    public static List<UUID> lockKey(Transaction tx, Wish wish, UUID id) {
        if (wish.requestKey() != null) {
            tx.bookings().lockId(id);
        }
        return List.of(wish.memberId());
    }

    public static void issueVisitIfNeeded(
            BookingLifecycle lifecycle, Transaction tx, Member member, Resource resource, Slot slot) {
        if (lifecycle.objectionTo(tx, member.id(), resource, slot).equals(Optional.of(Code.PASS_REQUIRED))) {
            // Unrestricted, so that it is still usable if the booking is moved or the studio cancels it.
            tx.passes().add(new Pass(UUID.randomUUID(), member.id(), 1, 1, null, null, List.of(), false));
        }
    }

    private TimeChecks checks() {
        return new TimeChecks(transactions, lifecycle(), clock);
    }

    private BookingLifecycle lifecycle() {
        return approvals.lifecycle();
    }
}
