package dev.bookpost.domain.outbox.runtime;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value from the database for callers that must not wait for it, such as gauges and health checks. A caller starts a read on
 * another thread, unless one is running or has ended within two seconds. Nothing is read while nobody asks.
 *
 * <p>For example, a scrape asks for twenty gauges while a count takes five seconds. The first starts the read and waits for a second.
 * That uses up the wait for this read, so all twenty get the previous value. The next scrape gets the new one.
 */
@NullMarked
public final class BackgroundRead<T> {
    private static final long REUSED_FOR = TimeUnit.SECONDS.toNanos(2);
    private static final long HUNG_AFTER = TimeUnit.MINUTES.toNanos(1);

    /** What a caller gets. */
    public sealed interface Answer<T> {
        /** Returns the value of the last completed read, unless the database is unavailable. */
        Optional<T> value();
    }

    /** The latest read has succeeded. */
    public record Current<T>(Optional<T> value) implements Answer<T> {}

    /** A read is still running. The value is that of the one before, if there was one. */
    public record Slow<T>(Optional<T> value) implements Answer<T> {}

    /** The last completed read failed, or the running one has hung for a minute. */
    public record Unavailable<T>() implements Answer<T> {
        @Override
        public Optional<T> value() {
            return Optional.empty();
        }
    }

    private record Read(long startedAt, CountDownLatch end) {}

    private final Supplier<T> source;
    private final Duration longestWait;
    private final Executor threads;
    private final LongSupplier clock;
    private @Nullable Read running;
    private @Nullable Answer<T> last;
    private long lastEndedAt;

    /** Takes how long all callers together wait for one read. The failures of the source are not logged here. */
    public BackgroundRead(Supplier<T> source, Duration longestWait) {
        this(
                source,
                longestWait,
                read -> Thread.ofPlatform().daemon().name("outbox-monitoring").start(read),
                System::nanoTime);
    }

    BackgroundRead(Supplier<T> source, Duration longestWait, Executor threads, LongSupplier clock) {
        this.source = source;
        this.longestWait = longestWait;
        this.threads = threads;
        this.clock = clock;
    }

    /** Returns the latest that is known. Any thread may call it. */
    public Answer<T> get() {
        Read read = startIfDue();
        if (read != null) {
            await(read);
        }
        return answer();
    }

    private synchronized @Nullable Read startIfDue() {
        if (running == null && (last == null || clock.getAsLong() - lastEndedAt > REUSED_FOR)) {
            threads.execute(this::read); // first, because it can fail. The read cannot end while this holds the lock
            running = new Read(clock.getAsLong(), new CountDownLatch(1));
        }
        return running;
    }

    private void await(Read read) {
        try {
            read.end().await(read.startedAt() + longestWait.toNanos() - clock.getAsLong(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Answer<T> answer() {
        if (running == null || last instanceof Unavailable) {
            return requireNonNull(last);
        }
        if (clock.getAsLong() - running.startedAt() >= HUNG_AFTER) {
            return new Unavailable<>();
        }
        return new Slow<>(last == null ? Optional.empty() : last.value());
    }

    private void read() {
        Answer<T> result = new Unavailable<>();
        try {
            result = new Current<>(Optional.of(source.get()));
        } catch (RuntimeException e) {
            // The answer says that it failed.
        } finally {
            end(result);
        }
    }

    private synchronized void end(Answer<T> result) {
        last = result;
        lastEndedAt = clock.getAsLong();
        requireNonNull(running).end().countDown();
        running = null;
    }
}
