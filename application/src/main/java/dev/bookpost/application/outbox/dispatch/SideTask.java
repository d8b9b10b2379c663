package dev.bookpost.application.outbox.dispatch;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work that a dispatcher does between claims, and whose failure must not hold them up. */
@NullMarked
final class SideTask {

    private static final Logger log = LoggerFactory.getLogger(SideTask.class);
    private static final long RETRY_AFTER = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private final OutageLog outageLog;
    private volatile OptionalLong failedAt = OptionalLong.empty();

    /** Takes the words that complete "Could not", and a monotonic clock in nanoseconds. */
    SideTask(String description, LongSupplier clock) {
        this.clock = clock;
        outageLog = new OutageLog(e -> log.warn("Could not {}", description, e), clock);
    }

    /** Whether its last run failed. */
    boolean hasFailed() {
        return failedAt.isPresent();
    }

    /** Runs the work, unless it has just failed. */
    void run(Runnable work) {
        if (failedAt.isPresent() && clock.getAsLong() - failedAt.getAsLong() < RETRY_AFTER) {
            return;
        }
        try {
            work.run();
            failedAt = OptionalLong.empty();
            outageLog.onSuccess();
        } catch (RuntimeException e) {
            outageLog.onFailure(e);
            failedAt = OptionalLong.of(clock.getAsLong());
        }
    }
}
