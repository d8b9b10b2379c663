package dev.bookpost.application.studio.waitlist;

import dev.bookpost.application.studio.classmove.WaitlistMove;
import dev.bookpost.application.studio.classmove.WaitlistTimes;
import dev.bookpost.application.studio.emails.OfferEmail;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.lifecycle.Seats;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Gives a freed seat to the first eligible person on the waitlist, in the transaction that frees it. */
@NullMarked
public record WaitlistPromotion(Clock clock) implements BookingListener {
    private static final Duration OFFER_TIME = Duration.ofMinutes(30);

    @Override
    public List<UUID> membersToLock(Transaction tx, Set<UUID> resourceIds) {
        return tx.waitlists().ofResources(resourceIds).stream()
                .map(WaitlistEntry::memberId)
                .toList();
    }

    @Override
    public List<WaitlistEntry> entriesToLock(BookingLocks locks, List<UUID> memberIds, Freed freed) {
        Set<UUID> locked = locks.resourceIds();
        List<WaitlistEntry> entries = waitlist(locks).waitingFor(freed, locked);
        locks.lockedPeriod().ifPresent(period -> new PromotionReach(locks, period).check(entries, memberIds));
        return entries.stream()
                .filter(entry -> locked.contains(entry.resourceId()))
                .toList();
    }

    @Override
    public void on(BookingEvent event, BookingLocks locks) {
        if (event instanceof BookingEvent.StatusChanged changed
                && changed.before().details().offered()) {
            locks.tx().outbox().withdraw(Notice.WAITLIST_OFFER, event.booking().id());
        }
        if (event instanceof BookingEvent.Moved moved) {
            release(moved.before(), locks);
        } else if (!event.booking().state().isLive()) {
            release(event.booking(), locks);
        }
    }
    /** A member who gives up a seat must not get it back through an old entry of their own. */
    private void release(Booking booking, BookingLocks locks) {
        remove(
                locks,
                new Filter(
                        null,
                        booking.resourceId(),
                        booking.memberId(),
                        booking.slot().start(),
                        booking.slot().end()));
        onAvailabilityChanged(locks);
    }

    @Override
    public void beforeClosing(UUID resourceId, Slot period, BookingLocks locks) {
        waitlist(locks)
                .list(new Filter(null, resourceId, null, period.start(), period.end()))
                .forEach(entry -> end(entry, locks));
    }

    @Override
    public void beforeErasing(UUID memberId, BookingLocks locks) {
        remove(locks, new Filter(null, null, memberId, null, null));
    }

    @Override
    public void onAvailabilityChanged(BookingLocks locks) {
        List<Waiting> line = endOutdated(locks);
        Prospects prospects = new Prospects(locks.facts(), locks.lifecycle(), line);
        Set<UUID> passedOver = new HashSet<>();
        for (int i = 0; i < line.size(); i++) {
            Waiting next = line.get(i);
            if (!prospects.canTakeSeat(next)) {
                continue;
            }
            if (promote(next.entry(), prospects.occupancy(next), locks, passedOver)) {
                prospects = prospects.afterPromotion(line.subList(i + 1, line.size()));
            } else {
                passedOver.add(next.entry().id());
            }
        }
    }

    /** Returns the entries that remain. Each gets the current length of its session, so that it keeps its claim to a seat. */
    private List<Waiting> endOutdated(BookingLocks locks) {
        List<WaitlistEntry> entries = locks.coveredEntries();
        WaitlistTimes times = new WaitlistTimes(locks.tx(), entries, clock.instant());
        if (!locks.notes().isClosing() && new WaitlistMove(locks, times, clock.instant()).run(entries)) {
            return endOutdated(locks);
        }
        List<Waiting> remaining = new ArrayList<>();
        for (WaitlistEntry stored : entries) {
            Waiting waiting = new Waiting(stored, locks.resource(stored.resourceId())).current();
            if (!waiting.slot().start().isAfter(clock.instant()) || locks.isErased(stored.memberId())) {
                waitlist(locks).remove(stored.id());
            } else if (times.isCalledOff(waiting.resource(), waiting.slot())) {
                end(waiting.entry(), locks);
            } else {
                if (!waiting.slot().equals(stored.slot())) {
                    locks.tx().schedules().moveWaitlistEntry(stored.id(), waiting.slot());
                }
                remaining.add(waiting);
            }
        }
        return remaining;
    }

    /** Returns false if the seat belongs to someone further ahead whom these locks do not cover. */
    private boolean promote(WaitlistEntry entry, Occupancy occupancy, BookingLocks locks, Set<UUID> passedOver) {
        Seats seats = locks.seats();
        Member member = locks.member(entry.memberId());
        // Staff who are waiting follow the same rules as members.
        Seats.SeatRequest request = new Seats.SeatRequest(
                member.withRole(Role.MEMBER), member.id(), entry.resourceId(), entry.slot(), BookingWindow.ENFORCED);
        if (!WaitlistPriority.admit(locks, request, occupancy, passedOver)) {
            return false;
        }
        Resource resource = locks.resource(entry.resourceId());
        Instant now = clock.instant();
        if (now.isBefore(resource.freeCancelUntil(entry.slot()))) {
            seats.takeFromWaitlist(request, occupancy, entry.note());
            return true;
        }
        Instant until =
                Collections.min(List.of(now.plus(OFFER_TIME), entry.slot().start()));
        Booking offer =
                seats.take(request, occupancy, entry.note(), BookingState.pending(until, now), BookingDetails.OFFER);
        if (member.hasEmail()) {
            new OfferEmail(locks.facts()).send(offer, resource, member);
        }
        return true;
    }

    private void end(WaitlistEntry entry, BookingLocks locks) {
        waitlist(locks).remove(entry.id());
        if (!locks.isErased(entry.memberId())) {
            new Notice.Draft(
                            Notice.WAITLIST_ENDED,
                            entry.memberId(),
                            locks.resource(entry.resourceId()),
                            List.of(entry.slot()),
                            "/",
                            clock.instant())
                    .send(
                            locks.tx().outbox(),
                            locks.member(entry.memberId()),
                            locks.notes().closingReason());
            locks.tx()
                    .calls()
                    .follow(
                            locks.member(entry.memberId()),
                            entry.memberId(),
                            List.of(new Change(Topic.WAITLIST_ENDED, entry.resourceId(), null, entry.slot(), null)));
        }
    }

    private static void remove(BookingLocks locks, Filter filter) {
        waitlist(locks).list(filter).forEach(entry -> waitlist(locks).remove(entry.id()));
    }

    private static WaitlistRepository waitlist(BookingLocks locks) {
        return locks.tx().waitlists();
    }
}
