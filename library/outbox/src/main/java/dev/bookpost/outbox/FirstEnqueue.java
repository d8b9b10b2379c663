package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.internal.storage.Envelope;
import dev.bookpost.smtp.outbox.internal.Payloads;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a burst of virtual threads from deadlocking the JVM while the first enqueue initialises its classes.
 *
 * <p>A virtual thread that waits for a class to be initialised keeps its carrier. On Java 25, the initialiser may in turn wait
 * for a jar's lock behind another virtual thread, which then has no carrier to run on. So the first virtual thread goes alone,
 * after a platform thread has initialised the slowest class, and the others wait without a carrier.
 */
@NullMarked
final class FirstEnqueue {
    /** An enqueue that returns the email's id. */
    interface Work {
        UUID run() throws SQLException;
    }

    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Duration longestWait;

    /** The wait is limited, because the first enqueue may need a database lock that a waiting thread holds. */
    FirstEnqueue(Duration longestWait) {
        this.longestWait = longestWait;
    }

    UUID run(Work work) throws SQLException {
        if (ended.isDone() || !Thread.currentThread().isVirtual()) {
            return work.run();
        }
        if (hasBegun.getAndSet(true)) {
            await(ended);
            return work.run();
        }
        try {
            await(CompletableFuture.runAsync(
                    () -> Payloads.write(Envelope.EMPTY),
                    Thread.ofPlatform().daemon().name("outbox-startup")::start));
            return work.run();
        } finally {
            ended.complete(true);
        }
    }

    private void await(Future<?> step) {
        try {
            step.get(longestWait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // Waiting is only a precaution. If a class cannot be loaded, the enqueue itself reports that.
        }
    }
}
