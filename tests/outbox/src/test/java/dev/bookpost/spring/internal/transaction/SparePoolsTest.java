package dev.bookpost.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** While the application's pool is full, a spare connection must never make things worse than waiting for the pool. */
class SparePoolsTest {
    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    @AutoClose
    private final SparePools spares = new SparePools(1);

    @AutoClose
    private Connection held;

    @BeforeEach
    void configureThePool() {
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(Eventually.LONGEST.plusSeconds(10).toMillis());
    }

    private void fillThePool() throws SQLException {
        held = pool.getConnection();
    }

    @Test
    void a_wrapper_that_prepares_connections_is_not_bypassed() throws Exception {
        fillThePool();
        FutureTask<String> schema = readSchema(new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setSchema("INFORMATION_SCHEMA");
                return connection;
            }
        });
        Eventually.until(() -> schema.isDone() || waitingForPool() == 1);

        held.close();

        assertThat(schema.get()).isEqualTo("INFORMATION_SCHEMA");
    }

    @Test
    void a_call_that_gets_no_spare_keeps_its_place_in_the_pools_queue() throws Exception {
        fillThePool();
        Connection onlySpare = spares.getSecond(pool);
        try (onlySpare) {
            FutureTask<String> schema = readSchema(pool);
            Eventually.until(() -> waitingForPool() == 1);

            held.close();

            assertThat(schema.get()).isEqualTo("PUBLIC");
        }
    }

    @Test
    void a_call_that_gets_neither_fails_with_the_pools_own_error() throws SQLException {
        Connection onlySpare = spares.getSecond(pool);
        // This is the shortest that HikariCP allows. A pool that has started would notice it only after 30 seconds.
        pool.setConnectionTimeout(250);
        try (onlySpare) {
            fillThePool();

            assertThatThrownBy(() -> spares.getPooledOrSpare(pool))
                    .isInstanceOf(SQLTransientConnectionException.class)
                    .hasMessageStartingWith(pool.getPoolName());
        }
    }

    @Test
    void a_burst_is_served_by_the_spare_and_leaves_nothing_waiting() throws Exception {
        fillThePool();
        List<FutureTask<String>> calls =
                Stream.generate(() -> readSchema(pool)).limit(100).toList();

        for (FutureTask<String> call : calls) {
            assertThat(call.get()).isEqualTo("PUBLIC");
        }
        Eventually.until(() -> waitingForPool() == 0);
    }

    @Test
    void a_transaction_that_gets_no_spare_takes_an_idle_connection_of_the_pool() throws SQLException {
        pool.getConnection().close();
        pool.setConnectionTimeout(250);
        Connection onlySpare = spares.getSecond(pool);
        try (onlySpare) {
            held = spares.getSecond(pool);

            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isOne();
        }
    }

    /** With its defaults, it waits forever. */
    private BasicDataSource dbcp(int size) {
        BasicDataSource dbcp = new BasicDataSource();
        dbcp.setUrl(pool.getJdbcUrl());
        dbcp.setMaxTotal(size);
        return dbcp;
    }

    @Test
    void without_a_spare_no_call_waits_forever_for_a_full_pool() throws SQLException {
        try (BasicDataSource full = dbcp(1);
                Connection only = full.getConnection();
                SparePools impatient = new SparePools(1, Duration.ofMillis(100))) {
            DataSource unknown = new DelegatingDataSource(full);
            List<ThrowingCallable> calls = List.of(
                    () -> impatient.getSecond(full),
                    () -> impatient.getPooledOrSpare(full),
                    () -> impatient.getSecond(unknown),
                    () -> impatient.getSecondOnSameRoute(unknown, new ThreadConnection(unknown)));

            for (ThrowingCallable call : calls) {
                assertThatThrownBy(call)
                        .isInstanceOf(SQLTransientConnectionException.class)
                        .hasMessageContaining("request timed out after 100ms");
                assertThat(Thread.interrupted()).isFalse();
            }
            assertThat(only.isValid(0)).isTrue();
        }
    }

    @Test
    void a_reserved_connection_is_exchanged_before_the_pool_would_reclaim_it() throws SQLException {
        try (BasicDataSource dbcp = dbcp(2)) {
            dbcp.setRemoveAbandonedTimeout(Duration.ofSeconds(1));
            spares.prepare(dbcp);
            GenericObjectPool<?> counts = dbcp.getConnectionPool();

            Eventually.until(() -> counts.getReturnedCount() >= 5);

            assertThat(counts.getCreatedCount())
                    .as("the next one is borrowed first")
                    .isEqualTo(2);
            spares.close();
            Eventually.until(() -> dbcp.getNumActive() == 0);
        }
    }

    @Test
    void a_reserved_connection_is_rolled_back_and_unusable_after_it_was_closed() throws SQLException {
        try (BasicDataSource dbcp = dbcp(1)) {
            spares.prepare(dbcp);
            Connection first = spares.getSecond(dbcp);
            Jdbc.query(first, "create table note (id int)");
            first.setAutoCommit(false);
            Jdbc.query(first, "insert into note values (1)");
            first.close();
            first.close();

            assertThat(first.isClosed()).isTrue();
            assertThatThrownBy(first::commit).isInstanceOf(SQLException.class);
            try (Connection second = spares.getSecond(dbcp)) {
                assertThat(second.getAutoCommit()).isTrue();
                assertThat(Jdbc.query(second, "select id from note")).isEmpty();
            }
        }
    }

    private int waitingForPool() {
        return pool.getHikariPoolMXBean().getThreadsAwaitingConnection();
    }

    private FutureTask<String> readSchema(DataSource dataSource) {
        FutureTask<String> task = new FutureTask<>(() -> {
            try (Connection connection = spares.getPooledOrSpare(dataSource)) {
                return connection.getSchema();
            }
        });
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}
