package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

/** Creating the tables beside the application's own, where DDL cannot be rolled back. */
@Tag("slow")
@OnDatabases({Dbms.H2, Dbms.MARIADB, Dbms.MYSQL})
class MigrationContract {

    private HikariDataSource pool;

    @Parameter
    Dbms dbms;

    @BeforeEach
    void open() {
        pool = Jdbc.pool(dbms.createDatabase(), 4);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private void assertWorks(MailOutboxBuilder builder) throws SQLException {
        try (MailOutbox outbox = builder.gateway(new FakeGateway())
                        .from("hello@shop.example")
                        .build();
                Connection connection = Jdbc.begin(pool)) {
            outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN).dedupKey("once"));
            connection.commit();
            assertThat(outbox.sendDue()).isEqualTo(1);
            assertThat(builder.isMigrated()).isTrue();
        }
    }

    @Test
    void two_outboxes_with_different_prefixes_share_nothing_with_each_other_or_the_application() throws SQLException {
        Jdbc.query(pool, "create table email (theirs int)");
        assertThat(MailOutbox.builder(pool).isMigrated()).isFalse();

        assertWorks(MailOutbox.builder(pool));
        assertWorks(MailOutbox.builder(pool).schema("x".repeat(40)));

        assertThatThrownBy(() -> MailOutbox.builder(pool).schema("x".repeat(41)).build())
                .hasMessageContaining("at most 40 characters");
    }

    @Test
    void a_prefix_is_not_confused_with_an_alias() throws SQLException {
        try (JdbcMailOutbox outbox = MailOutbox.builder(pool)
                        .schema("first")
                        .gateway(new FakeGateway())
                        .from("hello@shop.example")
                        .build();
                Connection connection = Jdbc.begin(pool)) {
            outbox.enqueue(
                    connection,
                    StoreFixture.welcome(StoreFixture.ANN).group("a").dueAt(Instant.parse("2100-01-01T00:00:00Z")));
            outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN).group("b"));
            connection.commit();

            assertThat(outbox.sendDue()).isEqualTo(1);
        }
    }

    @Test
    void a_migration_that_was_interrupted_continues() throws SQLException {
        MailOutbox.builder(pool).build().close();
        Jdbc.query(pool, "drop table bookpost_alert");
        Jdbc.query(pool, "delete from bookpost_flyway");

        assertWorks(MailOutbox.builder(pool));
        assertThat(Jdbc.count(pool, "bookpost_alert")).isZero();
    }

    @Test
    void a_migration_that_failed_continues_once_the_cause_is_fixed() throws SQLException {
        Jdbc.query(pool, "create table bookpost_control (in_the_way int)");
        assertThatThrownBy(() -> MailOutbox.builder(pool).build()).isInstanceOf(OutboxStoreException.class);
        assertThat(MailOutbox.builder(pool).isMigrated()).isFalse();

        Jdbc.query(pool, "drop table bookpost_control");

        assertWorks(MailOutbox.builder(pool));
    }

    @Test
    void a_blocked_migration_lets_others_enqueue_and_finishes_afterwards() throws SQLException {
        MailOutbox running = MailOutbox.builder(pool).from("hello@shop.example").build();
        Jdbc.query(pool, "alter table bookpost_email drop column act");
        Jdbc.query(pool, "delete from bookpost_flyway");
        CompletableFuture<Void> upgrade;
        try (LogRecorder log = new LogRecorder("dev.bookpost.db");
                Connection blocker = Jdbc.begin(pool)) {
            running.enqueue(blocker, StoreFixture.welcome(StoreFixture.ANN));
            upgrade = CompletableFuture.runAsync(
                    () -> MailOutbox.builder(pool).build().close());
            Eventually.until(() -> log.messages().stream().anyMatch(line -> line.contains("migration is blocked")));

            try (Connection other = Jdbc.begin(pool)) {
                running.enqueue(other, StoreFixture.welcome(StoreFixture.ANN));
                other.commit();
            }
            assertThat(upgrade).isNotDone();
            blocker.commit();
        }

        upgrade.join();
        assertThat(Jdbc.count(pool, "bookpost_email where act is null")).isEqualTo(2);
    }

    /** A table without its grant fails in the same way. */
    @Test
    void every_table_that_sending_needs_must_be_usable_for_the_outbox_to_count_as_migrated() throws SQLException {
        MailOutbox.builder(pool).build().close();
        List<String> tables = new ArrayList<>();
        try (Connection connection = pool.getConnection();
                ResultSet found = connection
                        .getMetaData()
                        .getTables(connection.getCatalog(), connection.getSchema(), "%", null)) {
            while (found.next()) {
                tables.add(found.getString("TABLE_NAME"));
            }
        }
        tables.removeIf("bookpost_flyway"::equalsIgnoreCase);

        assertThat(tables).isNotEmpty().allSatisfy(table -> {
            Jdbc.query(pool, "alter table " + table + " rename to elsewhere");
            boolean isOptional = table.matches("(?i)bookpost_(kept|copy|origin|event)");
            assertThat(MailOutbox.builder(pool).isMigrated()).as(table).isEqualTo(isOptional);
            Jdbc.query(pool, "alter table elsewhere rename to " + table);
        });
    }
}
