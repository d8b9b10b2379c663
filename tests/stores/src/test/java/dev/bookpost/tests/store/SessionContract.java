package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jooq.tools.jdbc.JDBCUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The outbox works with what an application or an administrator has set on a MySQL or MariaDB session, or refuses to start. */
@OnDatabases({Dbms.MARIADB, Dbms.MYSQL})
class SessionContract extends StoreFixture {

    private HikariDataSource poolOfOne(String settings) {
        HikariDataSource pool = Jdbc.pool(database.url, 1);
        pool.setConnectionInitSql("set " + settings);
        return pool;
    }

    private MailOutboxBuilder builder(DataSource pool) {
        return MailOutbox.builder(pool).gateway(gateway).from("hello@shop.example");
    }

    private static void enqueue(MailOutbox outbox, Connection connection) throws SQLException {
        try (connection) {
            connection.setAutoCommit(false);
            outbox.enqueue(connection, welcome(ANN).cc("bob@mail.example").dedupKey("once"));
            connection.commit();
        }
    }

    /** Returns the name of another database, with an outbox of its own. */
    private String otherDatabase() {
        try (StoreUnderTest other = new StoreUnderTest(createDatabase())) {
            return Jdbc.query(other.pool, "select database()").getFirst();
        }
    }

    @Test
    void a_connection_that_was_switched_to_another_database_still_uses_this_outbox() throws SQLException {
        String other = otherDatabase();
        try (HikariDataSource one = Jdbc.pool(database.url, 1);
                JdbcMailOutbox own = builder(one).build()) {
            Connection switched = one.getConnection();
            switched.setCatalog(other); // the pool does not switch it back
            enqueue(own, switched);

            assertThat(database.store.stats().due()).isEqualTo(2);
            assertThat(own.sendDue()).isEqualTo(2);
            assertThat(database.store.stats().due()).isZero();
        }
    }

    @Test
    void after_a_start_without_the_database_a_switched_connection_does_not_choose_it() throws SQLException {
        AtomicBoolean available = new AtomicBoolean();
        DataSource pool = new DelegatingDataSource(database.pool) {
            @Override
            public Connection getConnection() throws SQLException {
                if (!available.get()) {
                    throw new SQLException("Connection is not available");
                }
                return super.getConnection();
            }
        };
        try (JdbcMailOutbox early = builder(pool).skipMigrations().build()) {
            available.set(true);
            Connection switched = DriverManager.getConnection(database.url);
            switched.setCatalog(otherDatabase());
            enqueue(early, switched);
        }

        assertThat(outbox.sendDue()).isEqualTo(2);
    }

    @Test
    void a_database_can_have_any_name() throws SQLException {
        String name = "Shop ?-" + UUID.randomUUID();
        String quoted = "`" + name + "`";
        dbms.server().query("create database " + quoted);
        try (HikariDataSource pool = Jdbc.pool(database.url, 2)) {
            pool.setConnectionInitSql("use " + quoted);
            try (JdbcMailOutbox own = builder(pool).build()) {
                enqueue(own, pool.getConnection());

                assertThat(own.sendDue()).isEqualTo(2);
            }
        } finally {
            dbms.server().query("drop database " + quoted);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void safe_updates_and_chained_transactions_stop_nothing(boolean autoCommit) throws SQLException {
        try (HikariDataSource one = poolOfOne("sql_safe_updates = 1, completion_type = 'CHAIN'")) {
            one.setAutoCommit(autoCommit);
            try (JdbcMailOutbox own = builder(one).build()) {
                enqueue(own, one.getConnection());
                assertThat(own.sendDue()).isEqualTo(2);
            }
            OutboxStore store = StoreUnderTest.mysqlStore(one, JDBCUtils.dialect(database.url));
            ProviderStatus status = new ProviderStatus("smtp", false, RelayState.REACHABLE, true, Instant.EPOCH, null);
            UUID dispatcher = UUID.randomUUID();
            for (int report = 0; report < 2; report++) {
                store.call(tx -> {
                    tx.deliveries().report(dispatcher, List.of(status));
                    return tx.report(dispatcher, new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                            .retryAt();
                });
            }
            StoreActions.setPaused(store, false);
            store.alerts().reserve("down", true);
            store.alerts().confirm("down", true);
            StoreActions.liftSuppression(store, new EmailAddress(ANN));
            store.erase(new EmailAddress(ANN));
            store.mailboxStatus().recordFailure("down");
            store.mailboxStatus().recordSuccess();

            assertThat(store.applyRetention(Duration.ZERO, 10)).isEqualTo(2);
            assertThat(database.mailboxErrors()).isEmpty();
        }
    }

    @Test
    void statement_logging_is_refused_at_the_start() {
        assumeTrue(dbms.server().query("select @@log_bin").equals(List.of("1")), "The server has no binary log");
        try (HikariDataSource one = poolOfOne("binlog_format = 'STATEMENT'");
                JdbcMailOutbox own = builder(one).build()) {
            assertThatThrownBy(own::start).hasMessageContaining("binlog_format");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "select, insert, update; DELETE",
                "select, insert, delete; UPDATE",
                "select, update, delete; INSERT"
            })
    void a_missing_privilege_is_refused_at_the_start(String granted, String missing) {
        String name = Jdbc.query(database.pool, "select database()").getFirst();
        String accounts = name + "@'%', " + name + "@'localhost'";
        dbms.server().query("create user " + accounts);
        dbms.server().query("grant " + granted + " on " + name + ".* to " + accounts);
        try (HikariDataSource pool = Jdbc.pool(MysqlServer.urlForUser(database.url, name), 1);
                JdbcMailOutbox own = builder(pool).skipMigrations().build()) {
            assertThatThrownBy(own::start).hasMessageContaining(missing + " command denied");
            assertThat(own.isRunning()).isFalse();
        } finally {
            dbms.server().query("drop user " + accounts);
        }
    }

    @Test
    void checking_the_tables_leaves_no_snapshot_in_a_pool_that_does_not_roll_back() throws SQLException {
        Jdbc.query(database.pool, "create table theirs (id int)");
        try (Connection kept = Jdbc.begin(database.pool)) {
            assertThat(builder(new SingleConnectionDataSource(kept, true)).isMigrated())
                    .isTrue();

            Jdbc.query(database.pool, "insert into theirs values (1)");

            assertThat(Jdbc.query(kept, "select id from theirs")).containsExactly("1");
        }
    }

    @Test
    void migrating_keeps_the_variables_of_the_session() {
        try (HikariDataSource pool = Jdbc.pool(createDatabase(), 3)) {
            pool.setConnectionInitSql("set @tenant = 'shop', lock_wait_timeout = 77");
            builder(pool).build().close();
            assertThat(builder(pool).isMigrated()).isTrue();

            assertThat(Jdbc.query(pool, "select concat(@tenant, @@lock_wait_timeout)"))
                    .containsExactly("shop77");
        }
    }
}
