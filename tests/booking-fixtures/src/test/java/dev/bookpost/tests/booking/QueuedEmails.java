package dev.bookpost.tests.booking;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.smtp.studio.BookpostComposer;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jooq.Record;
import org.simplejavamail.api.email.Email;
import org.simplejavamail.converter.EmailConverter;

/** Composes the emails that are waiting in the outbox, as their recipient will see them. */
public final class QueuedEmails {
    private static final BookpostComposer COMPOSER = new BookpostComposer(
            new EmailAddress("hello@studio.example"), "studio.example", "https://studio.example", () -> null, null);

    private QueuedEmails() {}

    public static List<Email> of(TestStudio studio, TestStudio.Person person, String kind) {
        return studio.db
                .fetch("select * from email_outbox where recipient = ? and kind = ? order by seq", person.email(), kind)
                .map(QueuedEmails::compose);
    }

    public static Email compose(Record row) {
        Mail mail = new Mail(
                row.get("id", UUID.class),
                row.get("kind", String.class),
                row.get("reference", UUID.class),
                row.get("recipient", String.class),
                Locale.forLanguageTag(row.get("locale", String.class)),
                row.get("payload", String.class),
                TestStudio.NOW,
                null,
                false,
                TestStudio.NOW,
                null,
                List.of());
        try {
            return EmailConverter.mimeMessageToEmail(COMPOSER.compose(mail));
        } catch (IOException | MessagingException e) {
            throw new AssertionError(e);
        }
    }
}
