package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a provider has reported about one recipient of an email, in a request whose authenticity was verified.
 *
 * @param codes the tracking codes in the event's tags, metadata or headers; empty if it quotes none
 * @param recipient the bare address; empty if the event names none
 * @param at when it happened, by the provider's clock; null if the event does not say
 * @param status the enhanced status code of a bounce, such as 5.1.1
 * @param reason the provider's words for a failure
 * @param details what is stored with a bounce
 */
@NullMarked
public record DeliveryEvent(
        Type type,
        List<TrackingCode> codes,
        String recipient,
        @Nullable Instant at,
        @Nullable String providerId,
        @Nullable String status,
        @Nullable String reason,
        BounceDetails details) {

    /** What happened. */
    public enum Type {
        /** Anything without a type of its own, such as a delay, an automatic reply or an open. */
        ACCEPTED(BounceType.NONE),
        DELIVERED(BounceType.NONE),
        /** Later emails to the address are suppressed. */
        HARD_BOUNCE(BounceType.HARD),
        SOFT_BOUNCE(BounceType.SOFT),
        COMPLAINT(BounceType.COMPLAINT),
        /** The provider did not send the email. */
        FAILED(BounceType.SOFT),
        /** The provider did not send the email, because the address is on its suppression list. */
        SUPPRESSED(BounceType.HARD),
        /** The provider did not send the email, because the account has no quota left. */
        OVER_QUOTA(BounceType.SOFT);

        private final BounceType bounce;

        Type(BounceType bounce) {
            this.bounce = bounce;
        }

        /** Returns what the bounce handling records for it. */
        public BounceType bounce() {
            return bounce;
        }

        /** Returns whether it says that the email was not sent. Every other type proves that it was accepted. */
        public boolean isFailure() {
            return this == FAILED || this == SUPPRESSED || this == OVER_QUOTA;
        }
    }
}
