package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.application.studio.emails.StatusEmail;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Emails members about their bookings, and the studio about requests that need approval.
 *
 * <p>A request is written in the language of its recipient's account. If the address has no account, it is in Korean
 * when the studio has only a Korean name, and otherwise in the first operator's language.
 *
 * @param operators where approval requests are sent, if anywhere
 * @param confirmedEmailOnly whether a booking waits until its member's address is confirmed
 */
@NullMarked
public record BookingNotifications(@Nullable EmailAddress operators, boolean confirmedEmailOnly, Clock clock)
        implements BookingListener {
    @Override
    public void on(BookingEvent event, BookingLocks locks) {
        switch (event) {
            case BookingEvent.Created created -> {
                if (created.notifyMember()) {
                    announce(locks, created, null);
                } else if (needsOwnDecision(created.booking())) {
                    requestApproval(locks, List.of(created.booking()));
                }
            }
            case BookingEvent.Moved moved -> moved(moved, locks);
            case BookingEvent.StatusChanged changed -> statusChanged(changed, locks);
            case BookingEvent.Erased erased ->
                locks.tx()
                        .outbox()
                        .withdraw(BookingMails.TO_APPROVE, erased.booking().id());
        }
        changeByStudio(event, locks)
                .ifPresent(change -> locks.tx()
                        .calls()
                        .follow(
                                locks.member(event.booking().memberId()),
                                event.booking().id(),
                                List.of(change)));
    }

    /** Returns what the member did not do themselves, unless a summary reports it. */
    private static Optional<Change> changeByStudio(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        return switch (event) {
            case BookingEvent.Created created
            when created.fromWaitlist() -> Optional.of(Change.of(Topic.PROMOTED, booking));
            case BookingEvent.StatusChanged changed
            when changed.notifyMember() ->
                isApproval(changed) ? Optional.of(Change.of(Topic.APPROVED, booking)) : Change.ofEnded(booking);
            case BookingEvent.Moved moved
            when !locks.notes().isMoveSummarized(booking.id())
                    && !moved.before().slot().start().equals(booking.slot().start())
                    && locks.policyAfter(event).terms().has(BookingTerms.Mark.MOVED_BY_STUDIO) ->
                Optional.of(Change.ofMove(moved.before().slot(), booking));
            default -> Optional.empty();
        };
    }

    /** Seats in a closed session may be held for bookings at an old time, which the closing does not cancel. */
    @Override
    public void beforeClosing(UUID resourceId, Slot period, BookingLocks locks) {
        Transaction tx = locks.tx();
        Resource resource = locks.resource(resourceId);
        new HeldSeatReader(tx, clock.instant())
                .of(resource).oldStartsHeldDuring(period).stream()
                        .flatMap(start -> tx
                                .bookings()
                                .withMembers(new Filter(null, resourceId, null, start, start.plusSeconds(1)))
                                .entrySet()
                                .stream()
                                .filter(row -> row.getKey().slot().start().equals(start)))
                        .filter(row -> row.getKey().isAhead(clock.instant())
                                && !row.getKey().slot().overlaps(period))
                        .forEach(row -> tx.calls()
                                .follow(row.getValue(), null, List.of(Change.of(Topic.CALLED_OFF, row.getKey()))));
    }

    private static boolean isApproval(BookingEvent.StatusChanged changed) {
        return changed.before().awaitsDecision()
                && !changed.before().details().offered()
                && changed.booking().state().status() == BookingState.Status.CONFIRMED;
    }

    private static boolean needsOwnDecision(Booking booking) {
        return booking.awaitsDecision()
                && !booking.details().offered()
                && booking.details().seriesId() == null;
    }

    @Override
    public void onSeriesRequested(List<Booking> dates, BookingLocks locks) {
        requestApproval(locks, dates);
    }

    private void moved(BookingEvent.Moved moved, BookingLocks locks) {
        if (!locks.notes().isMoveSummarized(moved.booking().id())) {
            withdrawApprovalRequest(locks.tx(), moved.before());
            // A pending request was never added to a calendar, so there is no old time to replace.
            announce(
                    locks,
                    moved,
                    moved.before().awaitsDecision() ? null : moved.before().slot());
        }
    }

    private void statusChanged(BookingEvent.StatusChanged changed, BookingLocks locks) {
        withdrawApprovalRequest(locks.tx(), changed.before());
        Booking booking = changed.booking();
        if (!changed.notifyMember()) {
            return;
        }
        if (changed.before().awaitsDecision() && booking.state().status() == BookingState.Status.CANCELLED) {
            Member member = locks.member(booking.memberId());
            if (member.hasEmail()) {
                send(
                        BookingMails.requestCancelled(booking, locks.resource(booking.resourceId()), member),
                        changed,
                        locks);
            }
        } else {
            announce(locks, changed, null);
        }
    }

    private static void send(NewMail email, BookingEvent event, BookingLocks locks) {
        new BookingEmails(locks.facts())
                .sendUpdate(email, locks.policyAfter(event), event instanceof BookingEvent.Moved);
    }

    private void announce(BookingLocks locks, BookingEvent event, @Nullable Slot movedFrom) {
        Booking booking = event.booking();
        Member member = locks.member(booking.memberId());
        StatusEmail email = StatusEmail.of(locks.facts(), booking, member, waitsForAddress(member), clock.instant());
        if (member.hasEmail()) {
            boolean fromWaitlist = event instanceof BookingEvent.Created created && created.fromWaitlist();
            send(email.write(locks.resource(booking.resourceId()), movedFrom, fromWaitlist), event, locks);
        }
        if (booking.awaitsDecision() && !email.needsAddress()) {
            requestApproval(locks, List.of(booking));
        }
    }

    private void requestApproval(BookingLocks locks, List<Booking> dates) {
        if (operators != null) {
            Booking booking = dates.getFirst();
            Transaction tx = locks.tx();
            Resource resource = locks.resource(booking.resourceId());
            Member member = locks.member(booking.memberId());
            Locale locale = tx.members()
                    .find(operators)
                    .map(account -> account.member().locale())
                    .orElseGet(() -> studioLanguage(tx, resource.studio()));
            new BookingEmails(locks.facts()).requestApproval(dates, resource, member, operators, locale);
        }
    }

    /** For a shared mailbox, which has no account and so no language of its own. */
    private static Locale studioLanguage(Transaction tx, Studio studio) {
        if (studio.name().byLanguage().keySet().equals(Set.of("ko"))) {
            return Locale.KOREAN;
        }
        return tx.members().operators().stream().findFirst().map(Member::locale).orElse(Locale.ENGLISH);
    }

    private static void withdrawApprovalRequest(Transaction tx, Booking before) {
        if (before.awaitsDecision()) {
            tx.outbox().withdraw(BookingMails.TO_APPROVE, before.id());
        }
    }

    /** Whether this member's requests reach the studio only after they confirm their address. */
    public boolean waitsForAddress(Member member) {
        return confirmedEmailOnly && member.hasEmail() && !member.emailConfirmed();
    }
}
