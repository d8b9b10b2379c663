package dev.bookpost.domain.outbox;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** How the delay before a retry changes with each failed attempt. */
@NullMarked
public enum Backoff {
    /** Every retry waits for the configured retry delay. This is the default. */
    FIXED,
    /**
     * Each delay is random, up to a limit that starts at the retry delay and doubles with each failure, to an hour at
     * most.
     */
    EXPONENTIAL;

    private static final Duration MAX_DELAY = Duration.ofHours(1);
    private static final int MAX_DOUBLINGS = 20;

    public Duration delay(Duration retryDelay, int failures) {
        if (this == FIXED) {
            return retryDelay;
        }
        long doubled = retryDelay.toMillis() << Math.min(failures - 1, MAX_DOUBLINGS);
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(Math.min(doubled, MAX_DELAY.toMillis()) + 1));
    }
}
