package dev.bookpost.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Keeps one connection of a pool whose settings cannot be copied, and lends it to one thread at a time.
 *
 * <p>A full pool has no replacement to give, so a background thread does not wait until one is needed. It replaces a connection
 * that has died. It also exchanges one that the pool would soon reclaim as abandoned, and borrows the new one first.
 */
@NullMarked
final class ReservedConnection extends AbstractDataSource implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ReservedConnection.class);

    private static final Duration CHECK_PERIOD = Duration.ofSeconds(2);
    private static final int CHECK_TIMEOUT_SECONDS = 5;
    private static final long CLOSE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A third of the shortest default of the known pools, for a pool that is behind a wrapper. */
    private static final Duration LONGEST_LIFETIME = Duration.ofSeconds(20);

    /** A pool that does not validate its connections lends the dead ones first. */
    private static final int BORROWS_PER_CHECK = 10;

    private final DataSource pool;
    private final Duration longestWait;
    private final Runnable afterEachCheck;
    private final Supplier<DataSource> successor;
    private final Thread keeper;
    private final BlockingQueue<Connection> idle = new ArrayBlockingQueue<>(1, true);
    private final Semaphore checkNow = new Semaphore(0);
    private final CountDownLatch firstCheck = new CountDownLatch(1);

    /** Only the first caller in line polls, so that callers keep their order. */
    private final Semaphore firstInLine = new Semaphore(1, true);

    /** It is either idle or lent. */
    private volatile @Nullable Connection reserved;

    private volatile @Nullable String url;
    private volatile @Nullable Exception lastFailure;
    private volatile boolean closed;
    private long reservedAtNanos;

    /** The successor serves the callers that are still waiting when this is closed. */
    ReservedConnection(DataSource pool, Duration longestWait, Runnable afterEachCheck, Supplier<DataSource> successor) {
        this.pool = pool;
        this.longestWait = longestWait;
        this.afterEachCheck = afterEachCheck;
        this.successor = successor;
        keeper = Thread.ofPlatform()
                .daemon()
                .name("bookpost-spare-keeper")
                .inheritInheritableThreadLocals(false)
                .unstarted(this::keep);
    }

    ReservedConnection start() {
        keeper.start();
        return this;
    }

    /** Waits until a connection is reserved, or that has failed once. */
    void awaitFirstCheck() {
        try {
            if (!firstCheck.await(longestWait.toNanos(), TimeUnit.NANOSECONDS)) {
                log.warn("No spare connection could be reserved yet");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the latest reserved connection had this URL. It is false if none could be reserved yet. */
    boolean leadsTo(String database) {
        return database.equals(url);
    }

    @Override
    public Connection getConnection() throws SQLException {
        long deadline = System.nanoTime() + longestWait.toNanos();
        try {
            while (!closed) {
                Connection connection = awaitIdle(deadline);
                if (connection != null && isAlive(connection)) {
                    return lend(connection);
                } else if (connection != null) {
                    discard(connection);
                } else if (!closed) {
                    throw timedOut(longestWait, lastFailure);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("Interrupted while waiting for a connection", e);
        }
        return successor.get().getConnection();
    }

    /** Returns null once the deadline has passed, or this is closed. */
    private @Nullable Connection awaitIdle(long deadline) throws InterruptedException {
        if (!firstInLine.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            return null;
        }
        try {
            Connection connection = idle.poll();
            while (connection == null && !closed && deadline - System.nanoTime() > 0) {
                connection = idle.poll(CLOSE_CHECK_NANOS, TimeUnit.NANOSECONDS);
            }
            return connection;
        } finally {
            firstInLine.release();
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    /** The same error as that of a spare pool of HikariCP. */
    static SQLException timedOut(Duration wait, @Nullable Throwable cause) {
        return new SQLTransientConnectionException(
                "bookpost-spare - Connection is not available, request timed out after " + wait.toMillis() + "ms",
                cause instanceof SQLException sql ? sql.getSQLState() : null,
                cause);
    }

    private Connection lend(Connection connection) throws SQLException {
        try {
            return LentConnection.of(connection, () -> takeBack(connection), () -> discard(connection));
        } catch (SQLException | RuntimeException e) {
            discard(connection);
            throw e;
        }
    }

    private void keep() {
        try {
            for (boolean isFirst = true; !closed; isFirst = false) {
                try {
                    check(isFirst);
                } catch (SQLException | RuntimeException e) {
                    lastFailure = e;
                    log.debug("Could not reserve a spare connection", e);
                }
                firstCheck.countDown();
                afterEachCheck.run();
                if (checkNow.tryAcquire(
                        Math.min(CHECK_PERIOD.toNanos(), lifetime().toNanos()), TimeUnit.NANOSECONDS)) {
                    checkNow.drainPermits();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void check(boolean isFirst) throws SQLException {
        Connection resting = idle.poll();
        if (resting != null && isAlive(resting)) {
            takeBack(resting);
        } else if (resting != null) {
            discard(resting);
        }
        boolean wasLost = reserved == null && !isFirst;
        if (reserved == null
                || System.nanoTime() - reservedAtNanos >= lifetime().toNanos()) {
            Connection fresh = borrowLive();
            url = Wrappers.urlOf(fresh);
            replaceWith(fresh);
            reservedAtNanos = System.nanoTime();
            lastFailure = null;
            if (wasLost) {
                log.info("The spare connection was lost, and has been replaced");
            }
        }
    }

    private Duration lifetime() {
        return KnownPools.abandonedTimeout(pool)
                .map(timeout -> timeout.dividedBy(3))
                .filter(third -> third.compareTo(LONGEST_LIFETIME) < 0)
                .orElse(LONGEST_LIFETIME);
    }

    private Connection borrowLive() throws SQLException {
        for (int i = 0; i < BORROWS_PER_CHECK; i++) {
            Connection connection = pool.getConnection();
            if (isAlive(connection)) {
                return connection;
            }
            JdbcUtils.closeConnection(connection);
        }
        throw new SQLTransientConnectionException("The application's pool lends only broken connections");
    }

    static boolean isAlive(Connection connection) {
        try {
            return connection.isValid(CHECK_TIMEOUT_SECONDS);
        } catch (SQLException | RuntimeException reclaimed) {
            return false;
        }
    }

    /** If the old connection is lent, it goes back to the pool when its borrower has finished. */
    private void replaceWith(@Nullable Connection fresh) {
        Connection old;
        synchronized (this) {
            old = idle.poll();
            reserved = closed ? null : fresh;
        }
        JdbcUtils.closeConnection(old);
        if (fresh != null) {
            takeBack(fresh);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a pool's proxy may refuse equals
    private void takeBack(Connection connection) {
        synchronized (this) {
            if (connection == reserved) {
                idle.add(connection);
                return;
            }
        }
        JdbcUtils.closeConnection(connection);
    }

    @SuppressWarnings("ReferenceEquality") // a pool's proxy may refuse equals
    private void discard(Connection broken) {
        synchronized (this) {
            if (broken == reserved) {
                reserved = null;
            }
        }
        JdbcUtils.closeConnection(broken);
        checkNow.release();
    }

    @Override
    public void close() {
        closed = true;
        replaceWith(null);
        keeper.interrupt();
    }
}
