package dev.bookpost.spring;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.outbox.OutgoingEmail;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.angus.mail.smtp.SMTPMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.mail.MailParseException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.StringUtils;

/** Does the work of a wrapped sender's {@code send} methods. Spring converts each message as usual, and this enqueues it. */
@NullMarked
final class OutboxMailSender extends JavaMailSenderImpl {

    private final JavaMailSenderImpl original;
    private final List<Object> settingsAtStart;
    private final Supplier<TransactionalOutbox> outbox;

    OutboxMailSender(JavaMailSenderImpl original, Supplier<TransactionalOutbox> outbox) {
        this.original = original;
        this.outbox = outbox;
        if (original.getHost() != null) {
            // Otherwise Jakarta Mail looks up this machine's name, for a Message-ID that is replaced anyway.
            original.getSession().getProperties().putIfAbsent("mail.host", original.getHost());
        }
        settingsAtStart = new SenderSettings(original).fingerprint();
    }

    boolean hasChanged() {
        return !new SenderSettings(original).fingerprint().equals(settingsAtStart);
    }

    @Override
    public MimeMessage createMimeMessage() {
        return original.createMimeMessage();
    }

    @Override
    protected void doSend(MimeMessage[] messages, Object @Nullable [] originalMessages) {
        if (hasChanged()) {
            throw new MailSendException(
                    "The mail sender's server or login has changed since the application started, but"
                            + " the outbox would still use the old one. Restart the application with the new settings.");
        }
        try {
            List<OutgoingEmail> emails = new ArrayList<>();
            for (MimeMessage message : messages) {
                emails.addAll(copiesOf(message));
            }
            emails.forEach(OutgoingEmail::retryRefusedAddress); // as without the outbox
            outbox.get().enqueueInCurrentOrNewTransaction(emails);
        } catch (IOException | MessagingException | IllegalArgumentException e) {
            throw new MailParseException("Could not enqueue the message: " + e.getMessage(), e);
        } catch (DataAccessException e) {
            throw new MailSendException("Could not store the message in the outbox", e);
        }
    }

    /** The outbox adds a canonical envelope sender when it sends. Any other spelling has to be stored with the email. */
    private List<OutgoingEmail> copiesOf(MimeMessage message) throws IOException, MessagingException {
        List<OutgoingEmail> copies = OutgoingEmail.copiesOf(message);
        if (!(message instanceof SMTPMessage smtp && StringUtils.hasLength(smtp.getEnvelopeFrom()))) {
            new SenderSettings(original)
                    .envelopeFrom()
                    .filter(given -> EmailAddress.parseAnyHost(given)
                            .filter(address -> address.value().equals(given))
                            .isEmpty())
                    .ifPresent(given -> copies.forEach(copy -> copy.envelopeFrom(given)));
        }
        return copies;
    }
}
