package dev.bookpost.application.outbox.provisional;

import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The provisional emails of one message.
 *
 * @param ids one for each recipient
 * @param keys their deduplication keys in the same order, or none
 * @param dueAt when the application wants it sent, or null for at once
 */
@NullMarked
public record ProvisionalMessage(
        List<UUID> ids,
        List<String> keys,
        @Nullable Instant dueAt,
        @Nullable Instant expiresAt) {

    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

    /** Leaves time to postpone it again. Without it, a long transaction's email would be sent just before it expires. */
    private static final Duration SHORTEST_DELAY = Duration.ofSeconds(3);

    /** Returns how far to postpone it, which is how long it waits after a crash. */
    public Duration delayAt(Instant now) {
        long millis = expiresAt == null
                ? Long.MAX_VALUE
                : Duration.between(now, expiresAt).toMillis() / 2;
        return Duration.ofMillis(Math.clamp(millis, SHORTEST_DELAY.toMillis(), LONGEST_DELAY.toMillis()));
    }

    /** Makes it due, or withdraws it if it is a duplicate. It may no longer exist, and must not take a key then. */
    void release(ProvisionalRepository emails) {
        List<UUID> locked = emails.lockQueued(ids);
        if (locked.isEmpty()) {
            return;
        }
        if (!keys.isEmpty() && !emails.takeKey(keys.getFirst(), ids.getFirst())) {
            emails.leaveGroups(locked);
            emails.withdraw(locked);
            return;
        }
        for (int i = 1; i < keys.size(); i++) {
            emails.takeKey(keys.get(i), ids.get(i));
        }
        emails.makeDue(ids, Duration.ZERO, dueAt);
    }
}
