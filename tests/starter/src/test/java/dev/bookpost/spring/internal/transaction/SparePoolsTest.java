package dev.bookpost.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronizationManager;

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
        Connection onlySpare = spares.getSecondConnection(pool);
        try (onlySpare) {
            FutureTask<String> schema = readSchema(pool);
            Eventually.until(() -> waitingForPool() == 1);

            held.close();

            assertThat(schema.get()).isEqualTo("PUBLIC");
        }
    }

    @Test
    void a_call_that_gets_neither_fails_with_the_pools_own_error() throws SQLException {
        Connection onlySpare = spares.getSecondConnection(pool);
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
        Connection onlySpare = spares.getSecondConnection(pool);
        try (onlySpare) {
            held = spares.getSecondConnection(pool);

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
                    () -> impatient.getSecondConnection(full),
                    () -> impatient.getPooledOrSpare(full),
                    () -> impatient.getSecondConnection(unknown),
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
            Connection first = spares.getSecondConnection(dbcp);
            Jdbc.query(first, "create table note (id int)");
            first.setAutoCommit(false);
            Jdbc.query(first, "insert into note values (1)");
            first.close();
            first.close();

            assertThat(first.isClosed()).isTrue();
            assertThatThrownBy(first::commit).isInstanceOf(SQLException.class);
            try (Connection second = spares.getSecondConnection(dbcp)) {
                assertThat(second.getAutoCommit()).isTrue();
                assertThat(Jdbc.query(second, "select id from note")).isEmpty();
            }
        }
    }

    @Test
    void an_open_view_keeps_its_tenant_although_the_router_unwraps_to_the_default_pool() throws SQLException {
        try (BasicDataSource tenant = tenant()) {
            DataSource router = router(pool, tenant);

            assertThat(secondUrlInOpenView(router, true)).isEqualTo(tenant.getUrl());
            assertThat(secondUrlInOpenView(router, false)).isEqualTo(tenant.getUrl());
        }
    }

    @Test
    void an_open_view_gets_the_reserved_connection_of_a_full_pool_behind_a_wrapper() throws SQLException {
        try (BasicDataSource dbcp = dbcp(2)) {
            dbcp.setMaxWait(Duration.ZERO);
            DataSource wrapper = new DelegatingDataSource(dbcp);
            spares.prepare(wrapper);

            assertThat(secondUrlInOpenView(wrapper, true)).isEqualTo(dbcp.getUrl());
        }
    }

    @Test
    void a_tenant_does_not_wait_for_the_default_database() throws SQLException {
        try (BasicDataSource unavailable = dbcp(2)) {
            unavailable.setUrl(pool.getJdbcUrl() + ";IFEXISTS=TRUE");

            assertTenantGetsASecondConnection(unavailable);
        }
    }

    @Test
    void a_tenant_does_not_ask_the_default_database_for_a_hikari_spare() throws SQLException {
        AtomicInteger attempts = new AtomicInteger();
        pool.setConnectionTimeout(250);
        pool.setDataSource(new DriverManagerDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                attempts.incrementAndGet();
                throw new SQLException("Connection refused");
            }
        });

        assertTenantGetsASecondConnection(pool);

        assertThat(attempts).hasValue(0);
    }

    @Test
    void a_tenant_is_served_if_the_default_database_fails_while_its_pool_is_in_use() throws SQLException {
        fillThePool();
        pool.setConnectionTimeout(250);
        pool.setUsername("revoked");

        assertTenantGetsASecondConnection(pool);
    }

    private void assertTenantGetsASecondConnection(DataSource unavailable) throws SQLException {
        try (BasicDataSource tenant = tenant();
                Connection own = tenant.getConnection();
                SparePools impatient = new SparePools(1, Duration.ofSeconds(5))) {
            DataSource router = router(unavailable, tenant);
            impatient.prepare(router);
            TransactionSynchronizationManager.bindResource(router, new ConnectionHolder(own));
            try (Connection second = impatient.getSecondOnSameRoute(router, new ThreadConnection(router))) {
                assertThat(second.getMetaData().getURL()).isEqualTo(tenant.getUrl());
            } finally {
                TransactionSynchronizationManager.unbindResource(router);
            }
        }
    }

    @Test
    void a_call_that_waits_for_a_reserved_connection_moves_on_when_that_is_closed() throws Exception {
        SparePools impatient = new SparePools(1, Duration.ofSeconds(5));
        try (BasicDataSource dbcp = dbcp(2);
                Connection onlySpare = impatient.getSecondConnection(dbcp)) {
            FutureTask<Connection> call = new FutureTask<>(() -> impatient.getSecondConnection(dbcp));
            Thread caller = Thread.ofPlatform().daemon().start(call);
            Eventually.until(() -> caller.getState() == Thread.State.TIMED_WAITING);

            impatient.close();

            try (Connection second = call.get()) {
                assertThat(second.isValid(0)).isTrue();
                assertThat(onlySpare.isValid(0)).isTrue();
            }
        }
    }

    private BasicDataSource tenant() {
        BasicDataSource tenant = dbcp(2);
        tenant.setUrl("jdbc:h2:mem:" + UUID.randomUUID());
        return tenant;
    }

    /** Routes the current thread to the tenant, but unwraps to the default pool. */
    private static DataSource router(DataSource defaultPool, DataSource tenant) {
        ThreadLocal<DataSource> route = ThreadLocal.withInitial(() -> defaultPool);
        route.set(tenant);
        return new DelegatingDataSource(defaultPool) {
            @Override
            public Connection getConnection() throws SQLException {
                return route.get().getConnection();
            }
        };
    }

    /** Binds an entity manager as open-in-view does. It keeps a connection from its first query on. */
    private String secondUrlInOpenView(DataSource dataSource, boolean hasQueried) throws SQLException {
        LocalContainerEntityManagerFactoryBean jpa = new LocalContainerEntityManagerFactoryBean();
        jpa.setDataSource(dataSource);
        jpa.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        jpa.setManagedTypes(PersistenceManagedTypes.of());
        jpa.afterPropertiesSet();
        try (EntityManagerFactory factory = jpa.getObject();
                EntityManager entities = factory.createEntityManager()) {
            if (hasQueried) {
                entities.createNativeQuery("select 1").getSingleResult();
            }
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
            try (Connection second = spares.getSecondOnSameRoute(dataSource, new ThreadConnection(dataSource))) {
                return second.getMetaData().getURL();
            } finally {
                TransactionSynchronizationManager.unbindResource(factory);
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
