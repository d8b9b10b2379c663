package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.resend.LossStatus;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email, and what is known about it at its provider.
 *
 * @param delivery null if nothing is known, which is usual for an email that was sent over SMTP
 * @param loss whether it is undelivered, and what has been done about that
 * @param isSetAside whether it is dead because the database was restored
 */
@NullMarked
public record EmailStatus(TrackedMail mail, @Nullable Delivery delivery, LossStatus loss, boolean isSetAside) {

    public EmailStatus(TrackedMail mail, @Nullable Delivery delivery) {
        this(mail, delivery, LossStatus.NONE, false);
    }

    /** Whether it does not count as sent, although its recipient may have it. */
    public boolean mayHaveArrived() {
        return loss.mayHaveArrived(mail);
    }

    /** Whether a restore has set it aside, and its bounce shows that it was sent after the backup, in vain. */
    public boolean hasBouncedSinceBackup() {
        return isSetAside && mail.bounced();
    }

    /** Returns why it bounced, was not sent by its provider or was skipped, or null if none of that happened. */
    public @Nullable LossCause cause() {
        if (loss.loss() != null) {
            return loss.loss().cause();
        }
        if (mail.reason() == Reason.SUPPRESSED) {
            return LossCause.SUPPRESSED;
        }
        return mail.bounced() ? LossCause.of(mail.bounce(), loss.bounce(), failure() != null) : null;
    }

    /** Returns when the email arrived, unless it also bounced. */
    public @Nullable Instant deliveredAt() {
        return delivery == null || mail.bounced() ? null : delivery.deliveredAt();
    }

    /** Whether the email was stored instead of being sent. */
    public boolean wasCaptured() {
        return delivery != null && delivery.provider().equals(Provider.CAPTURE.id());
    }

    /** Returns why the provider did not send the email, if it reported that. */
    public @Nullable String failure() {
        return delivery == null ? null : delivery.failure();
    }
}
