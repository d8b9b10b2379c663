package dev.bookpost.persistence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs transactions on a data source that may be shared with other code or sit behind a transaction pooler. Nothing is
 * changed for the session or the role, and a call returns only if PostgreSQL has committed the work.
 */
@NullMarked
public final class JdbcTransactions {

    private static final Configuration UNQUALIFIED = QualifiedNames.in(null);
    private static final Set<String> DEADLOCK_OR_CONFLICT = Set.of("40P01", "40001");
    private static final int MAX_ATTEMPTS = 5;
    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    private final DataSource dataSource;
    private final Configuration names;
    private final List<String> settings = new ArrayList<>();

    /** Looks up tables and functions in the given schema, or on the data source's search path if it is null. */
    public JdbcTransactions(DataSource dataSource, @Nullable String schema) {
        this(UNQUALIFIED, dataSource);
        if (schema != null) {
            settings.add("set local search_path = " + names.dsl().render(DSL.quotedName(schema)));
        }
    }

    private JdbcTransactions(Configuration names, DataSource dataSource) {
        this.names = names;
        this.dataSource = dataSource;
        // Code that takes a lock and then reads must see what the previous holder committed.
        settings.add("set transaction isolation level read committed");
        // A frozen process must not keep its locks.
        settings.add("set local idle_in_transaction_session_timeout = '10s'");
        settings.add("set local lock_timeout = '10s'");
    }

    /**
     * Returns transactions that plan each query for the current size of its tables. A queue is empty for hours and then
     * full, and a plan that PostgreSQL cached while it was empty would scan the whole table for each row.
     */
    public static JdbcTransactions withCustomPlans(DataSource dataSource, @Nullable String schema) {
        JdbcTransactions transactions = new JdbcTransactions(dataSource, schema);
        transactions.settings.add("set local plan_cache_mode = force_custom_plan");
        return transactions;
    }

    /**
     * Returns transactions for claiming and settling, where planning each query would take a quarter of the database's
     * time. Plans are cached, and forced onto indexes so that they suit a table of any size. Every query must be written
     * so that the planner picks the right index even for an empty table; QueryPlansTest checks this.
     *
     * <p>They keep the search path and use {@link QualifiedNames}, so plain SQL must name the schema itself.
     */
    public static JdbcTransactions forDispatcher(DataSource dataSource, @Nullable String schema) {
        JdbcTransactions transactions = new JdbcTransactions(QualifiedNames.in(schema), dataSource);
        transactions.settings.add("set local plan_cache_mode = force_generic_plan");
        transactions.settings.add("set local enable_seqscan = off");
        transactions.settings.add("set local enable_bitmapscan = off");
        // Before PostgreSQL 18, a disabled scan that cannot be avoided looks expensive enough to be compiled.
        transactions.settings.add("set local jit = off");
        return transactions;
    }

    /**
     * Commits when the work returns and rolls back when it throws. After a deadlock the work runs again.
     *
     * @throws DataAccessException if the commit was not confirmed; after a lost connection it may still have happened
     */
    public <R extends @Nullable Object> R call(Function<DSLContext, R> work) {
        for (int attempt = 1; ; attempt++) {
            try {
                return callOnce(work);
            } catch (DataAccessException e) {
                if (attempt == MAX_ATTEMPTS || !DEADLOCK_OR_CONFLICT.contains(String.valueOf(e.sqlState()))) {
                    throw e;
                }
            }
        }
    }

    /** Avoids jOOQ's own transactions, which ask the server for the isolation level each time. */
    private <R extends @Nullable Object> R callOnce(Function<DSLContext, R> work) {
        try {
            return OwnConnections.call(dataSource, connection -> {
                try (OpenTransaction transaction = new OpenTransaction(connection)) {
                    TransactionConnection provider = new TransactionConnection(connection);
                    Configuration configuration = names.derive(provider).set(new TransactionSettings(settings));
                    R result = work.apply(configuration.dsl());
                    provider.sendDeferred();
                    transaction.commit();
                    return result;
                }
            });
        } catch (SQLException e) {
            throw new DataAccessException("Transaction failed", e);
        }
    }

    /** Runs one such transaction on this connection, without jOOQ. The first statement is sent together with the settings. */
    public void execute(Connection connection, String first, String... others) throws SQLException {
        try (OpenTransaction transaction = new OpenTransaction(connection)) {
            transaction.execute(String.join("; ", settings) + "; " + first);
            for (String sql : others) {
                transaction.execute(sql);
            }
            transaction.commit();
        }
    }

    /** Closing it rolls back uncommitted work and leaves the connection as it was found. */
    private static final class OpenTransaction implements AutoCloseable {

        private final Connection connection;
        private final boolean autoCommit;
        private final int networkTimeout;
        private boolean committed;

        OpenTransaction(Connection connection) throws SQLException {
            this.connection = connection;
            autoCommit = connection.getAutoCommit();
            networkTimeout = connection.getNetworkTimeout();
            if (networkTimeout == 0) {
                connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            }
            connection.setAutoCommit(false);
        }

        /**
         * The driver's own commit can report success without committing, in two ways. It runs a prepared statement by
         * name, and behind a pooler that name may be another client's ROLLBACK. And PostgreSQL answers COMMIT in an
         * aborted transaction with a rollback and no error. So COMMIT is sent as text, in one round trip with a command
         * that fails if the transaction is aborted. It checks deferred constraints, as COMMIT would, and needs no plan.
         */
        void commit() throws SQLException {
            execute("set constraints all immediate; commit");
            committed = true;
            connection.commit(); // Sends nothing, but pools and tracing wrappers expect the call.
        }

        private void execute(String sql) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }

        @Override
        public void close() throws SQLException {
            if (connection.isClosed()) {
                return;
            }
            if (!committed) {
                execute("rollback");
                connection.rollback();
            }
            connection.setAutoCommit(autoCommit);
            if (networkTimeout == 0) {
                connection.setNetworkTimeout(Runnable::run, 0);
            }
        }
    }
}
