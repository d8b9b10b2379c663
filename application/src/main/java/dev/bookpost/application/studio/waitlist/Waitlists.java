package dev.bookpost.application.studio.waitlist;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.application.studio.bookingfacts.OwnOverlaps;
import dev.bookpost.application.studio.classmove.WaitlistTimes;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.Eligibility;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository.WaitlistRequest;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Joining and leaving waitlists, and accepting an offered seat.
 *
 * <p>An unconfirmed member's request to join a waitlist holds no place in line. Otherwise made-up addresses could fill
 * the waitlist.
 */
@NullMarked
public record Waitlists(Transactions transactions, Approvals approvals, Clock clock) {
    private static final int MAX_PER_MEMBER = 50;
    private static final int MAX_PER_TIME = 100;
    private static final int MAX_NOTE = 2_000;
    /** An entry with its resource and member. */
    public record WaitingMember(WaitlistEntry entry, Resource resource, Member member) {}
    /** Joins the waitlist of a time that the member could book if it were not full. Joining again changes nothing. */
    public WaitlistEntry join(Member actor, UUID memberId, UUID resourceId, Slot slot, String typedNote) {
        return join(actor, memberId, resourceId, slot, typedNote, false);
    }

    /** Joins with a request from {@link #joinOnceConfirmed}. It may have followed a workshop to a day that is not open for booking yet. */
    public WaitlistEntry joinAsRequested(Member member, WaitlistRequest request) {
        return join(member, member.id(), request.resourceId(), request.slot(), request.note(), true);
    }

    private WaitlistEntry join(
            Member actor, UUID memberId, UUID resourceId, Slot slot, String typedNote, boolean wasRequested) {
        Access.toBook(actor, memberId);
        if (!actor.role().runsDesk() && approvals.waitsForAddress(actor)) {
            throw new Refusal(Code.EMAIL_UNCONFIRMED);
        }
        String note = cleanNote(typedNote);
        return approvals.lifecycle().requestTime(transactions, resourceId, slot, memberId, locks -> {
            Transaction tx = locks.tx();
            boolean isEarly = wasRequested
                    && locks.resource(resourceId).rules().opensAt(slot).isAfter(clock.instant());
            refuseUnlessFull(
                    locks, memberId, resourceId, slot, isEarly ? BookingWindow.OVERRIDDEN : BookingWindow.ENFORCED);
            Access.refuseIfRevoked(tx, actor);
            WaitlistRepository waitlist = tx.waitlists();
            WaitlistEntry entry = waitlist.add(resourceId, memberId, slot, note);
            if (entry.position() > MAX_PER_TIME
                    || waitlist.list(new Filter(null, null, memberId, null, null))
                                    .size()
                            > MAX_PER_MEMBER) {
                throw Refusal.because(
                        Code.TOO_MANY_BOOKINGS, "fault.waitlist.limit|" + MAX_PER_TIME + "|" + MAX_PER_MEMBER);
            }
            return entry;
        });
    }
    /**
     * Remembers that a member wants to join once their address is confirmed, and refuses a time that cannot be waited for. The
     * request holds no place in line, so made-up addresses cannot fill a waitlist.
     */
    public void joinOnceConfirmed(Member member, UUID resourceId, Slot slot, String typedNote) {
        Access.toBook(member, member.id());
        WaitlistRequest request = new WaitlistRequest(resourceId, slot, cleanNote(typedNote));
        approvals.lifecycle().requestTime(transactions, resourceId, slot, member.id(), locks -> {
            Transaction tx = locks.tx();
            refuseUnlessFull(locks, member.id(), resourceId, slot, BookingWindow.ENFORCED);
            Access.refuseIfRevoked(tx, member);
            tx.waitlistRequests().save(member.id(), request);
            return request;
        });
    }

    private static String cleanNote(String typed) {
        return Typed.lines(typed, MAX_NOTE).orElseThrow(() -> new Refusal(Map.of("note", "fault.note")));
    }

    /** Refuses unless a free seat is all that the member lacks. */
    private void refuseUnlessFull(BookingLocks locks, UUID memberId, UUID resourceId, Slot slot, BookingWindow window) {
        Member member = locks.member(memberId).withRole(Role.MEMBER);
        Occupancy occupancy = locks.seats().occupancy(resourceId, slot);
        Code objection = WaitlistPriority.objectionTo(
                        locks, new Seats.SeatRequest(member, memberId, resourceId, slot, window), occupancy)
                .orElseThrow(() -> Refusal.because(Code.WRONG_STATE, "fault.waitlist.free"));
        if (objection == Code.ALREADY_BOOKED) {
            Instant now = clock.instant();
            new OwnOverlaps(locks.tx(), locks.tx().bookings().findAhead(memberId, now), now).refuse(member, slot, null);
        }
        // If only the teacher or room is taken, there is nothing to wait for.
        boolean blocked = occupancy.fits(slot) && occupancy.isBlocked(slot, clock.instant());
        if (objection != Code.SLOT_TAKEN) {
            throw new Refusal(objection);
        }
        if (blocked) {
            throw Refusal.because(Code.SLOT_TAKEN, "fault.teacher.busy");
        }
    }

    /** Removes an entry. It is not found if the member got the seat in the meantime. */
    public WaitlistEntry leave(Member actor, UUID id) {
        Access.toBook(actor, actor.id());
        return transactions.callAsWriter(tx -> {
            WaitlistRepository waitlist = tx.waitlists();
            Refusal gone = Refusal.because(Code.NOT_FOUND, "fault.waitlist.gone");
            WaitlistEntry entry = waitlist.find(id)
                    .filter(found -> actor.role().runsDesk() || found.memberId().equals(actor.id()))
                    .orElseThrow(() -> gone);
            tx.resources().lock(entry.resourceId());
            if (!actor.emailConfirmed()) {
                tx.members().lock(actor.id());
                Access.refuseIfRevoked(tx, actor);
            }
            if (!waitlist.remove(id)) {
                throw gone;
            }
            return entry;
        });
    }
    /** Accepts an offer. Accepting again changes nothing. Cancelling the booking declines it. */
    public BookingView accept(Member actor, UUID bookingId) {
        Access.toBook(actor, actor.id());
        Function<Transaction, Booking> find = tx -> Bookings.visible(tx, actor, bookingId);
        return approvals
                .lifecycle()
                .changeInPlace(transactions, find, (tx, found) -> Freed.NOTHING, (locks, booking) -> {
                    Access.refuseIfRevoked(locks.tx(), actor);
                    if (booking.state().isLive() && !booking.details().offered()) {
                        return locks.view(booking);
                    }
                    if (!booking.state().isLive() || booking.isOverdue(clock.instant())) {
                        throw new Refusal(Code.WRONG_STATE);
                    }
                    if (locks.resource(booking.resourceId()).rules().isClosed(booking.slot())) {
                        throw new Refusal(Code.OUTSIDE_HOURS);
                    }
                    BookingState accepted = locks.seats().initialState(actor, booking.resourceId(), booking.slot());
                    return locks.view(locks.seats().changeStatus(booking, accepted));
                });
    }
    /** Returns a member's own entry for a time, if she has one. */
    public Optional<WaitlistEntry> entryOf(Member member, UUID resourceId, Slot slot) {
        Filter own = new Filter(null, resourceId, member.id(), slot.start(), slot.end());
        return transactions.call(tx -> tx.waitlists().list(own)).stream()
                .filter(entry -> entry.slot().start().equals(slot.start()))
                .findFirst();
    }

    /** Lists entries by start time and position. Members can list only their own. */
    public List<WaitingMember> list(Member reader, Filter filter) {
        Access.toReadAbout(reader, filter.memberId());
        return transactions.call(tx -> {
            List<WaitlistEntry> entries = tx.waitlists().list(filter);
            if (entries.isEmpty()) {
                return List.of();
            }
            Function<UUID, Resource> resources =
                    tx.resources().lookupOf(entries.stream().map(WaitlistEntry::resourceId));
            Map<UUID, Member> members = reader.id().equals(filter.memberId())
                    ? Map.of(reader.id(), reader)
                    : tx.directory()
                            .byId(entries.stream().map(WaitlistEntry::memberId).collect(Collectors.toSet()));
            return entries.stream()
                    .filter(entry -> members.containsKey(entry.memberId())) // erased since the first query
                    .sorted(Comparator.comparing(entry -> entry.slot().start()))
                    .map(entry -> new WaitingMember(
                            entry, resources.apply(entry.resourceId()), requireNonNull(members.get(entry.memberId()))))
                    .toList();
        });
    }
    /** Returns why people from {@link #list} would be skipped if a seat became free now, by the entry's id. {@code SLOT_TAKEN} means the teacher or room. */
    public Map<UUID, Code> obstacles(List<WaitingMember> waiting) {
        if (waiting.isEmpty()) {
            return Map.of();
        }
        Set<UUID> memberIds = waiting.stream().map(row -> row.member().id()).collect(Collectors.toSet());
        return transactions.call(tx -> {
            Eligibility eligibility = approvals.lifecycle().eligibilityOf(tx, memberIds);
            Map<UUID, Code> obstacles = new HashMap<>();
            SharedSchedule shared = waiting.stream()
                            .anyMatch(row -> row.resource().requirements().isShared())
                    ? tx.bookings()
                            .sharedSchedule(WaitlistTimes.spanning(waiting.stream()
                                    .map(row -> row.resource()
                                            .rules()
                                            .withBreak(row.entry().slot()))
                                    .toList()))
                    : SharedSchedule.EMPTY;
            for (WaitingMember row : waiting) {
                eligibility
                        .objectionTo(
                                row.member().id(), row.resource(), row.entry().slot())
                        .or(() -> Optional.of(Code.SLOT_TAKEN)
                                .filter(taken -> shared.blocks(
                                        row.resource(), row.entry().slot(), clock.instant())))
                        .ifPresent(code -> obstacles.put(row.entry().id(), code));
            }
            return obstacles;
        });
    }

    /** Like {@link #list}, but returns one page, without resources and members. */
    public Page<WaitlistEntry> page(Member reader, Filter filter, Page.Request request) {
        Access.toReadAbout(reader, filter.memberId());
        return transactions.call(tx -> tx.waitlists().page(filter, request));
    }

    /**
     * Handles what no freed seat triggers: people who became eligible later, studio closures and times that have
     * started. Call it regularly. It locks nothing unless an entry can be promoted or has to end.
     */
    public void review() {
        BookingLifecycle lifecycle = approvals.lifecycle();
        List<Waiting> due = transactions.call(this::entriesToReview);
        Freed times = Freed.during(due.stream().map(Waiting::period).distinct().toList());
        // The resources with a teacher or room are locked together, and their entries keep one order.
        Set<UUID> reviewed = new HashSet<>();
        for (Waiting waiting : due) {
            if (!reviewed.contains(waiting.resource().id())) {
                reviewed.addAll(transactions.call(tx -> {
                    BookingLocks locks =
                            lifecycle.lockToChange(tx, waiting.resource().id(), List.of(), times);
                    lifecycle.availabilityChanged(locks);
                    return locks.resourceIds();
                }));
            }
        }
    }

    private List<Waiting> entriesToReview(Transaction tx) {
        Instant now = clock.instant();
        List<WaitlistEntry> entries = tx.waitlists().list(new Filter(null, null, null, null, null));
        Function<UUID, Resource> resources =
                tx.resources().lookupOf(entries.stream().map(WaitlistEntry::resourceId));
        List<Waiting> all = entries.stream()
                .map(entry -> new Waiting(entry, resources.apply(entry.resourceId())).current())
                .toList();
        WaitlistTimes times = new WaitlistTimes(tx, entries, now);
        Prospects prospects = new Prospects(new BookingFacts(tx), approvals.lifecycle(), all);
        return all.stream()
                .filter(waiting -> !waiting.slot().start().isAfter(now)
                        || times.isCalledOff(waiting.resource(), waiting.slot())
                        || prospects.canTakeSeat(waiting))
                .toList();
    }
}
