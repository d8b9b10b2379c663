package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** A reminder waits in the outbox from the moment in which its booking is confirmed. */
public record Reminders(Clock clock) implements BookingListener {

    @Override
    public void on(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        if (!(event instanceof BookingEvent.Created)) {
            locks.tx().outbox().withdraw(BookingMails.REMINDER, booking.id());
        }
        if (booking.state().status() == Status.CONFIRMED) {
            Resource resource = locks.resource(booking.resourceId());
            Member member = locks.member(booking.memberId());
            if (isWanted(booking, resource, member) && isDueLater(booking, resource)) {
                enqueue(locks.facts(), booking, resource, member);
            }
        }
        if (event instanceof BookingEvent.Moved) {
            locks.facts().unmark(booking.id(), Mark.REMINDER_DISCARDED);
            locks.tx().terms().recordMove(booking.id());
        }
    }

    /**
     * After something has changed that reminders tell.
     *
     * @param resourceId null: of all resources
     * @param memberId null: of all members
     */
    public void remindAgain(Transaction tx, UUID resourceId, UUID memberId) {
        remindAgain(tx, upcoming(resourceId, memberId));
    }

    /** Rewrites the reminders of the matching bookings in this transaction. */
    public void remindAgain(Transaction tx, Filter filter) {
        Set<Booking> bookings = tx.bookings().withMembers(filter).keySet();
        Map<UUID, Member> members = tx.members()
                .lockAll(bookings.stream().map(Booking::memberId).collect(Collectors.toSet())).stream()
                .collect(Collectors.toMap(Member::id, member -> member));
        bookings.stream()
                .filter(booking -> members.containsKey(booking.memberId()))
                .forEach(booking -> refresh(tx, booking.id(), members.get(booking.memberId())));
    }

    /** Leaves the rewriting to {@link #refreshQueued}, because an edit can affect thousands of reminders. */
    public void refreshLater(Transaction tx, Filter filter) {
        tx.bookings().reminderRefreshQueue().add(filter);
    }

    /** Rewrites out-of-date reminders, each in its own transaction. Call it regularly, from any number of processes. */
    public void refreshQueued(Transactions transactions, int limit) {
        List<UUID> ids = transactions.call(tx -> tx.bookings().reminderRefreshQueue().peek(limit));
        for (UUID id : ids) {
            transactions.run(tx -> {
                if (tx.bookings().reminderRefreshQueue().remove(id)) {
                    tx.bookings().find(id)
                            .flatMap(booking -> tx.members().lock(booking.memberId()))
                            .ifPresent(member -> refresh(tx, id, member));
                }
            });
        }
    }

    private void refresh(Transaction tx, UUID bookingId, Member lockedMember) {
        Booking booking = tx.bookings().lock(bookingId).orElseThrow();
        Resource resource = tx.resources().get(booking.resourceId());
        if (booking.state().status() != Status.CONFIRMED || !isWanted(booking, resource, lockedMember)) {
            tx.outbox().withdraw(BookingMails.REMINDER, bookingId);
            return;
        }
        boolean wasWaiting = tx.outbox().withdrawWaiting(BookingMails.REMINDER, bookingId) > 0;
        if (wasWaiting || isDueLater(booking, resource) && !ReminderHistory.read(tx, bookingId).needsNoOther()) {
            enqueue(new BookingFacts(tx), booking, resource, lockedMember);
        }
    }

    private static boolean isWanted(Booking booking, Resource resource, Member member) {
        return member.hasEmail() && member.reminders() && !resource.reminderLead().isZero()
                && !resource.isCalledOff(booking.slot());
    }

    private boolean isDueLater(Booking booking, Resource resource) {
        return booking.slot().start().minus(resource.reminderLead()).isAfter(clock.instant());
    }

    private void enqueue(BookingFacts facts, Booking booking, Resource resource, Member member) {
        Token unsubscribe = facts.tx().members().issueUnsubscribe(member, clock.instant());
        NewMail reminder = BookingMails.reminder(booking, resource, member, unsubscribe);
        new BookingEmails(facts).sendReminder(reminder, facts.policy(booking, resource));
    }

    public Filter upcoming(UUID resourceId, UUID memberId) {
        return new Filter(Status.CONFIRMED, resourceId, memberId, clock.instant(), null);
    }
}
