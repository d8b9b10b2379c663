package dev.bookpost.domain.outbox.restore;

import dev.bookpost.domain.outbox.health.Overview;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Recognises and records restores, and finds the emails that they have set aside, inside an open transaction. */
public interface RestoreRepository {

    /** Is stored with a pause that a restore has made or kept, and ends with that pause. */
    String PAUSED_BY_RESTORE = "RESTORE";

    /**
     * The time of the latest restore, and how many emails are still set aside by any restore.
     *
     * @param emails at most {@link Overview#MOST_COUNTED}
     */
    record SetAside(Instant restoredAt, int emails) {
        public boolean hasEmails() {
            return emails > 0;
        }
    }

    RestoreSigns signs();

    /** Waits for any other process that is recording a restore, and keeps others waiting until this transaction ends. */
    void lock();

    /**
     * Sets aside the backup's emails that are due, in flight, published, parked or waiting for a retry. It also stores the time, and
     * removes both signs of the restore.
     *
     * @return how many emails it has set aside
     */
    int record(DetectedRestore restore);

    /** Returns nothing if no restore was ever recorded. */
    Optional<SetAside> setAside();

    /** Whether sending is paused because of a restore. Only the booking service does that, and so only on PostgreSQL. */
    default boolean isPausedByRestore() {
        return false;
    }

    /**
     * Counts the emails that may have been sent since the backup and have stayed queued since the restore, up to {@link Overview#MOST_COUNTED}. Only a
     * database that the command {@code restore} of 0.12 or earlier has loaded has any. It can read the whole queue.
     */
    default int countStillQueued() {
        return 0;
    }

    /** Returns those of the emails that are set aside. */
    Set<UUID> setAsideAmong(List<UUID> ids);

    /**
     * Returns, for each group that has one, the sequence number of the last email that replaces earlier ones that are set aside. That
     * is any email except those that are not due yet, are set aside too, or were discarded or withdrawn.
     */
    Map<String, Long> lastReplacingIn(Set<String> groups);
}
