package dev.bookpost.persistence.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class ReadOnlyConnectionsTest {

    private final SQLException readOnly = new SQLException("cannot execute UPDATE in a read-only transaction", "25006");

    /** The driver's connections on which the work has failed. */
    private final Set<Connection> used = new HashSet<>();

    private void failWith(DataSource source, ReadOnlyConnections.Lender<Object> lender, SQLException failure) {
        assertThatThrownBy(() -> ReadOnlyConnections.retryingOnAnother(source, lender, borrowed -> {
                    used.add(borrowed.unwrap(Connection.class));
                    throw failure;
                }))
                .isSameAs(failure);
    }

    private int countEnded() throws SQLException {
        int ended = 0;
        for (Connection connection : used) {
            ended += connection.isClosed() ? 1 : 0;
        }
        return ended;
    }

    @Test
    @Tag("slow")
    void only_a_read_only_refusal_costs_connections_and_at_most_those_of_one_pool() throws SQLException {
        try (HikariDataSource pool = Jdbc.pool(Sql.emptyDatabase().url(), 3)) {
            ReadOnlyConnections.Lender<Object> lender = work -> {
                try (Connection connection = pool.getConnection()) {
                    return work.run(connection);
                }
            };
            failWith(pool, lender, new SQLException("could not extend file", "53100"));
            failWith(pool, lender, new SQLException("duplicate key", "23505"));
            assertThat(countEnded()).isZero();

            failWith(pool, lender, readOnly);

            assertThat(countEnded()).isEqualTo(3);
        }
    }

    @Test
    @Tag("slow")
    void a_connection_of_an_untested_pool_is_left_alone() throws SQLException {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(Sql.emptyDatabase().url());
        try (Connection only = database.getConnection()) {
            failWith(database, work -> work.run(only), readOnly);

            assertThat(Jdbc.query(only, "select 1")).containsExactly("1");
        }
    }

    @Test
    void the_budget_is_renewed_within_a_minute_but_not_for_a_transaction_that_has_used_it_up() {
        AtomicLong nanos = new AtomicLong();
        EvictionBudget budget = new EvictionBudget(2, nanos::get);
        assertThat(budget.tryTake(0)).isTrue();
        assertThat(budget.tryTake(0)).isTrue();

        nanos.set(Duration.ofSeconds(49).toNanos());
        assertThat(budget.tryTake(0)).isFalse();

        nanos.set(Duration.ofSeconds(50).toNanos());
        assertThat(budget.tryTake(2)).isFalse();
        assertThat(budget.tryTake(0)).isTrue();
    }
}
