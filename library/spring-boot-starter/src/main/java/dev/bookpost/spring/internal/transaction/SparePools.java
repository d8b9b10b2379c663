package dev.bookpost.spring.internal.transaction;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Connections for threads that may already hold one of the application's. If all of them waited for a second one from the
 * same pool, none would ever get it. This class needs HikariCP.
 */
@NullMarked
final class SparePools implements AutoCloseable {

    private static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(10);

    /** Each race takes up to two threads, so a burst of virtual threads takes turns. */
    private final Semaphore races = new Semaphore(32, true);

    private final int size;
    private final Map<DataSource, HikariDataSource> spares = new ConcurrentHashMap<>();

    SparePools(int size) {
        this.size = size;
    }

    void prepare(DataSource dataSource) {
        spareFor(dataSource);
    }

    Connection getSpare(DataSource dataSource) throws SQLException {
        return spareFor(dataSource).getConnection();
    }

    /**
     * Borrows from the application's pool, or from a spare while that is full. The thread may hold a connection that Spring does not know of.
     *
     * <p>The pool can fill up just after the check. That is no deadlock: the thread that took the last connection finds the pool
     * full, finishes with a spare, and returns its own.
     */
    Connection getPooledOrSpare(DataSource dataSource) throws SQLException {
        DataSource pool = Wrappers.withoutLazyProxy(dataSource);
        if (!FullPools.isFull(pool)) {
            return dataSource.getConnection();
        }
        HikariDataSource spare = spareFor(pool);
        try {
            if (!races.tryAcquire(spare.getConnectionTimeout(), TimeUnit.MILLISECONDS)) {
                return pool.getConnection();
            }
            try {
                return ConnectionRace.run(pool, spare);
            } finally {
                races.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("Interrupted while waiting for a connection", e);
        }
    }

    private HikariDataSource spareFor(DataSource dataSource) {
        return spares.computeIfAbsent(
                Wrappers.withoutLazyProxy(dataSource),
                pool -> Wrappers.unwrap(pool, HikariDataSource.class)
                        .map(this::copyOf)
                        .orElseGet(() -> setAsideFrom(pool)));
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
        config.setDataSource(new UnchangedPool(dataSource));
        config.setMaximumPoolSize(1);

        config.setInitializationFailTimeout(0); // connects at once, but also starts without the database
        return new HikariDataSource(config);
    }

    @Override
    public void close() {
        spares.values().forEach(HikariDataSource::close);
    }
}
