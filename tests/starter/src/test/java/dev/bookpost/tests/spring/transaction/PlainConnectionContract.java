package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.spring.transaction.FailingDatabase.Failure;
import dev.bookpost.tests.spring.transaction.FailingDatabase.Injection;
import dev.bookpost.tests.store.StoreFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;

/** An application without Spring inserts an order, catches the outbox's exception, and commits. */
@Tag("slow")
@OnDatabases
class PlainConnectionContract extends StoreFixture {

    private int order;

    @BeforeParameterizedClassInvocation
    void createOrders() {
        Jdbc.query(database.pool, "create table shop_order (id int primary key)");
    }

    private boolean isOrderCommitted() {
        return Jdbc.count(database.pool, "shop_order where id = " + order) == 1;
    }

    @Test
    void on_a_plain_connection_a_caught_error_keeps_the_order_and_stores_no_recipient() throws SQLException {
        FailingDatabase failing = new FailingDatabase();
        failing.setUrl(database.url);
        for (OutgoingEmail email : List.of(
                welcome(ANN),
                welcome(ANN).dedupKey("one"),
                welcome(ANN).cc("bob@mail.example"),
                welcome(ANN).cc("bob@mail.example").dedupKey("two"))) {
            Throwable thrown;
            int statement = 0;
            do {
                database.empty();
                try (Connection connection = Jdbc.begin(failing)) {
                    Jdbc.query(connection, "insert into shop_order values (" + ++order + ")");
                    thrown = new Injection(Failure.ERROR, ++statement).during(() -> outbox.enqueue(connection, email));
                    connection.commit();
                }
                assertThat(isOrderCommitted()).as("statement %d", statement).isTrue();
                assertThat(database.emailsTo(ANN)).as("statement %d", statement).isEqualTo(thrown == null ? 1 : 0);
            } while (thrown != null);
            assertThat(statement).isGreaterThan(1);
        }
    }

    @Test
    void an_order_commits_after_its_email_has_met_a_lock_timeout() throws SQLException {
        UUID queued = commit(welcome("bob@mail.example"));
        try (Connection blocker = begin();
                Connection connection = DriverManager.getConnection(database.url)) {
            outbox.enqueue(blocker, welcome(ANN).dedupKey("order"));
            outbox.withdraw(blocker, queued);
            Jdbc.query(
                    connection,
                    database.url.startsWith("jdbc:m") ? "set innodb_lock_wait_timeout = 1" : "set lock_timeout = 50");
            connection.setAutoCommit(false);
            Jdbc.query(connection, "insert into shop_order values (" + ++order + ")");

            assertThatThrownBy(() -> outbox.enqueue(connection, welcome(ANN).dedupKey("order")))
                    .isInstanceOf(SQLException.class);
            assertThatThrownBy(() -> outbox.withdraw(connection, queued)).isInstanceOf(SQLException.class);
            connection.commit();
            blocker.rollback();
        }

        assertThat(isOrderCommitted()).isTrue();
        assertThat(database.emailsTo(ANN)).isZero();
    }
}
