package dev.bookpost.smtp.outbox.mime;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Optional;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** Knows the kinds of mails of one program, and turns their contents into what leaves. */
public interface Composer extends MailPreview {

    /** @throws IOException if the contents cannot be read, as for any exception: the mail will never leave */
    MimeMessage compose(Mail mail) throws IOException, MessagingException;

    @Override
    default Optional<String> show(Mail mail, Part part) {
        try {
            MimeMessage message = compose(mail);
            return Optional.ofNullable(switch (part) {
                case HTML -> asHtml(EmailConverter.mimeMessageToEmail(message));
                case TEXT -> EmailConverter.mimeMessageToEmail(message).getPlainText();
                case CALENDAR -> EmailConverter.mimeMessageToEmail(message).getCalendarText();
                case SOURCE -> EmailConverter.mimeMessageToEML(message);
            });
        } catch (IOException | MessagingException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** The console previews HTML, so an email without any is shown as preformatted text. */
    private static String asHtml(Email email) {
        if (email.getHTMLText() != null || email.getPlainText() == null) {
            return email.getHTMLText();
        }
        String escaped = email.getPlainText().replace("&", "&amp;").replace("<", "&lt;");
        return "<pre style=\"white-space:pre-wrap\">" + escaped + "</pre>";
    }
}
