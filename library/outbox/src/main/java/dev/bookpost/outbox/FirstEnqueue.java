package dev.bookpost.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a burst of virtual threads from deadlocking the JVM while the first enqueue initialises its classes.
 *
 * <p>{@link Preloading} describes the deadlock, but cannot load what only a real statement needs, such as the JDBC driver's
 * classes. The dispatcher's first poll may be initialising those. So the first virtual thread goes alone, and the others wait
 * without a carrier.
 */
@NullMarked
final class FirstEnqueue {
    /** An enqueue. */
    interface Work<T> {
        T run() throws SQLException;
    }

    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Duration longestWait;

    /** The wait is limited, because the first enqueue may need a database lock that a waiting thread holds. */
    FirstEnqueue(Duration longestWait) {
        this.longestWait = longestWait;
    }

    <T> T run(Work<T> work) throws SQLException {
        if (ended.isDone() || !Thread.currentThread().isVirtual()) {
            return work.run();
        }
        if (hasBegun.getAndSet(true)) {
            awaitFirst();
            return work.run();
        }
        try {
            return work.run();
        } finally {
            ended.complete(true);
        }
    }

    private void awaitFirst() {
        try {
            ended.get(longestWait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // Waiting is only a precaution.
        }
    }
}
