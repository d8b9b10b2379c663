package dev.bookpost.domain.outbox.store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes provisional emails, inside an open transaction. Such an email is stored before it is known whether the transaction that
 * caused it will commit. It looks like a scheduled one, and has not taken its deduplication key yet.
 */
@NullMarked
public interface ProvisionalRepository {

    /** Locks and returns those of the emails that are still queued. It waits for other transactions. */
    List<UUID> lockQueued(List<UUID> ids);

    /** Makes those of the queued emails that nobody else has locked due after the delay, or at the given time if that is later. */
    void makeDue(List<UUID> ids, Duration delay, @Nullable Instant notBefore);

    /**
     * Takes locked emails out of their groups. One that was rolled back or is a duplicate tells its recipient nothing new, so it must not
     * supersede an earlier email that has failed.
     */
    void leaveGroups(List<UUID> ids);

    /** Makes locked emails dead, as {@code ROLLED_BACK}. */
    void markRolledBack(List<UUID> ids);

    /** Ends locked emails as {@code WITHDRAWN}. */
    void withdraw(List<UUID> ids);

    /** Gives the key to the email unless another has it, and returns whether this one has it. It waits for a transaction that is taking it. */
    boolean takeKey(String key, UUID id);
}
