package dev.bookpost.application.outbox.origins;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a dispatcher from concluding that others have stopped, when it was the database that was unavailable.
 *
 * <p>For example, the database is down from 9:00 to 10:00. All heartbeats are then an hour old, and the first process that reconnects
 * would take everyone's emails. But its own heartbeat is late too. So for another 30 seconds, it counts those as running that were so at
 * 9:00, which gives them the time to report.
 */
@NullMarked
final class HeartbeatGaps {

    /** A heartbeat is due every ten seconds, and lapses after 30. An outage that makes one lapse delays every other by more than this. */
    private static final Duration LATE_AFTER = Duration.ofSeconds(15);

    private static final Duration TIME_TO_REPORT = Duration.ofSeconds(30);

    private final InstantSource clock;
    private @Nullable Instant lastAt;
    private Instant lateAt = Instant.MAX;
    private Instant gapBeganAt = Instant.MAX;
    private Instant forgivenUntil = Instant.MIN;

    HeartbeatGaps(InstantSource clock) {
        this.clock = clock;
    }

    /** Notes a heartbeat that was written. A resting dispatcher's lasts longer than usual. */
    synchronized void onHeartbeat(Duration extraLifetime) {
        Instant now = clock.instant();
        if (now.isAfter(lateAt)) {
            gapBeganAt = now.minus(toOverlook());
            forgivenUntil = now.plus(TIME_TO_REPORT);
        }
        lastAt = now;
        lateAt = now.plus(extraLifetime).plus(LATE_AFTER);
    }

    /** Returns for how long others may have been unable to write their heartbeats. */
    synchronized Duration toOverlook() {
        Instant now = clock.instant();
        boolean followsGap = now.isBefore(forgivenUntil)
                || (lastAt != null && lastAt.isBefore(forgivenUntil) && now.isAfter(lateAt));
        if (followsGap) {
            return Duration.between(gapBeganAt, now);
        }
        return now.isAfter(lateAt) ? Duration.between(requireNonNull(lastAt), now) : Duration.ZERO;
    }
}
