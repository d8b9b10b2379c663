package dev.bookpost.application.booking;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.booking.internal.BookingFacts;
import dev.bookpost.application.booking.internal.Cancellation;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingMails;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingState;
import dev.bookpost.domain.booking.BookingState.Actor;
import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.studio.internal.BookingTerms;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import dev.bookpost.domain.studio.internal.TermsRepository;
import dev.bookpost.domain.text.Typed;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Taking a time, moving and cancelling it. */
public record Bookings(Transactions transactions, Approvals approvals, Reminders reminders, Clock clock) {

    private static final int LONGEST_NOTE = 2_000;
    private static final int LONGEST_REASON = 500;

    /**
     * @param memberId for whom
     * @param requestKey the same key gives the same booking again; null: each request books
     * @param confirm whether a confirmation is mailed; a reminder always is
     */
    public record Wish(UUID resourceId, UUID memberId, Slot slot, String note, String requestKey, boolean confirm) {}

    public Booking book(Member actor, Wish wish) {
        return book(actor, wish, BookingWindow.ENFORCED);
    }

    /** Books a time. Operators can override the notice period and horizon. */
    public Booking book(Member actor, Wish wish, BookingWindow window) {
        return book(actor, wish, window, false);
    }

    /** Books at the front desk. If the member lacks a pass for it, a single visit is issued with the booking. */
    public Booking bookWithSingleVisit(Member actor, Wish wish) {
        return book(actor, wish, BookingWindow.OVERRIDDEN, true);
    }

    private Booking book(Member actor, Wish wish, BookingWindow window, boolean singleVisit) {
        checkOverride(actor, window);
        Access.toBook(actor, wish.memberId());
        String note = clean(wish.note(), LONGEST_NOTE, "note");
        UUID id = idOf(actor, wish);
        return lifecycle().queue().book(
                new BookingQueue.Request(wish.resourceId(), wish.slot(), actor.role(), window),
                () -> book(actor, wish, window, id, note, singleVisit),
                () -> wish.requestKey() != null && transactions.call(tx -> tx.bookings().find(id)).isPresent());
    }

    private Booking book(Member actor, Wish wish, BookingWindow window, UUID id, String note, boolean singleVisit) {
        return takeTime(wish.slot(), tx -> {
            // Request keys belong to the actor, whose lock makes requests with the same key take turns.
            UUID keyOwner = wish.requestKey() == null ? wish.memberId() : actor.id();
            BookingLocks locks = lifecycle().lockToBook(tx, wish.resourceId(), List.of(wish.memberId(), keyOwner));
            Resource resource = asOffered(locks.resource(wish.resourceId()), actor, window);
            int request = Objects.hash(
                    wish.resourceId(), wish.memberId(), wish.slot().start(), wish.slot().end(), note);
            Optional<Booking> earlier = wish.requestKey() == null ? Optional.empty() : tx.bookings().find(id);
            if (earlier.isPresent()) {
                return earlier.filter(same -> same.request() == request)
                        .orElseThrow(() -> new Refusal(Code.IDEMPOTENCY_CONFLICT));
            }
            Member member = locks.member(wish.memberId());
            Instant now = clock.instant();
            checkTime(resource, wish.slot(), window);
            int unit = unitFor(locks, resource, wish.slot(), id);
            BookingState state = approvals.stateOfNew(tx, resource, wish.slot(), member, actor);
            Booking booking =
                    new Booking(id, resource.id(), unit, member.id(), note, wish.slot(), state, request, 0, now);
            if (singleVisit && lifecycle().objectionTo(tx, member.id(), resource, wish.slot())
                    .equals(Optional.of(Code.PASS_REQUIRED))) {
                // Unrestricted, so that it is still usable if the booking is moved or the studio cancels it.
                StudioRepositories.of(tx).passes()
                        .add(new Pass(UUID.randomUUID(), member.id(), 1, 1, null, null, List.of(), false));
            }
            return lifecycle().apply(locks, new BookingEvent.Created(booking, wish.confirm()));
        });
    }

    private Booking takeTime(Slot slot, Function<Transaction, Booking> work) {
        try {
            return transactions.call(work);
        } catch (TimeUnavailable unavailable) {
            throw unavailable.withAlternatives(transactions, slot, clock.instant());
        }
    }

    private static void checkOverride(Member actor, BookingWindow window) {
        if (window == BookingWindow.OVERRIDDEN) {
            Access.toRunDesk(actor);
        }
    }

    static Resource asOffered(Resource resource, Member actor, BookingWindow window) {
        return window == BookingWindow.OVERRIDDEN ? resource.atFrontDesk() : resource.openTo(actor);
    }

    private void checkTime(Resource resource, Slot slot, BookingWindow window) {
        if (resource.archived()) {
            throw new Refusal(Code.WRONG_STATE);
        }
        resource.rules().objectionTo(slot, clock.instant(), window).ifPresent(code -> {
            throw new TimeUnavailable(code, resource);
        });
    }

    private int unitFor(BookingLocks locks, Resource resource, Slot slot, UUID bookingId) {
        return lifecycle().findUnit(locks, resource.id(), slot, bookingId)
                .orElseThrow(() -> new TimeUnavailable(Code.SLOT_TAKEN, resource));
    }

    private BookingLifecycle lifecycle() {
        return approvals.lifecycle();
    }

    /** The id itself remembers the request, so there is no store of answers. */
    private static UUID idOf(Member actor, Wish wish) {
        return wish.requestKey() == null || wish.requestKey().isEmpty()
                ? UUID.randomUUID()
                : UUID.nameUUIDFromBytes((actor.id() + " " + wish.requestKey()).getBytes(StandardCharsets.UTF_8));
    }

    /** Finds an overlapping booking of the same member, on any resource, that this request did not make itself. */
    public Optional<Booking> atSameTime(Member actor, Wish wish) {
        return overlapping(actor, requireNonNullElse(wish.memberId(), actor.id()), wish.slot(), idOf(actor, wish));
    }

    /** Finds another booking of the same member that a moved booking would overlap. */
    public Optional<Booking> atSameTime(Member actor, Booking moving, Slot slot) {
        return overlapping(actor, moving.memberId(), slot, moving.id());
    }

    private Optional<Booking> overlapping(Member actor, UUID memberId, Slot slot, UUID id) {
        if (!actor.id().equals(memberId)) {
            Access.toRead(actor);
        }
        Filter sameTime = new Filter(null, null, memberId, slot.start(), slot.end());
        return transactions.call(tx -> tx.bookings().withMembers(sameTime).keySet().stream())
                .filter(booking -> booking.state().isLive() && !booking.id().equals(id))
                .findFirst();
    }

    /** @param reason null: nobody gives one */
    public Booking cancel(Member actor, UUID id, String reason) {
        return cancel(actor, id, reason, null);
    }

    /** @param seen the revision that the booking must still have, or null for any */
    public Booking cancel(Member actor, UUID id, String reason, Integer seen) {
        return cancel(actor, id, reason, seen, false, false);
    }

    /** Cancels because the member asked for it, for example by phone, so the cancellation deadline applies. */
    public Booking cancelForMember(Member actor, UUID id, String reason, Integer seen) {
        return cancel(actor, id, reason, seen, true, false);
    }

    /** Cancels because the member asked for it, and excuses the cancellation if it is late. */
    public Booking cancelForMemberExcused(Member actor, UUID id, String reason) {
        Access.toRunDesk(actor);
        return cancel(actor, id, reason, null, true, true);
    }

    private Booking cancel(Member actor, UUID id, String reason, Integer seen, boolean memberAsked, boolean excuse) {
        Access.toBook(actor, actor.id());
        String cleanReason = cleanReason(reason);
        return transactions.call(tx -> {
            Booking found = visible(tx, actor, id);
            BookingLocks locks = lifecycle().lockFor(tx, List.of(found));
            Booking booking = lock(locks, found, seen);
            if (booking.state().status() == Status.CANCELLED) {
                return booking;
            }
            refuseUnlessAhead(actor, booking);
            Cancellation cancellation =
                    Cancellation.by(tx, actor, booking, memberAsked, excuse, cleanReason, clock.instant());
            return lifecycle().changeStatus(
                    locks, cancellation.prepare(booking, locks.resource(booking.resourceId())), cancellation.state());
        });
    }

    /**
     * Cancels the bookings in a period that have not ended, and closes their resources for that period.
     *
     * @param resourceId null: of all resources
     * @return how many
     */
    public int cancelAll(Member operator, UUID resourceId, Slot span, String reason) {
        Access.toRunDesk(operator);
        String cleanReason = Optional.ofNullable(cleanReason(reason))
                .orElseThrow(() -> new Refusal(Map.of("reason", "fault.missing")));
        return transactions.call(tx -> {
            Filter filter = new Filter(null, resourceId, null, span.start(), span.end());
            Set<UUID> resourceIds = resourceId != null ? Set.of(resourceId)
                    : tx.bookings().withMembers(filter).keySet().stream()
                            .filter(booking -> booking.isAhead(clock.instant()))
                            .map(Booking::resourceId)
                            .collect(Collectors.toSet());
            return lifecycle()
                    .cancelAndClose(tx, resourceIds, span, booking ->
                            BookingState.cancelled(Actor.OPERATOR, cleanReason, clock.instant()));
        });
    }

    public Booking reschedule(Member actor, UUID id, Slot slot) {
        return reschedule(actor, id, slot, BookingWindow.ENFORCED, null);
    }

    /**
     * Moves a booking. Operators can also change the end of one that is running.
     *
     * @param seen the revision that the booking must still have, or null for any
     */
    public Booking reschedule(Member actor, UUID id, Slot slot, BookingWindow window, Integer seen) {
        Access.toBook(actor, actor.id());
        checkOverride(actor, window);
        return takeTime(slot, tx -> {
            Booking found = visible(tx, actor, id);
            BookingLocks locks = lifecycle().lockToChange(tx, found.resourceId(), List.of(found.memberId()));
            Resource resource = asOffered(locks.resource(found.resourceId()), actor, window);
            Booking booking = lock(locks, found, seen);
            refuseUnlessAhead(actor, booking);
            if (booking.slot().equals(slot)) {
                return booking;
            }
            if (booking.details().offered()) {
                throw Refusal.because(Code.WRONG_STATE, "fault.offer.move");
            }
            if (!actor.role().runsDesk()) {
                ChangePolicy.refuseIfAttended(booking);
            }
            if (booking.isRunning(clock.instant()) && slot.start().equals(booking.slot().start())) {
                resource.rules().objectionToNewEnd(booking.slot(), slot.end(), clock.instant()).ifPresent(code -> {
                    throw new Refusal(code);
                });
            } else {
                checkTime(resource, slot, window);
            }
            Member member = locks.member(booking.memberId());
            int unit = unitFor(locks, resource, slot, id);
            Booking moved = booking.movedTo(unit, slot, approvals.stateOfMoved(booking, resource, slot, member, actor));
            return lifecycle().apply(locks, new BookingEvent.Moved(booking, recordMover(locks, actor, booking, moved)));
        });
    }

    private Booking recordMover(BookingLocks locks, Member actor, Booking before, Booking moved) {
        TermsRepository terms = TermsRepository.of(locks.tx());
        if (!actor.id().equals(before.memberId())) {
            terms.mark(before.id(), BookingTerms.Mark.MOVED_BY_STUDIO);
            return moved;
        }
        ChangePolicy policy = new BookingFacts(locks.tx()).policy(before, locks.resource(before.resourceId()));
        boolean late = !actor.role().runsDesk() && policy.isLate(clock.instant());
        terms.unmark(before.id(), BookingTerms.Mark.MOVED_BY_STUDIO);
        return moved.withDetails(late ? moved.details().asMovedLate() : moved.details().withoutLateMove());
    }

    /** Members see their own bookings only. */
    public Page<Booking> list(Member reader, Filter filter, Page.Request request) {
        UUID memberId = reader.role() == Role.MEMBER ? reader.id() : filter.memberId();
        Filter visible = new Filter(filter.status(), filter.resourceId(), memberId, filter.from(), filter.to());
        return transactions.call(tx -> tx.bookings().list(visible, request));
    }

    public record Visit(Booking booking, Resource resource, Member member) {}

    public Visit visit(Member reader, UUID id) {
        return transactions.call(tx -> {
            Booking booking = visible(tx, reader, id);
            return new Visit(booking, tx.resources().get(booking.resourceId()), tx.members().get(booking.memberId()));
        });
    }

    public List<Visit> visits(Member member) {
        return visits(member, new Filter(null, null, member.id(), null, null));
    }

    /** Returns the member's live bookings that have not ended, without reading their history. */
    public List<Visit> upcoming(Member member) {
        return transactions.call(tx -> toVisits(tx, tx.bookings().findAhead(member.id(), clock.instant()), member));
    }

    /** The latest of a member's ended, cancelled and failed bookings, and how many there are in all. */
    public record PastVisits(List<Visit> latest, int total) {}

    public PastVisits past(Member member, int limit) {
        Instant now = clock.instant();
        return transactions.call(tx -> new PastVisits(
                toVisits(tx, tx.bookings().findPast(member.id(), now, limit), member),
                tx.bookings().countPast(member.id(), now)));
    }

    private static List<Visit> toVisits(Transaction tx, List<Booking> bookings, Member member) {
        Map<UUID, Resource> resources = new HashMap<>();
        return bookings.stream()
                .map(booking -> new Visit(
                        booking, resources.computeIfAbsent(booking.resourceId(), tx.resources()::get), member))
                .toList();
    }

    /** Members see their own only. */
    public List<Visit> visits(Member reader, Filter filter) {
        if (!reader.id().equals(filter.memberId())) {
            Access.toRead(reader);
        }
        return transactions.call(tx -> {
            Map<UUID, Resource> resources = new HashMap<>();
            return tx.bookings().withMembers(filter).entrySet().stream()
                    .map(booked -> new Visit(
                            booked.getKey(),
                            resources.computeIfAbsent(booked.getKey().resourceId(), tx.resources()::get),
                            booked.getValue()))
                    .toList();
        });
    }

    public List<TrackedMail> mails(Member reader, UUID id) {
        return transactions.call(tx -> tx.outbox().about(List.of(visible(tx, reader, id).id())).stream()
                .filter(mail -> reader.role() != Role.MEMBER || !BookingMails.isForStaff(mail.kind()))
                .toList());
    }

    /** Finds a booking that the reader may see, or refuses with "not found". */
    public static Booking visible(Transaction tx, Member reader, UUID id) {
        return tx.bookings().find(id).filter(found -> isOpenTo(reader, found)).orElseThrow(Refusal::notFound);
    }

    private static Booking lock(BookingLocks locks, Booking found, Integer seen) {
        Booking booking = locks.lock(found);
        if (seen != null && seen != booking.revision()) {
            throw new Refusal(Code.PRECONDITION_FAILED);
        }
        return booking;
    }

    /** Others learn nothing, not even that the booking exists. */
    private static boolean isOpenTo(Member member, Booking booking) {
        return member.role() != Role.MEMBER || booking.memberId().equals(member.id());
    }

    private void refuseUnlessAhead(Member actor, Booking booking) {
        boolean begun = !booking.slot().start().isAfter(clock.instant());
        if (!booking.isAhead(clock.instant()) || begun && !actor.role().runsDesk()) {
            throw new Refusal(Code.WRONG_STATE);
        }
    }

    /** @param reason null: nobody gives one */
    public static String cleanReason(String reason) {
        return reason == null || reason.isBlank() ? null : clean(reason, LONGEST_REASON, "reason");
    }

    private static String clean(String typed, int maxLength, String field) {
        return Typed.lines(typed, maxLength).orElseThrow(() -> new Refusal(Map.of(field, "fault." + field)));
    }
}
