package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.TrackingCode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a provider has reported about one recipient of an email, in a request whose authenticity was verified.
 *
 * @param codes the tracking codes in the event's tags, metadata or headers; empty if the email is not ours
 * @param recipient the bare address
 * @param at when it happened, by the provider's clock; null if the event does not say
 * @param status the enhanced status code of a bounce, such as 5.1.1
 * @param reason the provider's words for a failure
 */
@NullMarked
public record DeliveryEvent(
        Type type,
        List<TrackingCode> codes,
        String recipient,
        @Nullable Instant at,
        @Nullable String providerId,
        @Nullable String status,
        @Nullable String reason) {
    /** What happened. */
    public enum Type {
        DELIVERED(BounceType.NONE),
        /** The address does not exist, so later emails to it are suppressed. */
        HARD_BOUNCE(BounceType.HARD),
        SOFT_BOUNCE(BounceType.SOFT),
        COMPLAINT(BounceType.COMPLAINT),
        /** The provider did not send the email. This is the only type that does not prove acceptance. */
        FAILED(BounceType.SOFT);

        private final BounceType bounce;

        Type(BounceType bounce) {
            this.bounce = bounce;
        }

        /** Returns what the bounce handling records for it. */
        public BounceType bounce() {
            return bounce;
        }
    }
}
