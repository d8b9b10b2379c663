package dev.bookpost.application.outbox.routing;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Follows when the fallback was last given an email. It is never probed, so its state is only as fresh as that. */
@NullMarked
public final class FallbackUse {
    private static final long STALE_AFTER = TimeUnit.MINUTES.toNanos(15);

    private final LongSupplier clock;
    private long attempts;
    private long usedAt;
    private boolean isUsedInThisOutage;

    /** Takes a monotonic clock in nanoseconds. */
    public FallbackUse(LongSupplier clock) {
        this.clock = clock;
    }

    /** Takes how many emails the fallback has been given in all. */
    public void update(boolean isPrimaryDown, long allAttempts) {
        boolean wasUsed = allAttempts != attempts;
        if (wasUsed) {
            attempts = allAttempts;
            usedAt = clock.getAsLong();
        }
        isUsedInThisOutage = isPrimaryDown && (isUsedInThisOutage || wasUsed);
    }

    public boolean isUsedInThisOutage() {
        return isUsedInThisOutage;
    }

    public boolean isRecent() {
        return isUsedInThisOutage || (attempts > 0 && clock.getAsLong() - usedAt < STALE_AFTER);
    }
}
