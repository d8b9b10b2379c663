package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Derives a booking's id from its idempotency key. The id itself remembers the request, so no answers are stored. */
@NullMarked
public final class RequestKeys {
    private RequestKeys() {}

    /** Returns the account that a key belongs to, which is always the one that sent the request. */
    public static UUID owner(Transactions transactions, Member actor) {
        return transactions instanceof CallerTransactions request ? request.callerId() : actor.id();
    }

    /** Returns a random id if there is no key. */
    public static UUID bookingId(UUID owner, @Nullable String key) {
        return key == null || key.isEmpty()
                ? UUID.randomUUID()
                : UUID.nameUUIDFromBytes((owner + " " + key).getBytes(StandardCharsets.UTF_8));
    }
}
