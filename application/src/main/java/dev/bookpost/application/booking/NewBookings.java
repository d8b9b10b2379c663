package dev.bookpost.application.booking;

import dev.bookpost.application.booking.Bookings.Wish;
import dev.bookpost.application.booking.internal.BookingResult;
import dev.bookpost.application.booking.internal.RequestKeys;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingState;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.studio.StudioRepositories;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Makes one booking, at most once for each request key. */
@NullMarked
record NewBookings(Transactions transactions, Approvals approvals, Clock clock) {

    private static final int LONGEST_NOTE = 2_000;

    BookingResult book(UUID callerId, Member actor, Wish wish, BookingWindow window, boolean singleVisit) {
        TimeChecks.checkOverride(actor, window);
        Access.toBook(actor, wish.memberId());
        String note = Bookings.clean(wish.note(), LONGEST_NOTE, "note");
        UUID id = RequestKeys.bookingId(callerId, wish.requestKey());
        return lifecycle()
                .queue()
                .book(
                        new BookingQueue.Request(wish.resourceId(), wish.slot(), actor.role(), window),
                        () -> book(callerId, actor, wish, window, id, note, singleVisit),
                        () -> wish.requestKey() != null
                                && transactions
                                        .call(tx -> tx.bookings().find(id))
                                        .isPresent());
    }

    private BookingResult book(
            UUID callerId, Member actor, Wish wish, BookingWindow window, UUID id, String note, boolean singleVisit) {
        return checks().takeTime(wish.slot(), tx -> {
            BookingLocks locks = lock(tx, callerId, wish, id);
            Resource resource = TimeChecks.asOffered(locks.resource(wish.resourceId()), actor, window);
            int request = Objects.hash(
                    wish.resourceId(),
                    wish.memberId(),
                    wish.slot().start(),
                    wish.slot().end(),
                    note);
            Optional<Booking> earlier =
                    wish.requestKey() == null ? Optional.empty() : tx.bookings().find(id);
            if (earlier.isPresent()) {
                return earlier.filter(same -> same.request() == request)
                        .map(same -> new BookingResult(locks.view(same), true))
                        .orElseThrow(() -> new Refusal(Code.IDEMPOTENCY_CONFLICT));
            }
            Member member = locks.member(wish.memberId());
            Instant now = clock.instant();
            checks().checkTime(resource, wish.slot(), window);
            int unit = checks().unitFor(locks, actor, resource, wish.slot(), id);
            BookingState state = approvals.stateOfNew(tx, resource, wish.slot(), member, actor);
            Booking booking =
                    new Booking(id, resource.id(), unit, member.id(), note, wish.slot(), state, request, 0, now);
            if (approvals.holdsForAddress(member, actor)) {
                locks.holdForAddress(id);
            }
            if (singleVisit
                    && lifecycle()
                            .objectionTo(tx, member.id(), resource, wish.slot())
                            .equals(Optional.of(Code.PASS_REQUIRED))) {
                // Unrestricted, so that it is still usable if the booking is moved or the studio cancels it.
                StudioRepositories.of(tx)
                        .passes()
                        .add(new Pass(UUID.randomUUID(), member.id(), 1, 1, null, null, List.of(), false));
            }
            Booking added = lifecycle().apply(locks, new BookingEvent.Created(booking, wish.confirm()));
return new BookingResult(locks.view(added), false);
        });
    }

    /** Requests with the same key take turns. In a store that cannot lock the key, they lock the account that owns it. */
    private BookingLocks lock(Transaction tx, UUID callerId, Wish wish, UUID id) {
        boolean needsOwner = wish.requestKey() != null && !tx.bookings().lockId(id);
        List<UUID> memberIds = needsOwner ? List.of(wish.memberId(), callerId) : List.of(wish.memberId());
        return lifecycle().lockToBookAt(tx, wish.resourceId(), wish.slot(), memberIds);
    }

    private TimeChecks checks() {
        return new TimeChecks(transactions, lifecycle(), clock);
    }

    private BookingLifecycle lifecycle() {
        return approvals.lifecycle();
    }
}
