package dev.bookpost.application.outbox.bounces;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/** Lets a warning that others can cause into the log only once in a period. It is thread-safe. */
@NullMarked
final class LogThrottle {
    private final Duration period;
    private final InstantSource clock;
    private Instant last = Instant.MIN;

    LogThrottle(Duration period, InstantSource clock) {
        this.period = period;
        this.clock = clock;
    }

    synchronized boolean allows() {
        Instant now = clock.instant();
        boolean isDue = now.isBefore(last) || !now.isBefore(last.plus(period));
        if (isDue) {
            last = now;
        }
        return isDue;
    }
}
