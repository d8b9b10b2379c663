package dev.bookpost.persistence.jdbc;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Allows one pool's worth of connections to be given up in each period. While the database is still read-only, their replacements are no
 * better, and the application needs its pool for reading.
 *
 * <p>Behind a router or a wrapper that hides the pool's size, 20 connections are assumed. A larger pool then takes several periods.
 */
@NullMarked
final class EvictionBudget {

    /** It leaves ten seconds for the next attempt, so that sending resumes within a minute. */
    private static final Duration PERIOD = Duration.ofSeconds(50);

    private final int poolSize;
    private final LongSupplier nanoTime;
    private long periodStart;
    private int taken;

    EvictionBudget(int poolSize, LongSupplier nanoTime) {
        this.poolSize = poolSize;
        this.nanoTime = nanoTime;
        periodStart = nanoTime.getAsLong();
    }

    /** Takes how many the calling transaction has given up already, so that a slow one cannot go on through every period. */
    synchronized boolean tryTake(int takenByCaller) {
        long now = nanoTime.getAsLong();
        if (now - periodStart >= PERIOD.toNanos()) {
            periodStart = now;
            taken = 0;
        }
        if (taken >= poolSize || takenByCaller >= poolSize) {
            return false;
        }
        taken++;
        return true;
    }
}
