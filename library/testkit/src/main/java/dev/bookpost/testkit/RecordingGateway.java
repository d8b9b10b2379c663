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
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Records emails instead of sending them, and can simulate rejections. Give it to an {@link InMemoryMailOutbox} or to
 * the builder's {@code gateway} method, or inject it in a test with {@link RecordEmails}. It is thread-safe.
 */
@NullMarked
public final class RecordingGateway implements MailGateway {

    /**
     * An email that the gateway accepted. Each To, Cc and Bcc recipient has one.
     *
     * @param id the email's id in the outbox
     * @param recipient the one address that it was sent to, in lower case
     * @param kind the email's kind, which is {@code email} by default
     * @param content the subject, bodies and attachments. For a complete message, use {@link #message} instead
     */
    public record SentEmail(UUID id, String recipient, String kind, MessageContent content) {

        /**
         * Returns the message, if it was enqueued complete, as everything sent through a {@code JavaMailSender} is.
         *
         * @throws IllegalStateException if it was not; use {@link #content} instead
         */
        public MimeMessage message() throws MessagingException {
            String mime = content.mime();
            if (mime == null) {
                throw new IllegalStateException("This email was not enqueued as a complete message. Use content()");
            }
            return new StoredMessage(Base64.getDecoder().decode(mime));
        }
    }

    private static final SendOutcome ACCEPTED = new Delivered(new Reply(250, "250 OK"), false);

    private final List<SentEmail> sent = new CopyOnWriteArrayList<>();
    private volatile SendOutcome outcome = ACCEPTED;

    /**
     * Returns a snapshot of the accepted emails, oldest first. If the outbox sends in the background, use
     * {@link #awaitSent}.
     */
    public List<SentEmail> sent() {
        return List.copyOf(sent);
    }

    /**
     * Waits up to ten seconds until at least this many emails have been accepted, and returns all of them.
     *
     * @throws AssertionError if there are fewer
     */
    public synchronized List<SentEmail> awaitSent(int emails) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (sent.size() < emails) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new AssertionError(
                        "Expected " + emails + " emails, but " + sent.size() + " were sent. An email is sent only"
                                + " after its transaction commits, and a @Transactional test rolls back");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return sent();
    }

    /** Forgets the accepted emails, for tests that share this gateway. It does not undo {@link #reject}. */
    public void clear() {
        sent.clear();
    }

    /**
     * Rejects further emails with this SMTP reply, until {@link #accept} is called. A 4xx is retried, and a 5xx makes
     * the email dead. Rejected emails are not recorded.
     */
    public void reject(int code, String text) {
        outcome = new Rejected(new Reply(code, code + " " + text), code >= 500 ? Reason.REFUSED : null, true, false);
    }

    /** Accepts further emails again. */
    public void accept() {
        outcome = ACCEPTED;
    }

    @Override
    public synchronized SendOutcome send(Mail mail) {
        SendOutcome current = outcome;
        if (current instanceof Delivered) {
            try {
                sent.add(new SentEmail(mail.id(), mail.recipient(), mail.kind(), MessageComposer.read(mail)));
                notifyAll();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return current;
    }
}
