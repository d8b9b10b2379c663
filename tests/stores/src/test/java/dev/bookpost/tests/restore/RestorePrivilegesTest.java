package dev.bookpost.tests.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recording a restore needs only the documented grants, and a role with fewer works as it did. */
class RestorePrivilegesTest {

    private final Sql database = Sql.emptyDatabase();
    private final String role = "shop_" + UUID.randomUUID().toString().substring(0, 8);
    private final FakeGateway gateway = new FakeGateway();

    @AutoClose
    private final HikariDataSource owner = Jdbc.pool(database.url(), 2);

    @AutoClose
    private final HikariDataSource shop = Jdbc.pool(database.url(), 2);

    private final OutboxTables tables = OutboxTables.of(owner);

    @BeforeEach
    void queueOneEmail() throws SQLException {
        try (JdbcMailOutbox outbox =
                        MailOutbox.builder(owner).from("hello@shop.example").build();
                Connection connection = Jdbc.begin(owner)) {
            outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN));
            connection.commit();
        }
        database.execute("create role %1$s; grant usage on schema bookpost to %1$s".formatted(role));
        shop.setConnectionInitSql("set role " + role);
    }

    private JdbcMailOutbox buildWith(String privileges) {
        database.execute("grant " + privileges + " on all tables in schema bookpost to " + role);
        return MailOutbox.builder(shop)
                .skipMigrations()
                .gateway(gateway)
                .from("hello@shop.example")
                .build();
    }

    @Test
    void the_documented_grants_are_enough() {
        tables.markRestored();

        buildWith("select, insert, update, delete").close();

        assertThat(tables.countSetAside()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert", "select, insert"})
    void a_role_that_may_only_enqueue_leaves_it_to_a_sender(String privileges) {
        tables.markRestored();

        buildWith(privileges).close();

        assertThat(tables.countSetAside()).isZero();
        assertThat(tables.isMarkedRestored()).isTrue();
    }

    @Test
    void a_role_that_may_not_read_the_heartbeats_still_sends() {
        try (JdbcMailOutbox outbox = buildWith("select, insert, update, delete")) {
            database.execute("revoke all on bookpost.outbox_dispatcher from " + role);

            assertThat(outbox.sendDue()).isOne();
        }
    }
}
