package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Composes emails for a provider's API, with the headers that they would get over SMTP. The result is the same for every
 * attempt, also after a requeue, so it has no Date unless the application set one. Implementations must be thread-safe.
 */
@NullMarked
public interface ComposedEmails {

    /** Returns the email as a MIME message. */
    Mime mime(Mail mail) throws UnsendableException;

    /** Returns the email for a provider that builds the message itself. */
    Parts parts(Mail mail) throws UnsendableException;

    /**
     * A complete message.
     *
     * @param from the From header in ASCII, with its display name
     * @param recipient the only address to send to, whatever the headers list
     * @param returnPath where bounces go, if not to the sender
     * @param sesTags its X-SES-MESSAGE-TAGS header, or else empty
     */
    record Mime(String from, String recipient, @Nullable String returnPath, String sesTags, byte[] bytes) {}

    /**
     * A message taken apart. Addresses and the subject are in Unicode; addresses include their display names.
     *
     * @param to the only address to send to
     * @param headers those that the other components do not cover, unfolded
     */
    record Parts(
            String from,
            String to,
            List<String> replyTo,
            String subject,
            @Nullable String text,
            @Nullable String html,
            List<MessageContent.Header> headers,
            List<Attachment> attachments) {}

    /** An attached file, or an inline image if it has a {@code contentId}, which has no angle brackets. */
    record Attachment(
            String name, String contentType, @Nullable String contentId, byte[] content) {}

    /** No attempt can send this email. The message says why, and quotes none of its contents. */
    final class UnsendableException extends Exception {
        private static final long serialVersionUID = 1;

        public UnsendableException(String message) {
            super(message);
        }
    }
}
