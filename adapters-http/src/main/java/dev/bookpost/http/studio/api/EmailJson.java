package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.console.Deliveries;
import dev.bookpost.domain.outbox.Delivery;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An email in the API, with what is known about it at its provider. */
@NullMarked
public record EmailJson(
        @JsonUnwrapped Record email,
        @Nullable Instant deliveredAt,
        @Nullable String provider,
        @Nullable String providerId,
        @Nullable String providerFailure) {
    /** Returns everything that staff may see. */
    public static EmailJson forStaff(Deliveries.Entry entry) {
        Delivery delivery = entry.delivery();
        StaffMailJson email = StaffMailJson.of(entry.mail());
        return delivery == null
                ? new EmailJson(email, null, null, null, null)
                : new EmailJson(
                        email, delivery.deliveredAt(), delivery.provider(), delivery.providerId(), delivery.failure());
    }

    /** Returns the owner's view of the email, with only the time of its delivery. */
    public EmailJson forOwner(Record ownersView) {
        return new EmailJson(ownersView, deliveredAt, null, null, null);
    }
}
