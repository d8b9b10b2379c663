package dev.bookpost.persistence.outbox.internal.mysql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DefaultConnectionProvider;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the store's own transactions in READ COMMITTED, which takes no gap locks, and leaves the connection as it was. */
@NullMarked
record OwnTransactions(DataSource dataSource, Configuration configuration) {

    private static final int MAX_ATTEMPTS = 5;
    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    /** Commits when the work returns and rolls back when it throws. After a deadlock the work runs again. */
    <R extends @Nullable Object> R call(Function<DSLContext, R> work) {
        for (int attempt = 1; ; attempt++) {
            try (Connection connection = dataSource.getConnection();
                    Open transaction = new Open(connection, configuration.family() == SQLDialect.H2)) {
                transaction.begin();
                R result = work.apply(on(connection));
                transaction.commit();
                return result;
            } catch (SQLException e) {
                throw new DataAccessException("Transaction failed", e);
            } catch (DataAccessException e) {
                if (attempt == MAX_ATTEMPTS || !Sql.isDeadlock(e)) {
                    throw e;
                }
            }
        }
    }

    void run(Consumer<DSLContext> work) {
        call(db -> {
            work.accept(db);
            return true;
        });
    }

    /** Returns a context that leaves the connection's transaction to its owner. */
    DSLContext on(Connection connection) {
        return configuration.derive(new DefaultConnectionProvider(connection)).dsl();
    }

    /** Closing it rolls back uncommitted work and restores the connection's settings. */
    private static final class Open implements AutoCloseable {

        private final Connection connection;
        private final boolean isH2;
        private final boolean autoCommit;
        private final boolean needsTimeout;
        private int sessionIsolation = Connection.TRANSACTION_READ_COMMITTED;
        private boolean committed;

        Open(Connection connection, boolean isH2) throws SQLException {
            this.connection = connection;
            this.isH2 = isH2;
            autoCommit = connection.getAutoCommit();
            needsTimeout = connection.getNetworkTimeout() == 0;
        }

        void begin() throws SQLException {
            if (needsTimeout) {
                connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            }
            if (!autoCommit) {
                end("rollback"); // the pool's own queries may have begun a transaction
            }
            connection.setAutoCommit(false);
            if (isH2) {
                sessionIsolation = connection.getTransactionIsolation();
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            } else {
                execute("set transaction isolation level read committed"); // only until the next COMMIT or ROLLBACK
            }
        }

        void commit() throws SQLException {
            end("commit");
            committed = true;
        }

        /**
         * Sent as text, because MariaDB's driver skips it if no table was read, and our isolation level would stay. The
         * options override the session's completion_type.
         */
        private void end(String command) throws SQLException {
            execute(isH2 ? command : command + " and no chain no release");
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
                end("rollback");
            }
            if (isH2) {
                connection.setTransactionIsolation(sessionIsolation);
            }
            connection.setAutoCommit(autoCommit);
            if (needsTimeout) {
                connection.setNetworkTimeout(Runnable::run, 0);
            }
        }
    }
}
