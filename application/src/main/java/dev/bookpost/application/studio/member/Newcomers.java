package dev.bookpost.application.studio.member;

import dev.bookpost.application.studio.emails.ConfirmationLinks;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository.WaitlistRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Carries what someone asked for when they signed up over to the moment when they confirm their address. */
@NullMarked
public record Newcomers(Transactions transactions, Waitlists waitlists, Clock clock) {
    private static final Duration WELCOME_DELAY = Duration.ofMinutes(1);

    /**
     * Returns when the welcome email of someone who signs up while booking is due. {@link #sendWelcomeUnlessHeld} replaces it right
     * away, so it is sent only if the process stops between the sign-up and the booking.
     */
    public Instant postponedWelcome() {
        return clock.instant().plus(WELCOME_DELAY);
    }

    /** Sends the welcome email now, unless the email about a held booking already has a confirmation link. */
    public void sendWelcomeUnlessHeld(Member newcomer) {
        transactions.run(tx -> tx.members()
                .lock(newcomer.id())
                .filter(member -> !member.emailConfirmed())
                .ifPresent(member -> {
                    tx.outbox().withdraw(MemberMails.WELCOME, member.id());
                    if (upcoming(tx, member).stream().noneMatch(Newcomers::isHeld)) {
                        new ConfirmationLinks(tx, clock.instant()).send(member, false);
                    }
                }));
    }

    /** Returns the booking that is waiting for this member's confirmation, or else the one that expired without it. */
    public Optional<Booking> bookingAwaitingConfirmation(Member member) {
        if (member.emailConfirmed()) {
            return Optional.empty();
        }
        return transactions.call(tx -> {
            List<Booking> upcoming = upcoming(tx, member);
            return upcoming.isEmpty()
                    ? tx.bookings().findPast(member.id(), clock.instant(), 1).stream()
                            .filter(booking -> booking.state().failure() == BookingState.Failure.HOLD_EXPIRED)
                            .findFirst()
                    : upcoming.stream().filter(Newcomers::isHeld).findFirst();
        });
    }

    /** Returns where the latest confirmation link went: the account's address, or its correction. */
    public EmailAddress addressToConfirm(Member member) {
        return transactions.call(tx -> new ConfirmationLinks(tx, clock.instant()).addressOf(member));
    }

    private List<Booking> upcoming(Transaction tx, Member member) {
        return tx.bookings().findAhead(member.id(), clock.instant());
    }

    private static boolean isHeld(Booking booking) {
        return booking.state().holdUntil() != null;
    }

    /** Returns what {@link Waitlists#joinOnceConfirmed} has stored, while the member is unconfirmed and the time is to come. */
    public Optional<WaitlistRequest> waitlistRequest(Member member) {
        if (member.emailConfirmed()) {
            return Optional.empty();
        }
        return transactions
                .call(tx -> tx.waitlistRequests().find(member.id()))
                .filter(request -> request.slot().start().isAfter(clock.instant()));
    }

    /** Deletes the request of a member who has accepted or declined it. */
    public void dropWaitlistRequest(Member member) {
        transactions.run(tx -> tx.waitlistRequests().remove(member.id()));
    }

    /** Puts a member who is now confirmed on the waitlist. Returns false if joining is refused. */
    public boolean join(Member member, WaitlistRequest request) {
        try {
            waitlists.joinAsRequested(member, request);
            return true;
        } catch (Refusal refusal) {
            return false;
        }
    }
}
