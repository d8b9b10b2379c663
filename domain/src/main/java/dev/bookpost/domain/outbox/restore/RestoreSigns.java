package dev.bookpost.domain.outbox.restore;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the database has been restored. Either an operator says so, or the heartbeats show a dump of a running outbox.
 *
 * <p>Suppose that a shop is dumped at 03:00 and restored at 11:00. Its newest heartbeat is from 03:00, came through a dump, and does not
 * say that its process stopped. So that process went on sending. After a crash, the heartbeat has not come through a dump. After a
 * planned move, it says that its process stopped. A false alarm keeps emails waiting, so any doubt counts as no restore.
 *
 * <p>Without the operator's mark, these restores are missed:
 *
 * <ul>
 *   <li>A snapshot, a base backup or a restore to a point in time, which looks like a crash.
 *   <li>A dump of H2, which has no sign of being a dump.
 *   <li>A dump that was taken while all sending processes were stopped, which looks like a planned move.
 *   <li>A dump on which the outbox starts within about five minutes, because its heartbeats are still recent. A long
 *       {@code poll-interval} extends that time.
 *   <li>On PostgreSQL, data that is loaded into the existing tables, because the sign of a dump is that a table has another OID.
 *       A second restore into a new server can also give the table the same OID as the first.
 *   <li>On MySQL and MariaDB, a dump from a tool other than {@code mysqldump} or {@code mariadb-dump}, because the sign there is that
 *       those two round {@code FLOAT} values.
 * </ul>
 *
 * @param isMarked whether an operator has run the runbook's statement
 * @param restoredAt when the latest restore was recorded, if any was
 * @param heartbeats at least the newest, and those that had not run out when it was written
 */
public record RestoreSigns(
        boolean isMarked, @Nullable Instant restoredAt, Instant now, List<StoredHeartbeat> heartbeats) {

    /** Those for a database user who may not read them. */
    public static final RestoreSigns NONE = new RestoreSigns(false, null, Instant.EPOCH, List.of());

    /** A failover takes less, and can lead to a replica whose tables have other identities. */
    private static final Duration SILENCE = Duration.ofMinutes(5);

    /**
     * One dispatcher's last heartbeat.
     *
     * @param cameThroughDump always false for those of 0.10 and older
     * @param hasStopped whether it is a {@link CleanStop}
     */
    public record StoredHeartbeat(
            UUID dispatcher, Instant writtenAt, Instant runsOutAt, boolean cameThroughDump, boolean hasStopped) {}

    /** Takes when each dispatcher of this process last wrote its heartbeat. If one of those is here, nothing was lost. */
    public Optional<DetectedRestore> findRestore(Map<UUID, Instant> ownHeartbeats) {
        if (isMarked) {
            return Optional.of(DetectedRestore.MARKED);
        }
        if (heartbeats.isEmpty() || includesAny(ownHeartbeats)) {
            return Optional.empty();
        }
        StoredHeartbeat newest = Collections.max(heartbeats, Comparator.comparing(StoredHeartbeat::writtenAt));
        Instant lastRanOutAt = Collections.max(heartbeats, Comparator.comparing(StoredHeartbeat::runsOutAt))
                .runsOutAt();
        boolean wasRunning = heartbeats.stream()
                .anyMatch(each -> each.cameThroughDump()
                        && !each.hasStopped()
                        && each.runsOutAt().isAfter(newest.writtenAt()));
        return newest.cameThroughDump()
                        && wasRunning
                        && lastRanOutAt.plus(SILENCE).isBefore(now)
                ? Optional.of(new DetectedRestore(lastRanOutAt))
                : Optional.empty();
    }

    /** The stored time can be later, because a write can succeed without its process learning of it. */
    private boolean includesAny(Map<UUID, Instant> own) {
        return heartbeats.stream()
                .anyMatch(stored -> !stored.writtenAt().isBefore(own.getOrDefault(stored.dispatcher(), Instant.MAX)));
    }
}
