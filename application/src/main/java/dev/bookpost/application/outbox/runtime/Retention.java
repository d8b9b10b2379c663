package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.resend.KeptRetention;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.runtime.Batches;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the kept contents and the history of emails when their time has come.
 *
 * @param period how long the history of an email is kept
 */
@NullMarked
record Retention(OutboxStore store, RestoreCheck restores, KeepPolicy keeping, Duration period) {

    private static final int BATCH = 500;

    /** Deletes the contents before the history, because an erasure finds them through their history. */
    void apply(boolean sendsEmails) {
        restores.require();
        try {
            new KeptRetention(store, keeping, period).run(sendsEmails);
        } finally {
            Batches.repeatWhile(() -> store.applyRetention(period, BATCH) == BATCH);
        }
    }
}
