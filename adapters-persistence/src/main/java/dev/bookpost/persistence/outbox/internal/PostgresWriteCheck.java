package dev.bookpost.persistence.outbox.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds missing privileges on PostgreSQL. Without them, emails could be sent and their results never written. It uses plain
 * JDBC, so that a start does not wait for jOOQ to load.
 */
@NullMarked
public final class PostgresWriteCheck {

    private static final String MISSING = """
            select coalesce(string_agg(privilege || ' on ' || name, ', '), '')
            from unnest(array['email_outbox', 'email_history', 'email_dedup']) name,
                unnest(array['SELECT', 'INSERT', 'UPDATE', 'DELETE']) privilege
            where not has_table_privilege(to_regclass(concat(quote_ident(?) || '.', name)), privilege)""";

    private PostgresWriteCheck() {}

    /**
     * Throws an {@link IllegalStateException} that names what to grant.
     *
     * @param schema null for the search path
     */
    public static void run(DataSource database, @Nullable String schema) {
        String missing;
        try {
            missing = Autocommit.call(database, connection -> findMissing(connection, schema));
        } catch (DataAccessException e) {
            return; // an outage may pass, and is left to the dispatcher
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The outbox's role lacks " + missing
                    + ". Grant SELECT, INSERT, UPDATE and DELETE on the outbox's tables");
        }
    }

    private static String findMissing(Connection connection, @Nullable String schema) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(MISSING)) {
            statement.setString(1, schema);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
