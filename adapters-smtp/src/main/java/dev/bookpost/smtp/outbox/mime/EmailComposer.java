package dev.bookpost.smtp.outbox.mime;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.converter.EmailConverter;

/** A composer that describes its messages to Simple Java Mail, whose {@code Mailer} then builds and sends them. */
@NullMarked
public interface EmailComposer extends Composer {

    /**
     * Describes the message. Without a fixed Message-ID, the gateway adds one that is the same for every attempt.
     *
     * @throws IOException if the payload cannot be read, which makes the email dead
     */
    EmailPopulatingBuilder describe(Mail mail) throws IOException;

    /** Returns the message if it was enqueued complete. It is then sent as it is, and {@link #describe} is not called. */
    default Optional<MimeMessage> prebuilt(Mail mail) throws IOException, MessagingException {
        return Optional.empty();
    }

    /** Returns a configured address, such as the default Reply-To, as it is written in a header. */
    default String spellingOf(EmailAddress configured) {
        return configured.value();
    }

    @Override
    default MimeMessage compose(Mail mail) throws IOException, MessagingException {
        Optional<MimeMessage> prebuilt = prebuilt(mail);
        if (prebuilt.isPresent()) {
            return prebuilt.get();
        }
        MimeMessage message = EmailConverter.emailToMimeMessage(describe(mail).buildEmail());
        message.saveChanges();
        MessageHeaders.correct(message, mail);
        return message;
    }
}
