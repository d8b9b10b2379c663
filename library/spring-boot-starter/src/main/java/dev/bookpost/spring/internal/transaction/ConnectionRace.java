package dev.bookpost.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Borrows from a full pool and from its spare, and takes whichever connection comes first. Neither is enough alone: the pool's
 * connections may all be held by threads that wait here, and a database at its connection limit grants no spare.
 */
@NullMarked
final class ConnectionRace {
    private static final Logger log = LoggerFactory.getLogger(ConnectionRace.class);

    /** A pool that is only busy usually answers in this time, so that no spare is opened. */
    private static final long HEAD_START_MILLIS = 50;

    private final CompletableFuture<Connection> winner = new CompletableFuture<>();
    private final List<Thread> borrowers = new ArrayList<>();

    private ConnectionRace() {}

    /** Fails when the pool does, with the pool's error. A pool that may wait forever is given up on when the spare fails. */
    static Connection run(DataSource pool, DataSource spare, boolean mayWaitForever)
            throws SQLException, InterruptedException {
        ConnectionRace race = new ConnectionRace();
        try {
            return race.awaitWinner(pool, spare, mayWaitForever);
        } catch (InterruptedException e) {
            race.winner.thenAccept(JdbcUtils::closeConnection);
            throw e;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
        } finally {
            race.winner.cancel(false);
            race.borrowers.forEach(Thread::interrupt);
        }
    }

    private Connection awaitWinner(DataSource pool, DataSource spare, boolean mayWaitForever)
            throws InterruptedException, ExecutionException {
        startBorrowing(pool, winner::completeExceptionally);
        try {
            return winner.get(HEAD_START_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException stillFull) {
            startBorrowing(
                    spare,
                    mayWaitForever
                            ? winner::completeExceptionally
                            : failure -> log.debug("No spare connection was borrowed", failure));
            return winner.get();
        }
    }

    /** Uses a platform thread, because the callers may have pinned every carrier. */
    private void startBorrowing(DataSource source, Consumer<Throwable> onFailure) {
        Runnable borrow = () -> {
            try {
                Connection connection = source.getConnection();
                if (!winner.complete(connection)) {
                    connection.close();
                }
            } catch (SQLException | RuntimeException | Error e) {
                onFailure.accept(e);
            }
        };
        borrowers.add(Thread.ofPlatform()
                .daemon()
                .name("bookpost-spare-borrower")
                .inheritInheritableThreadLocals(false)
                .start(borrow));
    }
}
