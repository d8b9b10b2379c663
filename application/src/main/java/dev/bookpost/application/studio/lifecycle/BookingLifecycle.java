package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.emails.SeriesEmails;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.UnitAssignment;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The only class that writes bookings. A use case takes {@link BookingLocks} here, decides what to do, and passes the
 * result back to be written. Every write joins the caller's transaction and runs the listeners in it, in order.
 */
@NullMarked
public final class BookingLifecycle {
    private static final int MAX_EXPIRED_AT_ONCE = 100;

    /** Higher than any capacity. The exclusion constraint is checked row by row, so units are swapped in two steps. */
    private static final int TEMPORARY_UNIT_OFFSET = 1_000_000;

    private final List<BookingListener> listeners;
    private final Clock clock;
    private final BookingQueue queue = new BookingQueue();

    public BookingLifecycle(List<BookingListener> listeners, Clock clock) {
        this.listeners = List.copyOf(listeners);
        this.clock = clock;
    }

    /** Returns the queue in which new bookings wait before they open a transaction. */
    public BookingQueue queue() {
        return queue;
    }

    /**
     * Finds a booking and changes it in a transaction of its own, under hour locks if they are enough. Both steps can run twice.
     *
     * @param frees returns the times that the change can free
     * @param change is given the locked booking
     */
    public <R> R changeInPlace(
            Transactions transactions,
            Function<Transaction, Booking> find,
            BiFunction<Transaction, Booking, Freed> frees,
            BiFunction<BookingLocks, Booking, R> change) {
        return new NarrowChanges(transactions, this).change(find, frees, change);
    }

    /** Runs a member's request for a time in a transaction of its own, under hour locks if they are enough. It can run twice. */
    public <R> R requestTime(
            Transactions transactions, UUID resourceId, Slot slot, UUID memberId, Function<BookingLocks, R> work) {
        return new NarrowChanges(transactions, this).request(resourceId, slot, tx -> List.of(memberId), work);
    }

    /** Locks the resources and members of existing bookings, in order to change or end them. */
    public BookingLocks lockFor(Transaction tx, Collection<Booking> bookings) {
        return lockFor(tx, bookings, Freed.seatsOf(bookings));
    }

    /** Like {@link #lockFor(Transaction, Collection)}, for a change that frees other times than those of the bookings. */
    public BookingLocks lockFor(Transaction tx, Collection<Booking> bookings, Freed freed) {
        BookingLocks locks = new BookingLocks(tx, this);
        locks.lockResources(bookings.stream().map(Booking::resourceId));
        lockWithWaiting(locks, bookings.stream().map(Booking::memberId), freed);
        return locks;
    }

    /** Locks a resource and members in order to take a seat, and frees the seats whose hold has expired. */
    public BookingLocks lockToBook(Transaction tx, UUID resourceId, List<UUID> memberIds) {
        return lockToChange(tx, resourceId, memberIds, Freed.NOTHING);
    }

    /** Like {@link #lockToBook}, for a change that can also free a seat at any time. */
    public BookingLocks lockToChange(Transaction tx, UUID resourceId, List<UUID> memberIds) {
        return lockToChange(tx, resourceId, memberIds, Freed.ANY_TIME);
    }

    /** Like {@link #lockToBook}, for a change that can also free these times. */
    public BookingLocks lockToChange(Transaction tx, UUID resourceId, List<UUID> memberIds, Freed freed) {
        BookingLocks locks = new BookingLocks(tx, this);
        locks.lockResources(Stream.of(resourceId));
        List<Booking> overdue = tx.bookings().findOverdue(resourceId, clock.instant(), MAX_EXPIRED_AT_ONCE);
        Stream<UUID> members =
                Stream.concat(memberIds.stream(), overdue.stream().map(Booking::memberId));
        if (freed.equals(Freed.NOTHING) && overdue.isEmpty()) {
            locks.lockMembers(members);
        } else {
            lockWithWaiting(locks, members, freed.andSeatsOf(overdue));
        }
        expire(locks, overdue);
        return locks;
    }

    /** Locks the given members together with those who might get a seat that this transaction frees. */
    public void lockWithWaiting(BookingLocks locks, Stream<UUID> memberIds, Freed freed) {
        List<UUID> given = memberIds.toList();
        Stream<UUID> waiting = locks.resourceIds().isEmpty() ? Stream.empty() : waitingMembers(locks, given, freed);
        locks.lockMembers(Stream.concat(given.stream(), waiting));
    }

    private Stream<UUID> waitingMembers(BookingLocks locks, List<UUID> memberIds, Freed freed) {
        if (freed.anyTime()) {
            locks.coverAllEntries();
            return listeners.stream()
                    .flatMap(listener -> listener.membersToLock(locks.tx(), locks.resourceIds()).stream());
        }
        if (freed.equals(Freed.NOTHING)) {
            return Stream.empty();
        }
        List<WaitlistEntry> entries = listeners.stream()
                .flatMap(listener -> listener.entriesToLock(locks, memberIds, freed).stream())
                .toList();
        locks.cover(entries);
        return entries.stream().map(WaitlistEntry::memberId);
    }

    /** Locks a member and the resources of their upcoming bookings. Call it before any other lock on the member. */
    public BookingLocks lockMember(Transaction tx, UUID memberId) {
        return lockMember(tx, memberId, Freed::seatsOf);
    }

    private BookingLocks lockMember(Transaction tx, UUID memberId, Function<List<Booking>, Freed> frees) {
        BookingLocks locks = new BookingLocks(tx, this);
        // This runs twice, because the member may have booked another resource while we waited.
        // That rare lock is out of order. If it deadlocks, the transaction is retried.
        for (int round = 0; round < 2; round++) {
            List<Booking> upcoming = tx.bookings().findAhead(memberId, clock.instant());
            locks.lockResources(upcoming.stream().map(Booking::resourceId));
            lockWithWaiting(locks, Stream.of(memberId), frees.apply(upcoming));
        }
        return locks;
    }

    /** Like {@link #lockMember(Transaction, UUID)}, for a change that frees none of the member's seats. */
    public BookingLocks lockMemberKeepingSeats(Transaction tx, UUID memberId) {
        return lockMember(tx, memberId, upcoming -> Freed.NOTHING);
    }

    /** Returns a unit that is free for the slot, reassigning other bookings if needed, or nothing if it is full. */
    public OptionalInt findUnit(BookingLocks locks, Occupancy current, Slot slot, UUID bookingId) {
        BookingRepository bookings = locks.tx().bookings();
        Resource resource = current.resource();
        Slot needed = resource.rules().withBreak(slot);
        Occupancy occupancy = current.without(bookingId);
        if (occupancy.isBlocked(slot, now())) {
            return OptionalInt.empty();
        }
        OptionalInt free = occupancy.freeUnit(slot);
        if (free.isPresent() || !occupancy.fits(slot)) {
            return free;
        }

        Slot fromThenOn = Slot.of(needed.start(), ChronoUnit.CENTURIES.getDuration());
        UnitAssignment assignment = UnitAssignment.makeRoom(
                needed,
                bookings.occupancy(resource, fromThenOn).without(bookingId).taken());
        // A booking that is being moved must give up its old unit first.
        bookings.lock(bookingId).ifPresent(moving -> bookings.save(moving.onUnit(TEMPORARY_UNIT_OFFSET)));
        List<Booking> reassigned = assignment.reassigned().entrySet().stream()
                .map(entry -> bookings.lock(entry.getKey()).orElseThrow().onUnit(entry.getValue()))
                .toList();
        reassigned.forEach(booking -> bookings.save(booking.onUnit(TEMPORARY_UNIT_OFFSET + booking.unit())));
        reassigned.forEach(bookings::save);
        reassigned.forEach(booking -> locks.tx().events().add(StudioEvent.bookingUpdated(booking, now())));
        return OptionalInt.of(assignment.unit());
    }

    /** Writes a change and runs the listeners. */
    public Booking apply(BookingLocks locks, BookingEvent requested) {
        locks.requireLocksFor(requested.booking());
        BookingEvent event = prepare(locks, requested);
        Booking booking = event.booking();
        BookingRepository bookings = locks.tx().bookings();
        switch (event) {
            case BookingEvent.Created created -> {
                bookings.add(created.booking(), locks.resource(booking.resourceId()));
                locks.facts().noteCreated(booking.id());
                if (locks.notes().isHeldForCourse(booking.id())) {
                    locks.facts().mark(booking.id(), BookingTerms.Mark.HOLDS_COURSE);
                }
            }
            case BookingEvent.Moved moved -> bookings.move(moved.booking(), locks.resource(booking.resourceId()));
            case BookingEvent.StatusChanged changed -> bookings.save(changed.booking());
            case BookingEvent.Erased erased -> bookings.save(erased.booking());
        }
        locks.tx()
                .events()
                .add(
                        event instanceof BookingEvent.Created
                                ? StudioEvent.bookingCreated(booking, now())
                                : StudioEvent.bookingUpdated(booking, now()));
        AddressVouching.record(event, locks);
        listeners.forEach(listener -> listener.on(event, locks));
        return booking;
    }

    private BookingEvent prepare(BookingLocks locks, BookingEvent requested) {
        BookingEvent event = requested;
        for (BookingListener listener : listeners) {
            event = event.withDetails(listener.beforeWrite(event, locks));
        }
        return event;
    }
    /** Writes details that affect no seat and no email, such as attendance. */
    public Booking annotate(BookingLocks locks, Booking booking, BookingDetails details) {
        locks.requireLocksFor(booking);
        Booking changed = booking.withDetails(details);
        locks.tx().bookings().save(changed);
        locks.tx().events().add(StudioEvent.bookingUpdated(changed, now()));
        return changed;
    }
    /**
     * Gives a resource's upcoming bookings a new revision, so that calendars accept its new details. The event from saving the
     * resource covers them.
     */
    public void revise(BookingLocks locks, UUID resourceId) {
        locks.tx().bookings().revise(locks.resource(resourceId).id(), clock.instant());
    }

    /** Tells the listeners that seats may have become free. The locks must come from {@link #lockToChange}. */
    public void availabilityChanged(BookingLocks locks) {
        listeners.forEach(listener -> listener.onAvailabilityChanged(locks));
    }

    public Optional<Refusal.Code> objectionTo(Transaction tx, UUID memberId, Resource resource, Slot slot) {
        return listeners.stream()
                .flatMap(listener -> listener.objectionTo(tx, memberId, resource, slot).stream())
                .findFirst();
    }

    boolean admit(BookingLocks locks, Seats.SeatRequest request, Occupancy occupancy) {
        return listeners.stream().allMatch(listener -> listener.admits(locks, request, occupancy));
    }

    /** Reads what decides whether these members could take a free seat without the help of staff. It needs no lock. */
    public Eligibility eligibilityOf(Transaction tx, Set<UUID> memberIds) {
        Instant now = now();
        OwnOverlaps ahead = new OwnOverlaps(tx, tx.bookings().findEndingAfter(memberIds, now), now);
        List<Eligibility> rules = listeners.stream()
                .map(listener -> listener.eligibilityOf(tx, memberIds, now))
                .toList();
        return (memberId, resource, slot) -> SeatRule.objectionFromUpcoming(
                        ahead, memberId, Role.MEMBER, resource, slot, 0)
                .or(() -> rules.stream()
                        .flatMap(rule -> rule.objectionTo(memberId, resource, slot).stream())
                        .findFirst());
    }

    public Instant now() {
        return clock.instant();
    }

    public Booking changeStatus(BookingLocks locks, Booking booking, BookingState next) {
        Booking changed = booking.with(next);
        return apply(
                locks,
                locks.isErased(booking.memberId())
                        ? new BookingEvent.Erased(changed)
                        : new BookingEvent.StatusChanged(booking, changed, true));
    }

    /** Ends a request, and with it the other dates of its series. Overdue dates only go with one that is overdue. */
    public Booking decide(BookingLocks locks, Booking booking, BookingState outcome) {
        Instant now = outcome.fixedAt();
        Resource resource = locks.resource(booking.resourceId());
        List<Booking> dates = locks.facts().requestOf(booking, resource, now).stream()
                .filter(date -> date.isOverdue(now) == booking.isOverdue(now))
                .toList();
        if (dates.size() == 1 || locks.isErased(booking.memberId())) {
            return changeStatus(locks, booking, outcome);
        }
        List<Booking> decided = dates.stream()
                .map(date -> locks.seats().changeStatusQuietly(locks.lock(date), outcome))
                .toList();
        new SeriesEmails(locks.facts()).sendDecision(decided, resource, locks.member(booking.memberId()));
        return locks.lock(booking);
    }

    /** Tells the listeners that all dates of a series that needs approval have been written. */
    void seriesRequested(BookingLocks locks, List<Booking> dates) {
        listeners.forEach(listener -> listener.onSeriesRequested(dates, locks));
    }

    /** Tells the listeners that a resource's bookings in a period are about to be cancelled. */
    public void beforeClosing(BookingLocks locks, UUID resourceId, Slot period) {
        listeners.forEach(listener -> listener.beforeClosing(resourceId, period, locks));
    }

    public void expireHolds(Transaction tx) {
        List<Booking> overdue = tx.bookings().findOverdue(null, clock.instant(), MAX_EXPIRED_AT_ONCE);
        expire(lockFor(tx, overdue), overdue);
    }

    private void expire(BookingLocks locks, List<Booking> candidates) {
        Instant now = clock.instant();
        for (Booking candidate : candidates) {
            Booking booking = locks.lock(candidate);
            if (booking.isOverdue(now)) {
                if (booking.details().offered()) {
                    locks.facts().mark(booking.id(), BookingTerms.Mark.OFFER_EXPIRED);
                }
                decide(locks, booking, BookingState.failed(BookingState.Failure.HOLD_EXPIRED, null, now));
            }
        }
    }

    /** Cancels a member's upcoming bookings without emailing them, and removes the notes from all their bookings. */
    public void erase(BookingLocks locks, Member member) {
        listeners.forEach(listener -> listener.beforeErasing(member.id(), locks));
        Instant now = clock.instant();
        BookingState cancelled = BookingState.cancelled(BookingState.Actor.MEMBER, null, now);
        for (Booking booking : locks.tx().bookings().lockAhead(member, now)) {
            apply(locks, new BookingEvent.Erased(booking.with(cancelled)));
        }
        locks.tx().bookings().eraseNotes(member);
        locks.tx().events().addForBookingsOf(member.id(), now);
    }
}
