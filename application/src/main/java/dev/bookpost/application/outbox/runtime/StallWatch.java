package dev.bookpost.application.outbox.runtime;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Confirms that a dispatcher has stalled. When the database returns after a long outage, every dispatcher looks stalled until
 * its next round, so the signs have to last.
 */
@NullMarked
final class StallWatch {
    private static final long CONFIRMED_AFTER = Duration.ofSeconds(10).toNanos();

    private final BooleanSupplier looksStalled;
    private final LongSupplier clock;
    private volatile OptionalLong since = OptionalLong.empty();

    /** Takes a monotonic clock in nanoseconds. */
    StallWatch(BooleanSupplier looksStalled, LongSupplier clock) {
        this.looksStalled = looksStalled;
        this.clock = clock;
    }

    /** Whether it has to be asked again, to see how the signs develop. It does not block. */
    boolean isWatching() {
        return since.isPresent();
    }

    boolean isStalled() {
        if (!looksStalled.getAsBoolean()) {
            since = OptionalLong.empty();
            return false;
        }
        long start = since.orElseGet(clock);
        since = OptionalLong.of(start);
        return clock.getAsLong() - start >= CONFIRMED_AFTER;
    }
}
