package dev.bookpost.application.outbox.runtime;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the statistics at most every two seconds, because every gauge and every health check asks for them. */
@NullMarked
final class CachedStats<T> {

    private static final Logger log = LoggerFactory.getLogger(CachedStats.class);
    private static final long MAX_AGE = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<T> source;
    private final LongSupplier clock;
    private Optional<T> latest = Optional.empty();
    private OptionalLong readAt = OptionalLong.empty();

    /** Takes a monotonic clock in nanoseconds. */
    CachedStats(Supplier<T> source, LongSupplier clock) {
        this.source = source;
        this.clock = clock;
    }

    /** Returns nothing while the store cannot be read. */
    synchronized Optional<T> get() {
        if (readAt.isEmpty() || clock.getAsLong() - readAt.getAsLong() > MAX_AGE) {
            try {
                latest = Optional.of(source.get());
            } catch (RuntimeException e) {
                if (latest.isPresent() || readAt.isEmpty()) {
                    log.warn("Could not read the statistics of the outbox", e);
                }
                latest = Optional.empty();
            }
            readAt = OptionalLong.of(clock.getAsLong());
        }
        return latest;
    }
}
