package dev.bookpost.db.schema;

import static dev.bookpost.db.schema.FlywayConnections.call;
import static dev.bookpost.db.schema.FlywayConnections.proxy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets Flyway work inside our transaction by turning its commits and rollbacks into savepoint operations.
 *
 * <p>On its own, Flyway holds its lock on a second connection that idles in a transaction. That fails with a pool of
 * one connection and with idle timeouts, and it cannot be combined atomically with a restore or a data conversion.
 */
@NullMarked
final class NestedConnection implements InvocationHandler {

    private static final String NO_SUCH_SAVEPOINT = "3B001";

    private final Connection connection;
    private Savepoint lastCommit;

    private NestedConnection(Connection connection) throws SQLException {
        this.connection = connection;
        lastCommit = connection.setSavepoint();
    }

    /** Returns a data source whose connections all join the open transaction of the given one. */
    static DataSource dataSource(Connection connection) throws SQLException {
        Connection nested = proxy(Connection.class, new NestedConnection(connection));
        return proxy(DataSource.class, (self, method, arguments) -> switch (method.getName()) {
            case "getConnection" -> nested;
            case "toString", "hashCode", "equals" -> method.invoke(connection, arguments);
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        switch (method.getName()) {
            case "close", "setAutoCommit" -> {
                // The enclosing transaction owns the connection.
            }
            case "commit" -> {
                releaseLastCommit();
                lastCommit = connection.setSavepoint();
            }
            case "rollback" -> connection.rollback(lastCommit);
            default -> {
                return call(connection, method, arguments);
            }
        }
        return null;
    }

    /** With {@code cleanupSavepoints=true}, pgjdbc up to 42.7.9 has released it already. If the transaction is lost, the next call fails. */
    private void releaseLastCommit() throws SQLException {
        try {
            connection.releaseSavepoint(lastCommit);
        } catch (SQLException e) {
            if (!NO_SUCH_SAVEPOINT.equals(e.getSQLState())) {
                throw e;
            }
        }
    }
}
