package dev.bookpost.persistence.outbox.internal;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;

/** Runs a single query without the statements that begin and end a transaction. */
@NullMarked
public final class Autocommit {

    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    /** Reads from a connection, and does not close it. */
    public interface Query<T> {
        /** Returns the answer. */
        T run(Connection connection) throws SQLException;
    }

    private Autocommit() {}

    /** Returns the query's answer, and leaves the connection as it was found. */
    public static <T> T call(DataSource dataSource, Query<T> query) {
        try (Connection connection = dataSource.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            boolean needsTimeout = connection.getNetworkTimeout() == 0;
            try {
                if (needsTimeout) {
                    connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
                }
                if (!autoCommit) {
                    connection.setAutoCommit(true); // commits the pool's own settings, which a rollback would undo
                }
                return query.run(connection);
            } finally {
                if (!autoCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
                if (needsTimeout && !connection.isClosed()) {
                    connection.setNetworkTimeout(Runnable::run, 0);
                }
            }
        } catch (SQLException e) {
            throw new DataAccessException("Query failed", e);
        }
    }
}
