package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.persistence.jdbc.OwnConnections;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;

/** Runs statements without the ones that begin and end a transaction. */
@NullMarked
public final class Autocommit {

    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    private Autocommit() {}

    /** Returns the query's answer, and leaves the connection as it was found. */
    public static <T> T call(DataSource dataSource, OwnConnections.Work<T> query) {
        try {
            return OwnConnections.call(dataSource, connection -> run(connection, query));
        } catch (SQLException e) {
            throw new DataAccessException("Query failed", e);
        }
    }

    private static <T> T run(Connection connection, OwnConnections.Work<T> query) throws SQLException {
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
    }
}
