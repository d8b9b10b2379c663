package dev.bookpost.application.studio.booking;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Derives a booking's id from its idempotency key. The id itself remembers the request, so no answers are stored. */
@NullMarked
public final class RequestKeys {
    private RequestKeys() {}

    /** Returns a random id if there is no key. A key belongs to the account that sent the request. */
    public static UUID bookingId(UUID callerId, @Nullable String key) {
        return key == null || key.isEmpty()
                ? UUID.randomUUID()
                : UUID.nameUUIDFromBytes((callerId + " " + key).getBytes(StandardCharsets.UTF_8));
    }
}
