package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.Mail;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** A composer that describes its messages to Simple Java Mail, whose {@code Mailer} then builds and sends them. */
@NullMarked
public interface EmailComposer extends Composer {

    /**
     * Describes the message. Without a fixed Message-ID, the gateway adds one that is the same for every attempt.
     *
     * @throws IOException if the payload cannot be read, which makes the email dead
     */
    Email describe(Mail mail) throws IOException;

    @Override
    default MimeMessage compose(Mail mail) throws IOException, MessagingException {
        MimeMessage message = EmailConverter.emailToMimeMessage(describe(mail));
        message.saveChanges();
        MessageHeaders.addRelatedType(message);
        return message;
    }
}
