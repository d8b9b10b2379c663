package dev.bookpost.tests.spring.pools;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.spring.PoolVersions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/**
 * One of the connection pools in docs/using/special-setups.md.
 *
 * @param settings those that JDBC lets another library change, and the size
 * @param reclaimAfterSeconds turns on {@code removeAbandoned} if it is called before the pool starts, and sets its timeout
 */
record TestPool(
        DataSource source,
        Supplier<List<?>> settings,
        IntSupplier inUse,
        IntConsumer reclaimAfterSeconds,
        Runnable validateOnBorrow,
        AutoCloseable closer)
        implements AutoCloseable {

    static final int SIZE = 8;

    /** No test may pass by a timeout. */
    private static final Duration WAIT = Eventually.LONGEST.plusSeconds(10);

    private static final int SWEEP_MILLIS = 200;

    static TestPool hikari(String url) {
        HikariDataSource pool = Jdbc.pool(url, SIZE);
        pool.setConnectionTimeout(WAIT.toMillis());
        return new TestPool(
                pool,
                () -> List.of(pool.getConnectionTimeout(), pool.getMaximumPoolSize()),
                () -> pool.isRunning() ? pool.getHikariPoolMXBean().getActiveConnections() : 0,
                seconds -> {
                    throw new UnsupportedOperationException();
                },
                () -> {}, // it always does
                pool);
    }

    static TestPool druid(String url) {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setMaxActive(SIZE);
        pool.setMaxWait(WAIT.toMillis());
        pool.setTestWhileIdle(false);
        pool.setValidationQuery("select 1");
        return new TestPool(
                pool,
                () -> List.of(pool.getMaxWait(), pool.getLoginTimeout(), pool.getMaxActive()),
                pool::getActiveCount,
                seconds -> {
                    pool.setRemoveAbandoned(true);
                    pool.setRemoveAbandonedTimeout(seconds);
                    pool.setTimeBetweenEvictionRunsMillis(SWEEP_MILLIS);
                },
                () -> pool.setTestOnBorrow(true),
                pool);
    }

    /** Tomcat's JNDI pool is DBCP in another package. */
    static TestPool dbcp(String url, String inPackage) {
        DataSource pool = BeanUtils.instantiateClass(
                ClassUtils.resolveClassName(inPackage + ".BasicDataSource", null), DataSource.class);
        BeanWrapperImpl bean = new BeanWrapperImpl(pool);
        bean.setPropertyValues(Map.of("url", url, "maxTotal", SIZE, "maxWait", WAIT));
        return new TestPool(
                pool,
                () -> List.of(bean.getPropertyValue("maxWaitDuration"), bean.getPropertyValue("maxTotal")),
                () -> requireNonNull(ReflectionTestUtils.<Integer>invokeMethod(pool, "getNumActive")),
                seconds -> {
                    bean.setPropertyValue("removeAbandonedOnMaintenance", true);
                    bean.setPropertyValue("removeAbandonedTimeout", seconds);
                    bean.setPropertyValue("durationBetweenEvictionRuns", Duration.ofMillis(SWEEP_MILLIS));
                },
                () -> {}, // its default
                (AutoCloseable) pool);
    }

    /** This pool does not reset a connection that is returned, so it shows whatever the outbox leaves behind. */
    static TestPool tomcat(String url) {
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setUrl(url);
        pool.setDriverClassName(DatabaseDriver.fromJdbcUrl(url).getDriverClassName());
        pool.setInitialSize(0);
        pool.setMinIdle(0);
        pool.setMaxIdle(SIZE);
        pool.setMaxActive(SIZE);
        pool.setMaxWait((int) WAIT.toMillis());
        pool.setValidationInterval(0);
        return new TestPool(
                pool,
                () -> List.of(pool.getMaxWait(), pool.getMaxActive()),
                pool::getActive,
                seconds -> {
                    pool.setRemoveAbandoned(true);
                    pool.setRemoveAbandonedTimeout(seconds);
                    pool.setTimeBetweenEvictionRunsMillis(SWEEP_MILLIS);
                },
                () -> pool.setTestOnBorrow(true),
                () -> pool.close(true));
    }

    /** Quarkus sets an exception sorter, which tells the pool that a connection is broken. Agroal has none by default. */
    static TestPool agroal(String url, String version, boolean hasExceptionSorter) {
        Map<String, String> settings = new HashMap<>(
                Map.of("jdbcUrl", url, "maxSize", String.valueOf(SIZE), "acquisitionTimeout", WAIT.toString()));
        if (hasExceptionSorter) {
            String database = url.startsWith("jdbc:postgresql") ? "PostgreSQL" : "MySQL";
            settings.put("exceptionSorter", "io.agroal.api.exceptionsorter." + database + "ExceptionSorter");
        }
        DataSource pool = PoolVersions.agroal(version, settings);
        return withoutControls(pool, (AutoCloseable) pool);
    }

    static TestPool tomcat(String url, String version) {
        DataSource pool = PoolVersions.tomcat(version);
        new BeanWrapperImpl(pool)
                .setPropertyValues(Map.of(
                        "url",
                        url,
                        "driverClassName",
                        DatabaseDriver.fromJdbcUrl(url).getDriverClassName(),
                        "initialSize",
                        0,
                        "minIdle",
                        0,
                        "maxIdle",
                        SIZE,
                        "maxActive",
                        SIZE,
                        "maxWait",
                        WAIT.toMillis()));
        return withoutControls(pool, () -> ReflectionTestUtils.invokeMethod(pool, "close", true));
    }

    private static TestPool withoutControls(DataSource pool, AutoCloseable closer) {
        return new TestPool(
                pool,
                () -> {
                    throw new UnsupportedOperationException();
                },
                () -> {
                    throw new UnsupportedOperationException();
                },
                seconds -> {
                    throw new UnsupportedOperationException();
                },
                () -> {
                    throw new UnsupportedOperationException();
                },
                closer);
    }

    TestPool behindLazyProxy() {
        return behind(new LazyConnectionDataSourceProxy(source));
    }

    /** A tracer wraps each connection and each statement. */
    TestPool behindTracer() {
        return behind(ProxyDataSourceBuilder.create(source).build());
    }

    private TestPool behind(DataSource wrapper) {
        return new TestPool(wrapper, settings, inUse, reclaimAfterSeconds, validateOnBorrow, closer);
    }

    @Override
    public void close() {
        assertThatCode(closer::close).doesNotThrowAnyException();
    }
}
