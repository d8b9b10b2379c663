package dev.bookpost.spring.internal.transaction;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections for threads that may already hold one of the application's. If all of them waited for a second one from the
 * same pool, none would ever get it. This class needs HikariCP.
 */
@NullMarked
final class SparePools implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("dev.bookpost.spring.OutboxConnections");
    private static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(10);
    private static final long RECHECK_MILLIS = 20;
    private static final ThreadFactory BORROWERS = Thread.ofPlatform()
            .daemon()
            .name("outbox-spare")
            .inheritInheritableThreadLocals(false)
            .factory();

    private final int size;
    private final Map<DataSource, HikariDataSource> spares = new ConcurrentHashMap<>();

    SparePools(int size) {
        this.size = size;
    }

    void prepare(DataSource dataSource) {
        spareFor(dataSource);
    }

    Connection getConnection(DataSource dataSource) throws SQLException {
        return spareFor(dataSource).getConnection();
    }

    /**
     * Borrows from the application's pool, unless that is full. The thread may hold a connection that Spring does not know of.
     *
     * <p>The pool can fill up just after the check. That is no deadlock: the thread that took the last connection finds the pool
     * full, finishes with a spare, and returns its own.
     */
    Connection getPooledOrSpare(DataSource dataSource) throws SQLException {
        Optional<HikariDataSource> full =
                Wrappers.unwrap(dataSource, HikariDataSource.class).filter(SparePools::isFull);
        Connection spare = full.isPresent() ? awaitSpare(spareFor(dataSource), full.get()) : null;
        return spare == null ? dataSource.getConnection() : spare;
    }

    /** A connection that another thread is waiting for counts as taken. With none in use, as in an outage, a spare cannot help. */
    private static boolean isFull(HikariDataSource pool) {
        HikariPoolMXBean started = pool.getHikariPoolMXBean();
        if (started == null) {
            return false;
        }
        int inUse = started.getActiveConnections();
        return inUse > 0 && inUse + started.getThreadsAwaitingConnection() >= pool.getMaximumPoolSize();
    }

    /**
     * Waits for a spare only while the pool stays full, because a database at its connection limit would never grant one. Another
     * thread borrows it, as HikariCP has no timeout for a single call.
     */
    private static @Nullable Connection awaitSpare(DataSource spare, HikariDataSource pool) {
        CompletableFuture<Optional<Connection>> result = new CompletableFuture<>();
        Thread borrower = BORROWERS.newThread(() -> borrow(spare, result));
        borrower.start();
        try {
            while (borrower.isAlive() && isFull(pool)) {
                borrower.join(RECHECK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the application's pool reports it
        }
        if (result.complete(Optional.empty())) {
            borrower.interrupt();
        }
        return result.join().orElse(null);
    }

    private static void borrow(DataSource spare, CompletableFuture<Optional<Connection>> result) {
        try {
            Connection connection = spare.getConnection();
            if (!result.complete(Optional.of(connection))) {
                connection.close();
            }
        } catch (SQLException | RuntimeException e) {
            log.debug("No spare connection was borrowed, so the application's pool is used", e);
        }
    }

    private HikariDataSource spareFor(DataSource dataSource) {
        return spares.computeIfAbsent(
                dataSource,
                unused -> Wrappers.unwrap(dataSource, HikariDataSource.class)
                        .map(this::copyOf)
                        .orElseGet(() -> setAsideFrom(dataSource)));
    }

    /** Opens connections only while they are needed. */
    private HikariDataSource copyOf(HikariDataSource original) {
        HikariDataSource pool = PoolCopy.of(original);
        pool.setPoolName("bookpost-spare");
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(0);
        pool.setIdleTimeout(IDLE_MILLIS);
        pool.setInitializationFailTimeout(-1);
        pool.setRegisterMbeans(false);
        pool.setHealthCheckRegistry(null);
        if (pool.getMetricRegistry() != null) {
            pool.setMetricRegistry(null);
        }
        pool.setMetricsTrackerFactory(null);
        return pool;
    }

    /** The settings of another kind of pool cannot be copied completely, so one of its connections is kept. */
    private static HikariDataSource setAsideFrom(DataSource dataSource) {
        HikariConfig config = new HikariConfig();
        config.setPoolName("bookpost-spare");
        config.setDataSource(dataSource);
        config.setMaximumPoolSize(1);
        config.setInitializationFailTimeout(0); // connects at once, but also starts without the database
        return new HikariDataSource(config);
    }

    @Override
    public void close() {
        spares.values().forEach(HikariDataSource::close);
    }
}
