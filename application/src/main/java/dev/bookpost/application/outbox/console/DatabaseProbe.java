package dev.bookpost.application.outbox.console;

import dev.bookpost.domain.outbox.runtime.Causes;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out within two seconds whether the database answers. While it is down, an application's pool usually makes each caller wait for 30.
 *
 * <p>The query runs on another thread, and visitors who arrive meanwhile share it. The wait for one of the console's turns does not count,
 * because two slow searches do not mean that the database is down. A query that fails in time counts as an answer: the visitor's own will
 * then fail as quickly, or succeed if the data source chooses its database by the thread.
 */
public final class DatabaseProbe {

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    /** One query. Its deadline, in nanoseconds, is known once it has its turn. */
    private record Attempt(CompletableFuture<Long> deadline, CountDownLatch end) {}

    private final ConnectionLimit connections;
    private final Supplier<?> query;
    private @Nullable Attempt latest;

    public DatabaseProbe(ConnectionLimit connections, Supplier<?> query) {
        this.connections = connections;
        this.query = query;
    }

    /** Whether a request failed because it could not get or keep a connection. */
    public static boolean isConnectionFailure(Throwable failure) {
        return Causes.of(failure).stream()
                .anyMatch(cause -> cause instanceof ConnectionLimit.Busy
                        || cause instanceof SQLTransientConnectionException
                        || cause instanceof SQLNonTransientConnectionException
                        // PostgreSQL has its own states for a server that is stopping or starting.
                        || (cause instanceof SQLException sql
                                && String.valueOf(sql.getSQLState()).matches("08...|57P0[123]")));
    }

    /** Returns false if the database has not answered in time. Any thread may call it. */
    public boolean answers() {
        Attempt attempt = startOrJoin();
        try {
            return attempt.end().await(attempt.deadline().get() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException hadNoTurn) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized Attempt startOrJoin() {
        if (latest == null || latest.end().getCount() == 0) {
            Attempt attempt = new Attempt(new CompletableFuture<>(), new CountDownLatch(1));
            Thread.ofPlatform().daemon().name("outbox-console-probe").start(() -> run(attempt));
            latest = attempt;
        }
        return latest;
    }

    private void run(Attempt attempt) {
        try {
            connections.call(() -> {
                attempt.deadline().complete(System.nanoTime() + LONGEST_WAIT.toNanos());
                return query.get();
            });
        } catch (RuntimeException e) {
            attempt.deadline().completeExceptionally(e); // only if it had no turn
        } finally {
            attempt.end().countDown();
        }
    }
}
