package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is known about an email at its provider.
 *
 * @param provider the name of the provider that last had the email, such as {@code ses} or {@code smtp}
 * @param providerId the provider's own id for it
 * @param deliveredAt when the recipient's server accepted it, as the provider reported
 * @param failure why the provider did not send it after all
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
