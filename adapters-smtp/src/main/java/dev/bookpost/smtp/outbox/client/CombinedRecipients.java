package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The recipients of one SMTP transaction, and what became of each. A refusal at RCPT decides nothing here, because it may be
 * due to the other recipients. That email is sent again, so the refusal has its usual meaning if it is repeated.
 */
@NullMarked
final class CombinedRecipients {

    /** Sends RCPT, and returns the reply. Its code is -1 if there was none. */
    interface Offer {
        Reply to(String address) throws MessagingException;
    }

    private final List<EmailAddress> addresses = new ArrayList<>();
    private final List<String> spellings = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private List<Optional<SendOutcome>> outcomes = List.of();
    private boolean wasInterrupted;
    private boolean hasReachedLimit;

    /** @throws IllegalArgumentException if an address is damaged */
    CombinedRecipients(List<Mail> siblings) throws IOException {
        for (Mail sibling : siblings) {
            EmailAddress address = new EmailAddress(sibling.recipient());
            addresses.add(address);
            spellings.add(Payloads.envelopeOf(sibling).spellingOf(address.value()));
        }
    }

    List<String> spellings() {
        return spellings;
    }

    /**
     * Returns whether the transaction can go on to DATA. It stops offering at the server's limit, because servers close
     * the connection after many refusals.
     *
     * @param isPipelined whether all recipients have already been sent, so that every reply must be read
     */
    boolean offerAll(Offer offer, boolean isPipelined) throws MessagingException {
        replies.clear();
        hasReachedLimit = false;
        wasInterrupted = true;
        for (int i = 0; i < spellings.size() && (isPipelined || !hasReachedLimit); i++) {
            replies.add(offer.to(spellings.get(i)));
            if (endsTransaction(replies.get(i).code())) {
                return false;
            }
            hasReachedLimit |= isBeyondLimit(i) && isBeyondLimit(i - 1); // one such reply may be a full mailbox
        }
        wasInterrupted = false;
        return hasAcceptedBefore(replies.size());
    }

    private static boolean endsTransaction(int code) {
        return code == CommandGroup.CLOSING || (code / 100 != 2 && !CommandGroup.isRefusal(code));
    }

    /** Whether the dialogue broke down while the recipients were being offered. */
    boolean wasInterrupted() {
        return wasInterrupted;
    }

    boolean hasReachedLimit() {
        return hasReachedLimit;
    }

    private boolean hasAcceptedBefore(int index) {
        return replies.subList(0, index).stream().anyMatch(reply -> reply.code() / 100 == 2);
    }

    /** Call it when a transaction has ended, with whether it got as far as DATA. */
    void settle(boolean reachedData, Function<EmailAddress, SendOutcome> outcomeFor) {
        outcomes = new ArrayList<>();
        for (int i = 0; reachedData && i < addresses.size(); i++) {
            boolean isAccepted = i < replies.size() && replies.get(i).code() / 100 == 2;
            outcomes.add(isAccepted ? Optional.of(outcomeFor.apply(addresses.get(i))) : Optional.empty());
        }
    }

    boolean hasReachedData() {
        return !outcomes.isEmpty();
    }

    /** Returns the message's outcome if the server took this recipient. Call it only if {@link #hasReachedData}. */
    Optional<SendOutcome> outcomeOf(int index) {
        return outcomes.get(index);
    }

    /**
     * Whether it was not offered, or its refusal may mean "too many recipients". RFC 5321 prescribes 452 or 552 for that,
     * but servers use other codes too. A wrong guess only means that the recipient is offered in another transaction.
     */
    boolean isBeyondLimit(int index) {
        if (index >= replies.size()) {
            return true;
        }
        Reply reply = replies.get(index);
        return reply.code() >= 400
                && hasAcceptedBefore(index)
                && (reply.code() == 452 || reply.code() == 552 || !SmtpReplies.concernsMailbox(reply));
    }
}
