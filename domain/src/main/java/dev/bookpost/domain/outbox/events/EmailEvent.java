package dev.bookpost.domain.outbox.events;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened to one email.
 *
 * @param reference the text that the application gave the email
 * @param explanation the server's reply, or the bounce's own words
 * @param isVerified false for a report about a message with combined recipients, which any of them could have forged
 */
@NullMarked
public record EmailEvent(
        Type type,
        UUID emailId,
        String kind,
        String recipient,
        @Nullable Reason reason,
        @Nullable String reference,
        @Nullable String explanation,
        boolean isVerified) {

    /** The names of the failures are stored. */
    public enum Type {
        SENT,
        DELIVERED,
        CAPTURED,
        DEAD,
        DISCARDED,
        EXPIRED,
        BOUNCED,
        COMPLAINED
    }

    /** Returns the event of an email that has just been given this state, if that ends it without being sent. */
    public static Optional<EmailEvent> ofFailure(Mail mail) {
        return switch (mail.progress().state()) {
            case DEAD -> Optional.of(of(Type.DEAD, mail));
            case DISCARDED -> Optional.of(of(Type.DISCARDED, mail));
            case EXPIRED -> Optional.of(of(Type.EXPIRED, mail));
            case PENDING, SENDING, PUBLISHED, SENT, WITHDRAWN -> Optional.empty();
        };
    }

    public static EmailEvent of(Type type, Mail mail) {
        Reason reason = mail.progress().reason();
        return new EmailEvent(
                type,
                mail.id(),
                mail.kind(),
                mail.recipient(),
                reason,
                mail.referenceText(),
                lastReply(mail.log()),
                true);
    }

    public static EmailEvent of(Type type, TrackedMail mail) {
        return of(type, mail, lastReply(mail.log()), true);
    }

    public static EmailEvent of(NewBounce bounce, TrackedMail mail) {
        Type type = bounce.type() == BounceType.COMPLAINT ? Type.COMPLAINED : Type.BOUNCED;
        return of(type, mail, bounce.details().explanation(), bounce.isVerified());
    }

    private static EmailEvent of(Type type, TrackedMail mail, @Nullable String explanation, boolean isVerified) {
        return new EmailEvent(
                type,
                mail.id(),
                mail.kind(),
                mail.recipient(),
                mail.reason(),
                mail.referenceText(),
                explanation,
                isVerified);
    }

    private static @Nullable String lastReply(List<Attempt> log) {
        return log.isEmpty() ? null : log.getLast().text();
    }

    /** Names it without personal data, for logs and alerts. */
    @Override
    public String toString() {
        return "the " + type + " event of email " + emailId;
    }
}
