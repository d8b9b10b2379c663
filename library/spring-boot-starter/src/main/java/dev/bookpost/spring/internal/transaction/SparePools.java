package dev.bookpost.spring.internal.transaction;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Connections for threads that already hold one of the application's. If all of them waited for a second one from the
 * same pool, none would ever get it. This class needs HikariCP.
 *
 * <p>The dispatcher stays on the application's pool, because the metrics and credentials are there.
 */
@NullMarked
final class SparePools implements AutoCloseable {

    private static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(10);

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
