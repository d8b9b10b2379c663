package dev.bookpost.application.studio.notice;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.changeemails.CurrentDetailsEmail;
import dev.bookpost.application.studio.changeemails.StoredCalls;
import dev.bookpost.application.studio.emails.StatusEmail;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.waitlist.Freed;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets the front desk email a member the current details of a booking, from its page or from the call list. */
@NullMarked
public record CurrentDetails(Transactions transactions, Approvals approvals, Clock clock) {

    /** Why no email can be written. */
    public enum Obstacle {
        /** Its time is over, its hold has just run out, or its member has been erased. */
        ENDED,
        NO_ADDRESS,
        SUPPRESSED;

        /** Returns the key of the text that explains it. */
        public String textKey() {
            return "booking.resend." + name();
        }

        Refusal refusal() {
            return Refusal.because(this == SUPPRESSED ? Refusal.Code.SUPPRESSED : Refusal.Code.WRONG_STATE, textKey());
        }
    }

    /** Returns why {@link #send} would refuse. The caller has checked that its user may see the booking. */
    public Optional<Obstacle> obstacle(Booking booking, Member member) {
        return transactions.call(tx -> obstacle(new BookingFacts(tx), booking, member));
    }

    private Optional<Obstacle> obstacle(BookingFacts facts, Booking booking, Member member) {
        Instant now = clock.instant();
        if (!booking.slot().end().isAfter(now)
                || booking.isOverdue(now)
                || member.email().domain().equals(Member.ERASED_DOMAIN)) {
            return Optional.of(Obstacle.ENDED);
        }
        if (!member.hasEmail()) {
            return Optional.of(Obstacle.NO_ADDRESS);
        }
        boolean isSuppressed = !suppressedAmong(facts.tx(), List.of(recipientOf(facts, booking, member)))
                .isEmpty();
        return isSuppressed ? Optional.of(Obstacle.SUPPRESSED) : Optional.empty();
    }

    private EmailAddress recipientOf(BookingFacts facts, Booking booking, Member member) {
        return StatusEmail.of(facts, booking, member, approvals.waitsForAddress(member), clock.instant())
                .recipient()
                .email();
    }

    /** Returns those of the addresses to which nothing can be sent. */
    public Set<String> suppressedAmong(List<EmailAddress> addresses) {
        return addresses.isEmpty() ? Set.of() : transactions.call(tx -> suppressedAmong(tx, addresses));
    }

    private static Set<String> suppressedAmong(Transaction tx, List<EmailAddress> addresses) {
        return tx
                .emails()
                .suppressions()
                .among(addresses.stream().map(EmailAddress::value).toList())
                .stream()
                .map(SuppressedAddress::address)
                .collect(Collectors.toSet());
    }

    /**
     * Queues the email. It returns false instead if the member has been sent one that the caller had not seen, as after a double click.
     *
     * @param seenUpTo the highest sequence number of the booking's emails that the caller saw. With null, only a queued email is unseen
     */
    public boolean send(Member actor, UUID bookingId, @Nullable Long seenUpTo) {
        Access.toRunDesk(actor);
        return sendIf(
                bookingId,
                (tx, recipient) -> CurrentDetailsEmail.updatesAmong(tx.outbox().about(List.of(bookingId)))
                        .filter(email -> seenUpTo == null ? email.finishedAt() == null : email.seq() > seenUpTo)
                        .noneMatch(email ->
                                email.recipient().equals(recipient.value()) && !CurrentDetailsEmail.hasFailed(email)));
    }

    /**
     * Writes one email for each booking about which the member is on the call list because an email failed. It refuses only if it can
     * write none. Repeating it sends nothing, because the calls then follow the new emails.
     */
    public void sendForCall(Member actor, UUID memberId) {
        Access.toRunDesk(actor);
        List<UUID> bookingIds = transactions.call(tx -> bookingsToEmail(tx, memberId));
        List<Refusal> refusals = new ArrayList<>();
        for (UUID id : bookingIds) {
            try {
                sendIf(id, (tx, recipient) -> bookingsToEmail(tx, memberId).contains(id));
            } catch (Refusal refusal) {
                refusals.add(refusal);
            }
        }
        if (!refusals.isEmpty() && refusals.size() == bookingIds.size()) {
            throw refusals.getLast();
        }
    }

    private List<UUID> bookingsToEmail(Transaction tx, UUID memberId) {
        return new StoredCalls(tx, clock.instant())
                .of(memberId)
                .map(CallRepository.Call::bookingsToEmail)
                .orElse(List.of());
    }

    /** Tests the condition under the booking's locks. */
    private boolean sendIf(UUID bookingId, BiPredicate<Transaction, EmailAddress> isNeeded) {
        Function<Transaction, Booking> find =
                tx -> tx.bookings().find(bookingId).orElseThrow(Refusal::notFound);
        return approvals
                .lifecycle()
                .changeInPlace(transactions, find, (tx, found) -> Freed.NOTHING, (locks, booking) -> {
                    Optional<Obstacle> obstacle = locks.isErased(booking.memberId())
                            ? Optional.of(Obstacle.ENDED)
                            : obstacle(locks.facts(), booking, locks.member(booking.memberId()));
                    if (obstacle.isPresent()) {
                        throw obstacle.get().refusal();
                    }
                    if (!isNeeded.test(
                            locks.tx(), recipientOf(locks.facts(), booking, locks.member(booking.memberId())))) {
                        return false;
                    }
                    new CurrentDetailsEmail(locks, approvals::waitsForAddress, clock.instant()).send(booking);
                    return true;
                });
    }
}
