package dev.bookpost.application.outbox.heldemails;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when each of a party's tried emails comes back, or each of its untried ones. Three stay awake to probe, and
 * the others sleep. Not thread-safe.
 *
 * <p>For example, if the next probe is in a minute, the first three emails are put back for a minute. The fourth sleeps
 * for 6 minutes, the fifth for 11, and so on, up to an hour.
 */
@NullMarked
final class SleepSchedule {
    private static final int AWAKE = 3;
    private static final Duration LONGEST_SLEEP = Duration.ofHours(1);

    /**
     * Sleeping emails come back one by one, and get their chance to probe. Otherwise, three awake emails that are
     * always refused as spam would hide a recovery for an hour.
     */
    private static final Duration SLEEPERS_APART = Duration.ofMinutes(5);

    private final List<Instant> awakeUntil = new ArrayList<>();
    private Instant lastSleeper = Instant.EPOCH;

    /** Returns how long to put back one more email: the given delay if it stays awake, and otherwise longer. */
    Duration putBack(Instant now, Duration delay) {
        Instant probeAt = now.plus(delay);
        awakeUntil.removeIf(time -> !time.isAfter(now));
        if (awakeUntil.size() < AWAKE) {
            awakeUntil.add(probeAt);
            return delay;
        }
        Instant next = Collections.max(List.of(lastSleeper, probeAt)).plus(SLEEPERS_APART);
        lastSleeper = Collections.min(List.of(next, now.plus(LONGEST_SLEEP)));
        return Duration.between(now, lastSleeper);
    }
}
