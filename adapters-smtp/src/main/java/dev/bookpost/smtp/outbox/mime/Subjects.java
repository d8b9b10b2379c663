package dev.bookpost.smtp.outbox.mime;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads the subject of an application's email. One that is blank or unreadable counts as missing. */
@NullMarked
public final class Subjects {
    /** How much of a complete message's Base64 is decoded. The headers of 1,000 recipients fit. */
    private static final int HEAD_LENGTH = 512 * 1024;

    private Subjects() {}

    /** Returns the subject in a decrypted payload. */
    public static Optional<String> of(Mail mail) {
        try {
            return of(Payloads.read(mail.contents()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the subject field, or the header of a complete message. */
    public static Optional<String> of(MessageContent content) {
        String mime = content.mime();
        try {
            String subject = mime == null
                    ? content.subject()
                    : new StoredMessage(
                                    Base64.getDecoder().decode(mime.substring(0, Math.min(mime.length(), HEAD_LENGTH))))
                            .getSubject();
            return Optional.ofNullable(subject).filter(text -> !text.isBlank());
        } catch (MessagingException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
