package dev.bookpost.tests.spring.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.TransactionalOutbox;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.spring.SpringHost;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.HikariCheckpointRestoreLifecycle;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The starter never waits for the application's pool while holding one of its connections, and writes to the primary. */
@Tag("slow")
class SpringConnectionsTest extends SpringHost {

    private static final ThreadLocal<String> ROUTE = new ThreadLocal<>();

    private void send() {
        context.getBean(JavaMailSender.class).send(message(ANN));
    }

    private static TransactionTemplate transaction(DataSource dataSource, boolean readOnly) {
        TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(dataSource));
        transaction.setReadOnly(readOnly);
        return transaction;
    }

    private static DataSource routing(DataSource primary, DataSource other, BooleanSupplier usesOther) {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return usesOther.getAsBoolean();
            }
        };
        routing.setTargetDataSources(Map.of(false, primary, true, other));
        routing.afterPropertiesSet();
        return new LazyConnectionDataSourceProxy(routing);
    }

    /** Stands for a pool other than HikariCP. */
    private static DataSource opaque(DataSource dataSource) {
        return new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return dataSource.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) {
                throw new UnsupportedOperationException();
            }
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_hundred_threads_send_from_read_only_transactions_that_fill_the_pool(boolean isHikari) throws Exception {
        HikariDataSource hikari = pool(DATABASE_URL, isHikari ? 4 : 5);
        hikari.setConnectionTimeout(60_000); // the last thread waits for all others, and a deadlock still times out
        DataSource small = isHikari ? hikari : opaque(hikari);
        start(small, beans -> {});
        CountDownLatch poolIsFull = new CountDownLatch(4);
        Callable<Object> request = () -> transaction(small, true).execute(status -> {
            poolIsFull.countDown();
            Eventually.until(() -> poolIsFull.getCount() == 0);
            send();
            return context.getBean(MailOutbox.class).status(UUID.randomUUID());
        });

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Object> result : threads.invokeAll(Collections.nCopies(100, request))) {
                result.get();
            }
        }

        assertThat(awaitAccepted(100)).hasSize(100);
    }

    @Test
    void emails_are_written_to_the_primary_whatever_is_routed_to_a_replica() {
        HikariDataSource replica = pool(DATABASE_URL, 1);
        replica.setConnectionInitSql("set default_transaction_read_only = on");
        DataSource routed = routing(
                pool,
                replica,
                () -> TransactionSynchronizationManager.isCurrentTransactionReadOnly() || ROUTE.get() != null);
        start(routed, beans -> {});

        transaction(routed, true).executeWithoutResult(status -> send());
        ROUTE.set("replica");
        try {
            send();
        } finally {
            ROUTE.remove();
        }

        assertThat(awaitAccepted(2)).hasSize(2);
    }

    @Test
    void a_transaction_on_a_tenants_database_is_refused_because_nothing_would_send_its_emails() {
        HikariDataSource tenant = pool(Sql.emptyDatabase().url(), 2);
        MailOutbox.builder(tenant).build().close();
        DataSource routed = routing(pool, tenant, () -> ROUTE.get() != null);
        start(routed, beans -> {});

        ROUTE.set("tenant");
        try {
            assertThatThrownBy(() -> transaction(routed, false).executeWithoutResult(status -> send()))
                    .hasMessageContaining("another database");
            send();
        } finally {
            ROUTE.remove();
        }

        assertThat(awaitAccepted(1)).hasSize(1);
    }

    /** Such a router, like that of MyBatis-Plus, does not extend Spring's. */
    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void any_router_that_follows_the_thread_leaves_the_email_where_it_is_sent(boolean otherHasTables, boolean isLazy) {
        HikariDataSource other = pool(Sql.emptyDatabase().url(), 2);
        if (otherHasTables) {
            MailOutbox.builder(other).build().close();
        }
        DataSource router = new DelegatingDataSource(pool) {
            @Override
            public DataSource getTargetDataSource() {
                return ROUTE.get() == null ? pool : other;
            }
        };
        DataSource routed = isLazy ? new LazyConnectionDataSourceProxy(router) : router;
        start(routed, beans -> {});

        ROUTE.set("other");
        try {
            send();
            transaction(routed, true).executeWithoutResult(status -> send());
            assertThatThrownBy(() -> transaction(routed, false).executeWithoutResult(status -> send()))
                    .hasMessageContaining("another database");
            assertThat(context.getBean(JdbcMailOutbox.class)
                            .list(Set.of(MailState.values()), null, 10)
                            .items())
                    .hasSize(2);
        } finally {
            ROUTE.remove();
        }

        assertThat(awaitAccepted(2)).hasSize(2);
    }

    /** A send from a bean's constructor creates the outbox on that thread. */
    @Test
    void an_outbox_that_is_created_on_a_routed_thread_still_uses_the_default_database() {
        Sql other = Sql.emptyDatabase();
        HikariDataSource otherPool = pool(other.url(), 2);
        DataSource router = new DelegatingDataSource(pool) {
            @Override
            public DataSource getTargetDataSource() {
                return ROUTE.get() == null ? pool : otherPool;
            }
        };

        ROUTE.set("other");
        try {
            start(router, beans -> {});
            send();
        } finally {
            ROUTE.remove();
        }

        assertThat(other.count("pg_namespace where nspname = 'bookpost'")).isZero();
        assertThat(awaitAccepted(1)).hasSize(1);
    }

    @Test
    void a_transaction_of_another_data_source_is_told_which_manager_to_use() {
        start();
        TransactionalOutbox emails = context.getBean(TransactionalOutbox.class);
        TransactionTemplate other = transaction(pool(DATABASE_URL, 1), false);

        for (Runnable call : List.<Runnable>of(this::send, () -> emails.enqueue(welcome(ANN)))) {
            assertThatThrownBy(() -> other.executeWithoutResult(status -> call.run()))
                    .hasMessageContainingAll("transaction manager", "bookpost.outbox.data-source")
                    .hasMessageNotContaining("Call this from a @Transactional method");
        }
        assertThatThrownBy(() -> emails.enqueue(welcome(ANN))).hasMessageContaining("@Transactional method");
    }

    @Test
    void a_refused_login_is_explained_without_a_stack_trace() {
        HikariDataSource refused = pool(DATABASE_URL + "&user=nobody", 1);

        try (LogRecorder log = new LogRecorder("ROOT")) {
            assertThatThrownBy(() -> start(refused, beans -> {}))
                    .hasRootCauseInstanceOf(SQLException.class)
                    .satisfies(
                            thrown -> assertThat(Causes.of(thrown)).noneMatch(OutboxSetupException.class::isInstance));

            assertThat(log.messages())
                    .filteredOn(line -> line.contains("APPLICATION FAILED TO START"))
                    .singleElement()
                    .asString()
                    .contains("could not connect", "nobody")
                    .doesNotContain("JdbcMailOutbox");
        }
    }

    @Test
    void another_url_for_the_same_database_is_accepted() {
        DataSource routed = routing(pool, pool(DATABASE_URL + "&ApplicationName=other", 1), () -> ROUTE.get() != null);
        start(routed, beans -> {});

        ROUTE.set("other");
        try {
            transaction(routed, false).executeWithoutResult(status -> send());
        } finally {
            ROUTE.remove();
        }

        assertThat(awaitAccepted(1)).hasSize(1);
    }

    @Test
    void a_job_that_exits_at_once_still_sends_its_emails() {
        JavaMailSender sender = start("bookpost.outbox.max-per-second=40", "bookpost.outbox.shutdown-wait=2m");
        sender.send(Collections.nCopies(20, message(ANN)).toArray(SimpleMailMessage[]::new));

        context.close();

        assertThat(provider.accepted).hasSize(20);
    }

    @Test
    void emails_that_cannot_be_sent_before_shutdown_are_counted_in_a_warning() {
        provider.answer("MAIL", "421 4.3.2 Unavailable");
        start().send(message(ANN, "bob@mail.example"));

        try (LogRecorder log = new LogRecorder("ROOT")) {
            context.close();

            assertThat(log.messages()).anyMatch(line -> line.contains("2 emails are still queued"));
        }
    }

    @Test
    void sending_outside_a_transaction_is_logged_once_for_each_call_site() {
        start();
        try (LogRecorder log = new LogRecorder("ROOT")) {
            send();
            send();
            transaction(pool, false)
                    .executeWithoutResult(
                            status -> context.getBean(JavaMailSender.class).send(message(ANN)));
            context.getBean(JavaMailSender.class).send(message(ANN));

            assertThat(log.messages())
                    .filteredOn(line -> line.contains("not atomic"))
                    .hasSize(2)
                    .allMatch(line -> line.contains("SpringConnectionsTest.java:"));
        }
    }

    @Test
    void with_a_dispatcher_for_each_tenant_emails_stay_in_their_tenants_database() {
        Sql tenantDatabase = Sql.emptyDatabase();
        HikariDataSource tenant = pool(tenantDatabase.url(), 2);
        MailOutbox.builder(tenant).build().close();
        DataSource routed = routing(pool, tenant, () -> ROUTE.get() != null);
        start(routed, beans -> {}, "bookpost.outbox.dispatch=false");

        ROUTE.set("tenant");
        try {
            send();
            transaction(routed, true).executeWithoutResult(status -> send());
            transaction(routed, false).executeWithoutResult(status -> send());
        } finally {
            ROUTE.remove();
        }

        assertThat(tenantDatabase.count("bookpost.email")).isEqualTo(3);
    }

    /** MyBatis-Plus's router unwraps to the thread's pool. Others unwrap to their default, or to nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"routed pool", "default pool", "nothing"})
    void with_any_router_a_read_only_transaction_leaves_the_email_with_its_tenant(String unwrapsTo) {
        Sql tenantDatabase = Sql.emptyDatabase();
        HikariDataSource tenant = pool(tenantDatabase.url(), 2);
        MailOutbox.builder(tenant).build().close();
        DataSource router = new DelegatingDataSource(pool) {
            @Override
            public DataSource getTargetDataSource() {
                return ROUTE.get() != null && unwrapsTo.equals("routed pool") ? tenant : pool;
            }

            @Override
            public Connection getConnection() throws SQLException {
                return (ROUTE.get() == null ? pool : tenant).getConnection();
            }
        };
        DataSource routed = unwrapsTo.equals("nothing") ? opaque(router) : router;
        start(routed, beans -> {}, "bookpost.outbox.dispatch=false");

        transaction(routed, true).executeWithoutResult(status -> send());
        ROUTE.set("tenant");
        try {
            transaction(routed, true).executeWithoutResult(status -> send());
        } finally {
            ROUTE.remove();
        }

        assertThat(tenantDatabase.count("bookpost.email")).isOne();
        assertThat(outbox.sendDue()).isOne();
    }

    /** That is what a checkpoint and a restore do. Spring Boot registers the pool's lifecycle after ours. */
    @Test
    void sending_resumes_after_a_pool_that_was_suspended() {
        HikariDataSource suspended = pool(DATABASE_URL, 3);
        suspended.setAllowPoolSuspension(true);
        start(
                suspended,
                beans -> beans.addBeanFactoryPostProcessor(factory -> beans.registerBean(
                        HikariCheckpointRestoreLifecycle.class,
                        () -> new HikariCheckpointRestoreLifecycle(suspended, beans))));
        context.stop();

        Thread restore = Thread.ofPlatform().daemon().start(context::start);
        try {
            Eventually.until(() -> !restore.isAlive());
        } finally {
            suspended.getHikariPoolMXBean().resumePool();
        }

        send();
        assertThat(awaitAccepted(1)).hasSize(1);
    }

    @Test
    void an_outbox_bean_of_the_application_also_writes_to_the_primary() {
        HikariDataSource replica = pool(DATABASE_URL, 1);
        replica.setConnectionInitSql("set default_transaction_read_only = on");
        DataSource routed = routing(pool, replica, TransactionSynchronizationManager::isCurrentTransactionReadOnly);
        start(
                routed,
                beans ->
                        beans.registerBean(JdbcMailOutbox.class, () -> builder().build()));

        transaction(routed, true).executeWithoutResult(status -> send());

        assertThat(awaitAccepted(1)).hasSize(1);
    }

    @Test
    void an_application_with_two_data_sources_can_declare_both_outbox_beans() {
        start(pool, beans -> {
            beans.registerBean("other", DataSource.class, () -> pool(DATABASE_URL, 1));
            beans.registerBean(JdbcMailOutbox.class, () -> builder().build());
            beans.registerBean(
                    TransactionalOutbox.class, () -> new TransactionalOutbox(beans.getBean(MailOutbox.class), pool));
        });

        send();

        assertThat(awaitAccepted(1)).hasSize(1);
    }
}
