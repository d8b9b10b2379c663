package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.events.DeliverEventsUseCase;
import dev.bookpost.application.outbox.resend.KeptRetention;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.domain.outbox.resend.DeadRetention;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.runtime.Batches;
import dev.bookpost.domain.outbox.store.OutboxStore;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the kept contents and the history of emails when their time has come.
 *
 * @param dead its period is also how long the history of an email is kept
 */
@NullMarked
record Retention(OutboxStore store, RestoreCheck restores, KeepPolicy keeping, DeadRetention dead) {

    private static final int BATCH = 500;

    /** Deletes the contents before the history, because an erasure finds them through their history. */
    void apply(boolean sendsEmails, boolean mayHaveFreeEvents) {
        restores.require();
        try {
            new KeptRetention(store, keeping, dead.period()).run(sendsEmails);
        } finally {
            Batches.repeatWhile(() -> (dead.appliesToAll()
                            ? store.applyRetention(dead.period(), BATCH)
                            : store.applyDefaultRetention(dead.period(), BATCH))
                    == BATCH);
        }
        if (mayHaveFreeEvents) {
            DeliverEventsUseCase.deleteUntaken(store, dead.period());
        }
    }
}
