package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.TrackingCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Sends the copies of a message in one SMTP transaction. A copy that the transaction cannot decide is not started, and is
 * sent alone next time.
 *
 * <p>Every recipient sees the message's tracking code, so it is none of the copies' own. It is stored as their id at the
 * provider, by which a bounce finds them.
 */
@NullMarked
final class CombinedSends {

    private static final SendReceipt NOT_STARTED = new SendReceipt(new NotStarted());

    private final MessagePipeline messages;
    private final SmtpConnectionPool connections;
    private final RecentIds sentAlone = new RecentIds();

    CombinedSends(MessagePipeline messages, SmtpConnectionPool connections) {
        this.messages = messages;
        this.connections = connections;
    }

    boolean accepts(Mail mail) {
        return !sentAlone.contains(mail.id());
    }

    List<SendReceipt> send(List<SendRequest> requests) {
        List<Mail> copies = requests.stream().map(SendRequest::mail).toList();
        CombinedRecipients recipients;
        try {
            recipients = new CombinedRecipients(copies);
        } catch (IOException | IllegalArgumentException damaged) {
            return leaveAlone(copies);
        }
        TrackingCode code = new TrackingCode(copies.getFirst().id(), UUID.randomUUID());
        Optional<SendOutcome> outcome = messages.run(
                withSecret(copies.getFirst(), code.secret()),
                message -> {},
                message -> connections.send(message.toAll(recipients), requests.getFirst()));
        if (outcome.isEmpty() || outcome.get() instanceof NotStarted || isAtRecipient(outcome.get())) {
            return leaveAlone(copies);
        }
        if (!(outcome.get() instanceof Unreachable)
                && recipients.hasReachedData()) { // a second connection may have failed
            return receipts(copies, recipients, code);
        }
        // The server has seen no recipient, so this is one failure and not many.
        List<SendReceipt> receipts = new ArrayList<>(Collections.nCopies(copies.size(), NOT_STARTED));
        receipts.set(0, new SendReceipt(outcome.get()));
        return receipts;
    }

    private static boolean isAtRecipient(SendOutcome outcome) {
        return outcome instanceof Rejected rejected && rejected.atRecipient();
    }

    private List<SendReceipt> leaveAlone(List<Mail> copies) {
        copies.forEach(copy -> sentAlone.add(copy.id()));
        return Collections.nCopies(copies.size(), NOT_STARTED);
    }

    private List<SendReceipt> receipts(List<Mail> copies, CombinedRecipients recipients, TrackingCode code) {
        List<SendReceipt> receipts = new ArrayList<>();
        for (int i = 0; i < copies.size(); i++) {
            Optional<SendOutcome> outcome = recipients.outcomeOf(i);
            if (outcome.isEmpty() && !recipients.wasOneTooMany(i)) {
                sentAlone.add(copies.get(i).id());
            }
            receipts.add(outcome.map(known -> receipt(known, code)).orElse(NOT_STARTED));
        }
        return receipts;
    }

    private static SendReceipt receipt(SendOutcome outcome, TrackingCode code) {
        boolean mayBounce = outcome instanceof Delivered || (outcome instanceof Rejected lost && lost.uncertain());
        return new SendReceipt(outcome, mayBounce ? code.text() : null, Duration.ZERO);
    }

    private static Mail withSecret(Mail mail, UUID secret) {
        return new Mail(
                mail.id(),
                mail.kind(),
                mail.reference(),
                mail.recipient(),
                mail.locale(),
                mail.contents(),
                mail.dueAt(),
                mail.expiresAt(),
                mail.suppressed(),
                mail.readAt(),
                mail.progress(),
                mail.log(),
                secret,
                mail.publication());
    }
}
