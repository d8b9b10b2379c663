package dev.bookpost.domain.outbox.health;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a dispatcher learns with each heartbeat.
 *
 * @param retryAt when an operator last asked to try again at once
 * @param isMarkedRestored whether an operator has run the runbook's statement
 * @param restoredAt when the latest restore was recorded
 * @param writtenAt the time that was stored with this heartbeat
 * @param hasHung whether the heartbeat succeeded, but took at least as long as a statement's timeout
 */
@NullMarked
public record HeartbeatReply(
        @Nullable Instant retryAt,
        boolean isMarkedRestored,
        @Nullable Instant restoredAt,
        @Nullable Instant writtenAt,
        boolean hasHung) {

    /** Returns a reply that has no other news. */
    public static HeartbeatReply of(@Nullable Instant retryAt) {
        return new HeartbeatReply(retryAt, false, null, null, false);
    }

    public HeartbeatReply markedAsHung() {
        return new HeartbeatReply(retryAt, isMarkedRestored, restoredAt, writtenAt, true);
    }
}
