package dev.bookpost.domain.outbox.runtime;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/** Lets a warning into the log only once in a period. It is thread-safe. */
@NullMarked
public final class LogThrottle {
    private final Duration period;
    private final InstantSource clock;
    private Instant last = Instant.MIN;

    public LogThrottle(Duration period, InstantSource clock) {
        this.period = period;
        this.clock = clock;
    }

    public synchronized boolean allows() {
        Instant now = clock.instant();
        boolean isDue = now.isBefore(last) || !now.isBefore(last.plus(period));
        if (isDue) {
            last = now;
        }
        return isDue;
    }
}
