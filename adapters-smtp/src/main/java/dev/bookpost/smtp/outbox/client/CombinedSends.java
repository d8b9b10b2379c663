package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.mime.MessageHeaders;
import dev.bookpost.smtp.outbox.mime.MessagePipeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Sends the siblings of a message in one SMTP transaction. A sibling that the transaction cannot decide is not started, and is
 * sent alone next time.
 *
 * <p>Every recipient sees the message's tracking code, so it is none of the siblings' own. It is stored as their id at the
 * provider, by which a bounce finds them.
 *
 * <p>A sibling is also sent alone if it belongs to a group, has a different envelope sender from the others, is
 * {@code uncertain}, or has already had a counted attempt.
 *
 * <p>A lost final reply makes every accepted sibling uncertain. A crash does that to all claimed siblings, which can be several
 * hundred.
 */
@NullMarked
final class CombinedSends {

    private static final SendReceipt NOT_STARTED = new SendReceipt(new NotStarted());
    private static final Set<RejectionCause> OF_ACCOUNT = Set.of(
            RejectionCause.RATE_LIMIT,
            RejectionCause.CONNECTION_LIMIT,
            RejectionCause.QUOTA,
            RejectionCause.AUTHENTICATION);

    private final MessagePipeline messages;
    private final SmtpConnectionPool connections;
    private final RecentIds mustGoAlone = new RecentIds();

    /** Ensures progress. Separated siblings go to the end of the queue, and in a long one they are forgotten by their turn. */
    private volatile boolean awaitsSingleSend;

    CombinedSends(MessagePipeline messages, SmtpConnectionPool connections) {
        this.messages = messages;
        this.connections = connections;
    }

    /** Adds the shared code to the receipt of a sibling that was sent alone, for bounces that quote only the Message-ID. */
    static SendReceipt withSharedCode(SendReceipt receipt, Mail mail) {
        return MessageHeaders.sharedCodeOf(mail)
                .filter(code -> receipt.outcome() instanceof Delivered)
                .map(code -> new SendReceipt(receipt.outcome(), code.text(), Duration.ZERO))
                .orElse(receipt);
    }

    boolean accepts(Mail mail) {
        return !awaitsSingleSend && !mustGoAlone.contains(mail.id());
    }

    /** Call it when an email has been attempted by itself. */
    void onSingleSend() {
        awaitsSingleSend = false;
    }

    List<SendReceipt> send(List<SendRequest> requests) {
        List<Mail> siblings = requests.stream().map(SendRequest::mail).toList();
        CombinedRecipients recipients;
        try {
            recipients = new CombinedRecipients(siblings);
        } catch (IOException | IllegalArgumentException damaged) {
            return separate(siblings);
        }
        TrackingCode code = MessageHeaders.sharedCodeOf(siblings.getFirst())
                .orElseGet(() -> new TrackingCode(siblings.getFirst().id(), UUID.randomUUID()));
        Optional<SendOutcome> outcome = messages.run(
                withCode(siblings.getFirst(), code),
                message -> {},
                message -> connections.send(new AddressedMessage(message, recipients), requests.getFirst()));
        return switch (outcome.orElseGet(NotStarted::new)) {
            case Delivered delivered -> receipts(siblings, recipients, code);
            case Rejected lost when lost.uncertain() -> receipts(siblings, recipients, code);
            case Unreachable failure -> failFirst(siblings, failure);
            case Rejected refusal when !mayBeDueToRecipient(refusal, recipients) -> failFirst(siblings, refusal);
            default -> separate(siblings);
        };
    }

    /** A server can refuse the whole message because of one recipient's size limit or filter. */
    private static boolean mayBeDueToRecipient(Rejected refusal, CombinedRecipients recipients) {
        return refusal.atRecipient() || (recipients.hasReachedData() && !OF_ACCOUNT.contains(refusal.cause()));
    }

    /** It is one failure and not many, and the other siblings can still share a transaction. */
    private static List<SendReceipt> failFirst(List<Mail> siblings, SendOutcome failure) {
        List<SendReceipt> receipts = new ArrayList<>(Collections.nCopies(siblings.size(), NOT_STARTED));
        receipts.set(0, new SendReceipt(failure));
        return receipts;
    }

    private List<SendReceipt> separate(List<Mail> siblings) {
        siblings.forEach(sibling -> mustGoAlone.add(sibling.id()));
        awaitsSingleSend = true;
        return Collections.nCopies(siblings.size(), NOT_STARTED);
    }

    private List<SendReceipt> receipts(List<Mail> siblings, CombinedRecipients recipients, TrackingCode code) {
        List<SendReceipt> receipts = new ArrayList<>();
        for (int i = 0; i < siblings.size(); i++) {
            Optional<SendOutcome> outcome = recipients.outcomeOf(i);
            if (outcome.isEmpty() && !recipients.isBeyondLimit(i)) {
                mustGoAlone.add(siblings.get(i).id());
            }
            receipts.add(outcome.map(known -> new SendReceipt(known, code.text(), Duration.ZERO))
                    .orElse(NOT_STARTED));
        }
        return receipts;
    }

    private static Mail withCode(Mail mail, TrackingCode code) {
        return new Mail(
                code.emailId(),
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
                code.secret(),
                mail.publication(),
                mail.referenceText());
    }
}
