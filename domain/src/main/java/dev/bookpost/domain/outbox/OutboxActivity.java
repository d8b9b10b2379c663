package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the outbox has been doing lately. Alerts are decided from it. A store may stop counting at any large number.
 *
 * @param waiting how many emails have been due and are not finished, including those in flight or waiting for a retry
 * @param oldestWaitingSeconds how long ago the first of those became due
 * @param sent how many emails were sent in the period that was asked for
 * @param lastDeath when the most recent of the dead emails died; null if there are none
 */
@NullMarked
public record OutboxActivity(
        Stats stats,
        int waiting,
        int oldestWaitingSeconds,
        int sent,
        @Nullable Instant lastDeath) {

    /** Extracts the activity from the console's overview. */
    public static OutboxActivity of(OperatorRepository.Overview overview) {
        Instant lastDeath = overview.dead().stream()
                .map(OperatorRepository.DeadGroup::latest)
                .max(Comparator.naturalOrder())
                .orElse(null);
        return new OutboxActivity(
                overview.stats(), overview.waiting(), overview.oldestSeconds(), overview.sent(), lastDeath);
    }
}
