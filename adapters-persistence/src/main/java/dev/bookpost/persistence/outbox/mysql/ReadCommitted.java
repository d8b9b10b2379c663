package dev.bookpost.persistence.outbox.mysql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** One transaction in READ COMMITTED. Closing it rolls back uncommitted work and restores the connection's settings. */
@NullMarked
final class ReadCommitted implements AutoCloseable {

    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    private final Connection connection;
    private final boolean isH2;
    private final boolean autoCommit;
    private final boolean needsTimeout;
    private int sessionIsolation = Connection.TRANSACTION_READ_COMMITTED;
    private boolean committed;

    ReadCommitted(Connection connection, boolean isH2) throws SQLException {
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
        try {
            if (!committed) {
                end("rollback");
            }
            if (isH2) {
                connection.setTransactionIsolation(sessionIsolation);
            }
            connection.setAutoCommit(autoCommit);
        } finally { // a firewall may reject the rollback
            if (needsTimeout && !connection.isClosed()) {
                connection.setNetworkTimeout(Runnable::run, 0);
            }
        }
    }
}
