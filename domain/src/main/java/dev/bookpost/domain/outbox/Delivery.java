package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is known about an email at its provider. The time of delivery and the failure come from the provider's webhook,
 * so they stay null without one.
 *
 * @param provider the name of the provider that last had the email, such as {@code ses}, {@code smtp} or
 *     {@code capture}
 * @param providerId the provider's own id for the email, or null if it gave none
 * @param deliveredAt when the recipient's server accepted the email, or null if that has not been reported
 * @param failure why the provider did not send the email after accepting it, or null if it reported no such failure
 */
@NullMarked
public record Delivery(
        String provider,
        @Nullable String providerId,
        @Nullable Instant deliveredAt,
        @Nullable String failure) {
    private static final Pattern STORABLE_ID = Pattern.compile("[!-~]{1,200}");

    /** Returns the id if it has at most 200 printable ASCII characters, which every database can store, or else null. */
    public static @Nullable String storableId(@Nullable String id) {
        return id != null && STORABLE_ID.matcher(id).matches() ? id : null;
    }
}
