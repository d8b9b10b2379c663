package dev.bookpost.domain.outbox;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a {@link SendRequest}, with what else the provider said.
 *
 * @param providerId the provider's own id for the email; one that is not {@link Delivery#storableId storable} is dropped
 * @param retryAfter how long the provider wants no further request; zero if it did not say
 */
@NullMarked
public record SendReceipt(SendOutcome outcome, @Nullable String providerId, Duration retryAfter) {
    public SendReceipt {
        providerId = Delivery.storableId(providerId);
    }

    /** Creates a receipt that has only an outcome. */
    public SendReceipt(SendOutcome outcome) {
        this(outcome, null, Duration.ZERO);
    }
}
