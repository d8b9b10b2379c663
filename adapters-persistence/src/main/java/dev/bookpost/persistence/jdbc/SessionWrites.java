package dev.bookpost.persistence.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether an application's transaction has written anything between two moments. Reading does not count.
 *
 * <p>PostgreSQL and H2 show the tables that a transaction has locked for writing. MySQL and MariaDB show that only to
 * administrators, but they count each session's statements.
 */
@NullMarked
public record SessionWrites(Connection connection) {

    private static final String POSTGRES = """
            select case when pg_current_xact_id_if_assigned() is null then 0 else (
                select count(*) from pg_catalog.pg_locks l join pg_catalog.pg_class c on c.oid = l.relation
                where l.pid = pg_backend_pid() and l.mode = 'RowExclusiveLock' and c.relkind in ('r', 'p', 'f')) end""";

    private static final String H2 = "select count(*) from INFORMATION_SCHEMA.LOCKS where SESSION_ID = session_id()";

    private static final String MYSQL = """
            show session status where Variable_name in ('Com_insert', 'Com_insert_select', 'Com_replace', 'Com_replace_select',
                'Com_update', 'Com_update_multi', 'Com_delete', 'Com_delete_multi', 'Com_load')""";

    /** Whether {@link #count} starts at zero in each transaction. Otherwise it includes the session's earlier ones. */
    public boolean startsAtZero() throws SQLException {
        return Set.of("PostgreSQL", "H2").contains(connection.getMetaData().getDatabaseProductName());
    }

    /** Returns a number that grows when the transaction first writes to a table. A failure leaves the transaction usable. */
    public long count() throws SQLException {
        SessionProbe session = new SessionProbe(connection);
        if (session.isPostgres() && session.isInTransaction()) {
            return CallerSavepoint.around(connection, true, savepoint -> {
                try (PreparedStatement statement = savepoint.prepareStatement(POSTGRES)) {
                    return sum(statement.executeQuery());
                }
            });
        }
        try (Statement statement = connection.createStatement()) {
            return session.isPostgres() ? 0 : sum(statement.executeQuery(startsAtZero() ? H2 : MYSQL));
        }
    }

    private static long sum(ResultSet rows) throws SQLException {
        try (rows) {
            long sum = 0;
            while (rows.next()) {
                sum += rows.getLong(rows.getMetaData().getColumnCount());
            }
            return sum;
        }
    }
}
