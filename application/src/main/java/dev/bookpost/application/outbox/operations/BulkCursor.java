package dev.bookpost.application.outbox.operations;

import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * How far an action on many emails has come, so that it can be done in several requests. For example, Resend all works for ten
 * seconds and stops after email 2,500. The next request starts there, and adds to the same entry of the action log.
 */
@NullMarked
public final class BulkCursor {

    private final UUID logEntry;
    private final BooleanSupplier shouldStop;
    private long lastSeq;
    private boolean hasStopped;

    /** Takes the {@link #lastSeq} of the previous request, or zero for the first. */
    public BulkCursor(UUID logEntry, long lastSeq, BooleanSupplier shouldStop) {
        this.logEntry = logEntry;
        this.lastSeq = lastSeq;
        this.shouldStop = shouldStop;
    }

    /** Returns one for a new action that runs to its end. */
    public static BulkCursor unlimited() {
        return until(() -> false);
    }

    /** Returns one that starts at the beginning, and stops after the batch that makes the condition true. */
    public static BulkCursor until(BooleanSupplier shouldStop) {
        return new BulkCursor(UUID.randomUUID(), 0, shouldStop);
    }

    /** Notes a finished batch after which there may be another, and returns whether to go on. */
    public boolean advanceTo(long seq) {
        lastSeq = seq;
        hasStopped = shouldStop.getAsBoolean();
        return !hasStopped;
    }

    public UUID logEntry() {
        return logEntry;
    }

    /** Returns the sequence number at which the last batch ended. */
    public long lastSeq() {
        return lastSeq;
    }

    public boolean isAtStart() {
        return lastSeq == 0;
    }

    /** Whether the action ran out of time, and needs another request. */
    public boolean hasStopped() {
        return hasStopped;
    }

    /** Counts the emails that all requests have changed, including requests whose answer was lost. */
    public int emailsLogged(Operations operations) {
        return operations.transactions().manage(repository -> repository.emailCountOfLogEntry(logEntry));
    }
}
