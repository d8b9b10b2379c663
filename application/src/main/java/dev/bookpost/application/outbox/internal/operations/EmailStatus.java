package dev.bookpost.application.outbox.internal.operations;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.providers.Provider;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email, and what is known about it at its provider.
 *
 * @param delivery null if nothing is known, which is usual for an email that was sent over SMTP
 */
@NullMarked
public record EmailStatus(TrackedMail mail, @Nullable Delivery delivery) {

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
