package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.smtp.outbox.mime.AddressGroups;
import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.angus.mail.smtp.SMTPMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of a message that an application built with Jakarta Mail.
 *
 * @param base64 the message without its Bcc header
 * @param original the application's object, which is given the Message-ID
 */
@NullMarked
record CompleteMessage(
        List<Mailbox> recipients,
        @Nullable String from,
        @Nullable String envelopeFrom,
        boolean hasOwnId,
        boolean isSensitive,
        String base64,
        MimeMessage original) {

    static CompleteMessage of(MimeMessage message) throws IOException, MessagingException {
        List<Mailbox> recipients = mailboxes("recipient", message.getAllRecipients());
        require(
                !recipients.isEmpty() && recipients.size() <= EmailLimits.MAX_RECIPIENTS,
                "A message must have 1 to 1,000 recipients");
        List<Mailbox> senders = mailboxes("from", message.getFrom());
        Collections.list(message.getAllHeaders()).forEach(header -> IgnoredHeaders.check(header.getName()));
        boolean hasOwnId = MessageIds.saveChanges(message);
        LimitedBuffer bytes = new LimitedBuffer();
        message.writeTo(bytes, new String[] {"Bcc", "Resent-Bcc", "Content-Length", SensitiveHeader.NAME});
        return new CompleteMessage(
                recipients,
                senders.isEmpty() ? null : senders.getFirst().address().value(),
                message instanceof SMTPMessage smtp ? smtp.getEnvelopeFrom() : null,
                hasOwnId,
                SensitiveHeader.isSet(message.getHeader(SensitiveHeader.NAME, ",")),
                Base64.getEncoder().encodeToString(bytes.toByteArray()),
                message);
    }

    /** Validates the addresses, and leaves out repeated ones. */
    private static List<Mailbox> mailboxes(String field, Address @Nullable [] addresses) throws MessagingException {
        Set<EmailAddress> seen = new HashSet<>();
        return AddressGroups.expand(field, addresses).stream()
                .map(address -> Mailbox.of(field, address))
                .filter(mailbox -> seen.add(mailbox.address()))
                .toList();
    }

    /** Stops at the limit, so that a huge attachment is never held in memory. */
    private static final class LimitedBuffer extends OutputStream {
        private static final int LIMIT = EmailLimits.SIZES.maxMessageBytes();

        /** Jakarta Mail writes byte by byte, and the JDK's buffer would take a lock for each. */
        private final ByteArrayBuilder written = new ByteArrayBuilder();

        @Override
        public void write(int value) {
            requireRoom(1);
            written.append(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            requireRoom(length);
            written.write(bytes, offset, length);
        }

        byte[] toByteArray() {
            return written.toByteArray();
        }

        private void requireRoom(int length) {
            if (length > LIMIT - written.size()) {
                throw new IllegalArgumentException(
                        "A message, with its attachments encoded, must be " + EmailLimits.SIZES.describe(LIMIT));
            }
        }
    }
}
