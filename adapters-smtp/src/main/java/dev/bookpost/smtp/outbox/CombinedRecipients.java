package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.smtp.outbox.internal.Payloads;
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

    /** Sends RCPT, and returns the reply's code or -1. */
    interface Offer {
        int to(String address) throws MessagingException;
    }

    private static final int CLOSING = 421;

    private final List<EmailAddress> addresses = new ArrayList<>();
    private final List<String> spellings = new ArrayList<>();
    private final List<Integer> codes = new ArrayList<>();
    private List<Optional<SendOutcome>> outcomes = List.of();

    /** @throws IllegalArgumentException if an address is damaged */
    CombinedRecipients(List<Mail> copies) throws IOException {
        for (Mail copy : copies) {
            EmailAddress address = new EmailAddress(copy.recipient());
            addresses.add(address);
            spellings.add(Payloads.envelopeOf(copy).spellingOf(address.value()));
        }
    }

    List<String> spellings() {
        return spellings;
    }

    /** Returns whether the transaction can go on to DATA. */
    boolean offerAll(Offer offer) throws MessagingException {
        codes.clear();
        for (String spelling : spellings) {
            int code = offer.to(spelling);
            codes.add(code);
            if (code == CLOSING || (code / 100 != 2 && !CommandGroup.isRefusal(code))) {
                return false;
            }
            if (hasReachedLimit()) {
                break;
            }
        }
        return hasAcceptedBefore(codes.size());
    }

    /** One such reply may only mean a full mailbox. Servers close the connection after many. */
    private boolean hasReachedLimit() {
        int last = codes.size() - 1;
        return last > 0 && isBeyondLimit(last) && isBeyondLimit(last - 1);
    }

    private boolean hasAcceptedBefore(int index) {
        return codes.subList(0, index).stream().anyMatch(code -> code / 100 == 2);
    }

    /** Call it when a transaction has ended, with whether it got as far as DATA. */
    void settle(boolean reachedData, Function<EmailAddress, SendOutcome> outcomeFor) {
        outcomes = new ArrayList<>();
        for (int i = 0; reachedData && i < addresses.size(); i++) {
            boolean isAccepted = i < codes.size() && codes.get(i) / 100 == 2;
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

    /** Whether the server said "too many recipients" for it (RFC 5321, section 4.5.3.1.10), or it was not offered. */
    boolean isBeyondLimit(int index) {
        return index >= codes.size()
                || ((codes.get(index) == 452 || codes.get(index) == 552) && hasAcceptedBefore(index));
    }
}
