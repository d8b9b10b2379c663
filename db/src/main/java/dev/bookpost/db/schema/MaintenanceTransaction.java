package dev.bookpost.db.schema;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * A transaction for migrations, backups and restores, whose statements may take any time, or for a quick check before
 * them. It uses one connection and leaves no session state behind. Closing it rolls back uncommitted work.
 *
 * <p>Without a timeout, only TCP keepalive detects a lost connection.
 */
@NullMarked
public final class MaintenanceTransaction implements AutoCloseable {

    private static final int DEFAULT_NETWORK_TIMEOUT_MILLIS = 30_000;

    private final Connection connection;
    private final boolean autoCommit;
    private final int networkTimeout;

    private MaintenanceTransaction(Connection connection) throws SQLException {
        this.connection = connection;
        autoCommit = connection.getAutoCommit();
        networkTimeout = connection.getNetworkTimeout();
    }

    /** Begins a transaction that may change the schema, after all other such transactions have ended. */
    public static MaintenanceTransaction exclusive(DataSource database) throws SQLException {
        return beginWithoutTimeout(
                database, "read committed", "select pg_advisory_xact_lock(hashtext('dev.bookpost.migrations'))");
    }

    /** Begins a read-only transaction in which every query sees the same snapshot. */
    public static MaintenanceTransaction snapshot(DataSource database) throws SQLException {
        // With row security off, a policy that would hide rows raises an error instead.
        return beginWithoutTimeout(database, "repeatable read, read only", "set local row_security = off");
    }

    /** Begins a read-only transaction that fails if the database stops answering. */
    public static MaintenanceTransaction readOnlyWithTimeout(DataSource database) throws SQLException {
        return begin(database, "read committed, read only");
    }

    private static MaintenanceTransaction begin(DataSource database, String isolation) throws SQLException {
        Connection connection = database.getConnection();
        MaintenanceTransaction transaction;
        try {
            transaction = new MaintenanceTransaction(connection);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
        try {
            if (transaction.networkTimeout == 0) {
                connection.setNetworkTimeout(Runnable::run, DEFAULT_NETWORK_TIMEOUT_MILLIS);
            }
            connection.setAutoCommit(false);
            transaction.execute("set transaction isolation level " + isolation);
            // The idle timeout only runs between statements. It releases the locks of a frozen process.
            transaction.execute("""
                    set local statement_timeout = '30s';
                    set local lock_timeout = 0;
                    set local idle_in_transaction_session_timeout = '5min';
                    set local client_min_messages = warning;
                    select set_config(name, '0', true) from pg_settings where name = 'transaction_timeout'
                    """);
            return transaction;
        } catch (SQLException e) {
            throw transaction.closeAfter(e);
        }
    }

    private static MaintenanceTransaction beginWithoutTimeout(
            DataSource database, String isolation, String firstStatement) throws SQLException {
        MaintenanceTransaction transaction = begin(database, isolation);
        try {
            transaction.execute("set local statement_timeout = 0");
            transaction.connection.setNetworkTimeout(Runnable::run, 0);
            transaction.execute(firstStatement);
            return transaction;
        } catch (SQLException e) {
            throw transaction.closeAfter(e);
        }
    }

    /** A firewall's rejection leaves the connection usable, so the pool must get it back as it was. */
    private SQLException closeAfter(SQLException failure) {
        try {
            close();
        } catch (SQLException broken) {
            failure.addSuppressed(broken);
        }
        return failure;
    }

    /** Returns the connection. The caller must not commit or close it. */
    public Connection connection() {
        return connection;
    }

    /** Runs one or more statements. */
    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    /** Returns the first column of every row as text. */
    public List<String> query(String sql, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            List<String> values = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** Returns whether the query finds a row. */
    public boolean exists(String sql, String... parameters) throws SQLException {
        return !query("select 1 where exists (" + sql + ")", parameters).isEmpty();
    }

    /** Returns whether the current schema has this table. */
    public boolean hasTable(String name) throws SQLException {
        return exists("select from pg_tables where schemaname = current_schema() and tablename = ?", name);
    }

    /** Commits, or throws if the transaction was aborted. A bare COMMIT would roll back silently in that case. */
    public void commit() throws SQLException {
        execute("select 1; commit");
        connection.commit();
    }

    /** Quotes a name for use in SQL. */
    public static String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(autoCommit);
                connection.setNetworkTimeout(Runnable::run, networkTimeout);
            }
        }
    }
}
