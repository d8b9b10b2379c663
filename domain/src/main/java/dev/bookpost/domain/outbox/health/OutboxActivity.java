package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Stats;
import org.jspecify.annotations.NullMarked;

/**
 * What the outbox has been doing lately. Alerts are decided from it. A store may stop counting at any large number.
 *
 * @param waiting how many emails have been due and are not finished, including those in flight or waiting for a retry
 * @param oldestWaitingSeconds how long ago the first of those became due
 * @param sent how many emails were sent in the period that was asked for
 */
@NullMarked
public record OutboxActivity(Stats stats, int waiting, int oldestWaitingSeconds, int sent) {

    /** Extracts the activity from the console's overview. */
    public static OutboxActivity of(Overview overview) {
        return new OutboxActivity(overview.stats(), overview.waiting(), overview.oldestSeconds(), overview.sent());
    }

    /** Returns this activity as if no due email had been kept waiting. */
    public OutboxActivity withoutDelay() {
        Stats punctual = new Stats(
                stats.pending(),
                stats.due(),
                stats.sending(),
                stats.published(),
                stats.dead(),
                0,
                stats.paused(),
                stats.relay(),
                stats.pausedSince());
        return new OutboxActivity(punctual, waiting, oldestWaitingSeconds, sent);
    }
}
