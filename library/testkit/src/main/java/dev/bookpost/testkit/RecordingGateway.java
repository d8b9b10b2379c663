package dev.bookpost.testkit;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.smtp.outbox.MessageComposer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Records emails instead of sending them, and can simulate failures. */
@NullMarked
public final class RecordingGateway implements MailGateway {

    /** An email that the gateway accepted. */
    public record SentEmail(UUID id, String recipient, String kind, MessageContent content) {}

    private static final SendOutcome ACCEPTED = new Delivered(new Reply(250, "250 OK"), false);

    private final List<SentEmail> sent = new CopyOnWriteArrayList<>();
    private volatile SendOutcome outcome = ACCEPTED;

    /** Returns the accepted emails in order. */
    public List<SentEmail> sent() {
        return List.copyOf(sent);
    }

    /** Rejects further emails with this SMTP reply. A 4xx is retried, and a 5xx makes the email dead. */
    public void reject(int code, String text) {
        outcome = new Rejected(new Reply(code, code + " " + text), code >= 500 ? Reason.REFUSED : null, true, false);
    }

    /** Accepts further emails again. */
    public void accept() {
        outcome = ACCEPTED;
    }

    @Override
    public SendOutcome send(Mail mail) {
        SendOutcome current = outcome;
        if (current instanceof Delivered) {
            try {
                sent.add(new SentEmail(mail.id(), mail.recipient(), mail.kind(), MessageComposer.read(mail)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return current;
    }
}
