package dev.bookpost.persistence.jdbc;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers the questions about a connection that JDBC cannot, in the SQL of its database. */
@NullMarked
public record SessionProbe(Connection connection) {

    private static final String TRANSACTION_IN_PROGRESS = "25001";
    private static final String NO_TRANSACTION = "25P01";
    private static final String NO_SUCH_SAVEPOINT = "3B001";

    public boolean isPostgres() throws SQLException {
        return product().equals("PostgreSQL");
    }

    /** Returns text that is the same for all connections to one database, whatever their URLs. */
    public String identity() throws SQLException {
        return requireNonNull(query(
                switch (product()) {
                    case "PostgreSQL" -> "select current_database() || extract(epoch from pg_postmaster_start_time())";
                    case "H2" -> "select coalesce(database_path(), current_catalog) || '/' || current_schema";
                    default -> "select concat_ws('/', @@hostname, @@port, @@server_id, @@datadir, database())";
                }));
    }

    /** Whether a commit could include earlier work. MySQL and MariaDB do not tell reads from writes. */
    public boolean mayHaveWrites() throws SQLException {
        return switch (product()) {
            case "PostgreSQL" -> query("select pg_current_xact_id_if_assigned()::text") != null;
            case "H2" ->
                query("select max(1) from INFORMATION_SCHEMA.SESSIONS"
                                + " where SESSION_ID = session_id() and CONTAINS_UNCOMMITTED")
                        != null;
            default -> isMysqlTransactionOpen();
        };
    }

    /** Whether a transaction of ours can start and commit without including any of the application's work. */
    public boolean isIdle() throws SQLException {
        if (!isPostgres()) {
            return !mayHaveWrites();
        }
        try {
            connection.setReadOnly(connection.isReadOnly()); // changes nothing, but is refused during a transaction
            return true;
        } catch (SQLException busy) {
            return false;
        }
    }

    /**
     * Whether writes wait for a commit. Auto-commit alone does not tell: several drivers, such as PostgreSQL's since
     * 42.7.13, leave it on during an XA transaction.
     */
    public boolean isInTransaction() throws SQLException {
        if (connection.getAutoCommit()) {
            connection.createStatement().close(); // some JTA pools join the transaction only at the first statement
        }
        return !connection.getAutoCommit()
                || switch (product()) {
                    case "PostgreSQL" -> isPostgresTransactionOpen();
                    case "MySQL", "MariaDB" -> isMysqlTransactionOpen();
                    default -> false;
                };
    }

    /**
     * Runs a statement that sets, releases or rolls back to a savepoint. It is no error if the driver {@linkplain #hasLostOnlySavepoint
     * has released that already}. The driver has then undone only the statement that failed, if any, and not those before it.
     */
    public void executeSavepointCommand(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql); // JTA pools refuse JDBC's own methods for savepoints
        } catch (SQLException e) {
            if (!hasLostOnlySavepoint(e)) {
                throw e;
            }
        }
    }

    /**
     * Whether this error means only that the driver has already released a savepoint, and the transaction goes on. pgjdbc up to
     * 42.7.9 does that with {@code autosave=always&cleanupSavepoints=true}. Without autosave, the same error aborts the transaction.
     */
    public boolean hasLostOnlySavepoint(Exception failure) {
        try {
            return failure instanceof SQLException error
                    && NO_SUCH_SAVEPOINT.equals(error.getSQLState())
                    && isPostgres()
                    && query("select 1") != null;
        } catch (SQLException aborted) {
            return false;
        }
    }

    private boolean isPostgresTransactionOpen() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("savepoint bookpost_probe; release savepoint bookpost_probe");
            return true;
        } catch (SQLException e) {
            if (NO_TRANSACTION.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** MySQL has no variable for this, but it refuses the statement during a transaction. */
    private boolean isMysqlTransactionOpen() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(connection.isReadOnly() ? "set transaction read only" : "set transaction read write");
            return false;
        } catch (SQLException e) {
            if (TRANSACTION_IN_PROGRESS.equals(e.getSQLState())) {
                return true;
            }
            throw e;
        }
    }

    private String product() throws SQLException {
        return connection.getMetaData().getDatabaseProductName();
    }

    private @Nullable String query(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }
}
