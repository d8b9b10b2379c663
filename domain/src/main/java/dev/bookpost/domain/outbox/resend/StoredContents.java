package dev.bookpost.domain.outbox.resend;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.TrackedMail;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a copy needs of a dead or kept email, apart from its history.
 *
 * @param payload as a claim would return it, and so possibly encrypted
 */
@NullMarked
public record StoredContents(
        String payload, int version, boolean bulk, @Nullable Instant expiresAt) {

    /** Returns the email with these contents, in the form that composers read. */
    public Mail asMail(TrackedMail email) {
        MailProgress progress = new MailProgress(
                email.state(), email.reason(), null, Duration.ZERO, email.attempts(), null, email.uncertain());
        return new Mail(
                email.id(),
                email.kind(),
                email.reference(),
                email.recipient(),
                email.locale(),
                payload,
                email.dueAt(),
                expiresAt,
                false,
                email.dueAt(),
                progress,
                email.log());
    }
}
