package dev.bookpost.application.outbox.dispatch;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates the database's time between claims, so that what happens in this process can be compared with the times in
 * an email's log. The estimate is corrected only when a claim contradicts it, which keeps events in their order.
 */
@NullMarked
final class DatabaseClock implements InstantSource {

    private final LongSupplier clock;

    /** The database's time when the monotonic clock showed zero. */
    private volatile Instant origin = Instant.EPOCH;

    /** Takes a monotonic clock in nanoseconds. */
    DatabaseClock(LongSupplier clock) {
        this.clock = clock;
    }

    /** Takes a time that the database read between {@code askedAt}, on the monotonic clock, and now. */
    void adjust(Instant readAt, long askedAt) {
        Instant earliest = readAt.minusNanos(clock.getAsLong());
        Instant latest = readAt.minusNanos(askedAt);
        if (origin.isBefore(earliest)) {
            origin = earliest;
        } else if (origin.isAfter(latest)) {
            origin = latest;
        }
    }

    @Override
    public Instant instant() {
        return origin.plusNanos(clock.getAsLong());
    }
}
