package dev.bookpost.application.outbox.restore;

import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.restore.RestoreSigns;
import dev.bookpost.domain.outbox.restore.RestoreTransactions;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a restore is recorded before this process acts on what the database says. It asks the database once, and again
 * whenever it has been given a reason for doubt. Any thread may call it.
 */
public final class RestoreCheck {

    private static final Logger log = LoggerFactory.getLogger(RestoreCheck.class);

    private final OperatorTransactions store;
    private final RestoreTransactions recording;
    private final Map<UUID, Instant> ownHeartbeats = new ConcurrentHashMap<>();

    /** Counted, because a doubt that arises during a check needs another one. */
    private final AtomicLong doubts = new AtomicLong(1);

    private final AtomicLong doubtsChecked = new AtomicLong();
    private final AtomicBoolean hasLoggedFailure = new AtomicBoolean();
    private volatile @Nullable Instant restoredAt;

    /** Takes the transactions that record a restore. */
    public RestoreCheck(OperatorTransactions store, RestoreTransactions recording) {
        this.store = store;
        this.recording = recording;
    }

    /** Returns a check that records a restore in the store's own transactions. */
    public static RestoreCheck of(OperatorTransactions store) {
        return new RestoreCheck(store, work -> store.manage(repository -> work.apply(repository.restores())));
    }

    private RestoreSigns readSigns() {
        return store.manage(repository -> repository.restores().signs());
    }

    /** Returns once no restore is left to record. It throws if the database cannot be read, or the restore cannot be recorded. */
    public void require() {
        long doubtsSoFar = doubts.get();
        if (doubtsChecked.get() >= doubtsSoFar) {
            return;
        }
        RestoreSigns found = readSigns();
        if (found.findRestore(ownHeartbeats).isPresent()) {
            recordRestore();
            found = readSigns();
        }
        restoredAt = found.restoredAt();
        doubtsChecked.accumulateAndGet(doubtsSoFar, Math::max);
    }

    /** Like {@link #require}, for a process that may only be allowed to enqueue. It leaves what it cannot do to a sender. */
    public void checkIfPossible() {
        try {
            require();
        } catch (RuntimeException e) {
            log.debug("Could not check whether the database was restored", e);
        }
    }

    /** Makes the next {@link #require} ask the database. */
    public void checkAgainNextTime() {
        doubts.incrementAndGet();
    }

    /** Takes the reply to a heartbeat that this process has committed. */
    void onHeartbeat(UUID dispatcher, HeartbeatReply reply) {
        Optional.ofNullable(reply.writtenAt()).ifPresent(time -> ownHeartbeats.put(dispatcher, time));
        Optional.ofNullable(reply.restoredAt()).ifPresent(time -> restoredAt = time);
    }

    /** Returns when the latest restore was recorded, as far as this process knows. It does not ask the database. */
    public Optional<Instant> restoredAt() {
        return Optional.ofNullable(restoredAt);
    }

    private void recordRestore() {
        AtomicInteger emails = new AtomicInteger();
        try {
            recording
                    .call(restores -> {
                        restores.lock();
                        Optional<DetectedRestore> restore = restores.signs().findRestore(ownHeartbeats);
                        restore.map(restores::record).ifPresent(emails::set);
                        return restore;
                    })
                    .ifPresent(restore -> log.warn(
                            "{} {}",
                            restore.isMarked()
                                    ? "The database is marked as restored from a backup."
                                    : "The database was loaded from a dump that was taken while emails were being sent.",
                            DetectedRestore.advice(String.format(Locale.ENGLISH, "%,d", emails.get()), "0")));
            hasLoggedFailure.set(false);
        } catch (RuntimeException e) {
            if (!hasLoggedFailure.getAndSet(true)) {
                log.error(
                        "The database was restored from a backup, but this process could not record that. It sends nothing"
                                + " until it, or a process that may change the outbox's tables, has done so",
                        e);
            }
            throw e;
        }
    }
}
