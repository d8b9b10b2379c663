package dev.bookpost.spring.internal.transaction;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.ReflectionUtils;

/**
 * Asks the application's pool what JDBC cannot, such as whether it has a connection left. A wrapper or a subclass with its own
 * {@code getConnection} is not known, because that may set a role or a tenant's schema, which a spare connection would lack.
 */
@NullMarked
final class KnownPools {

    /** The names of a pool's getters. */
    private record Counts(String inUse, String limit) {}

    private static final Map<String, Counts> OTHER_POOLS = Map.of(
            "com.alibaba.druid.pool.DruidDataSource", new Counts("getActiveCount", "getMaxActive"),
            "org.apache.commons.dbcp2.BasicDataSource", new Counts("getNumActive", "getMaxTotal"),
            "org.apache.tomcat.dbcp.dbcp2.BasicDataSource", new Counts("getNumActive", "getMaxTotal"),
            "org.apache.tomcat.jdbc.pool.DataSourceProxy", new Counts("getActive", "getMaxActive"));

    private KnownPools() {}

    static boolean isKnown(DataSource pool) {
        Class<?> lender = Wrappers.lenderOf(pool);
        return lender == HikariDataSource.class || OTHER_POOLS.containsKey(lender.getName());
    }

    /** Returns the pool's {@code removeAbandonedTimeout}, whether or not {@code removeAbandoned} is on. */
    static Optional<Duration> abandonedTimeout(DataSource pool) {
        return Optional.of(read(pool.getClass(), "getRemoveAbandonedTimeout", pool))
                .filter(seconds -> seconds > 0)
                .map(Duration::ofSeconds);
    }

    static boolean isFull(DataSource pool) {
        Class<?> lender = Wrappers.lenderOf(pool);
        if (lender == HikariDataSource.class) {
            return isHikariFull((HikariDataSource) pool);
        }
        Counts counts = OTHER_POOLS.get(lender.getName());
        if (counts == null) {
            return false;
        }
        int limit = read(lender, counts.limit(), pool);
        return limit > 0 && read(lender, counts.inUse(), pool) >= limit; // DBCP can be unlimited
    }

    /** Only HikariCP is asked. The spare of another pool is already the first in line for its connections. */
    static boolean isHikariWithIdleConnection(DataSource pool) {
        return pool instanceof HikariDataSource hikari
                && hikari.isRunning()
                && hikari.getHikariPoolMXBean().getIdleConnections() > 0;
    }

    /** A connection that another thread is waiting for counts as taken. With none in use, as in an outage, a spare cannot help. */
    private static boolean isHikariFull(HikariDataSource pool) {
        HikariPoolMXBean started = pool.getHikariPoolMXBean();
        if (started == null) {
            return false;
        }
        int inUse = started.getActiveConnections();
        return inUse > 0 && inUse + started.getThreadsAwaitingConnection() >= pool.getMaximumPoolSize();
    }

    private static int read(Class<?> type, String getter, DataSource pool) {
        Method method = ReflectionUtils.findMethod(type, getter);
        return method != null && ReflectionUtils.invokeMethod(method, pool) instanceof Integer count ? count : 0;
    }
}
