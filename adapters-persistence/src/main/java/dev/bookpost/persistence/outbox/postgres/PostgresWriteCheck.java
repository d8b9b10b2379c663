package dev.bookpost.persistence.outbox.postgres;

import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.jdbc.QualifiedNames;
import dev.bookpost.persistence.outbox.sql.Autocommit;
import dev.bookpost.persistence.outbox.sql.SqlFirewall;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds missing privileges on PostgreSQL, without which emails could be sent and their results never written, and a firewall that
 * would reject the dispatcher's transactions. It uses plain JDBC, so that a start does not wait for jOOQ to load.
 */
@NullMarked
public final class PostgresWriteCheck {

    private static final String MISSING = """
            select coalesce(string_agg(privilege || ' on ' || name, ', '), '')
            from unnest(array['email_outbox', 'email_history', 'email_dedup']) name,
                unnest(array['SELECT', 'INSERT', 'UPDATE', 'DELETE']) privilege
            where not has_table_privilege(to_regclass(concat(quote_ident(?) || '.', name)), privilege)""";

    /** It is written like the statements that claim and finish emails, but matches none. */
    private static final String LIKE_THE_DISPATCHER = """
            with finished as (
                delete from %1$s where id in (select id from %1$s where id is null for update skip locked)
                returning email_outbox.id)
            select count(*) from finished""";

    private PostgresWriteCheck() {}

    /**
     * Throws an {@link IllegalStateException} that names what to change.
     *
     * @param schema null for the search path
     */
    public static void run(DataSource database, @Nullable String schema) {
        String missing;
        try {
            missing = Autocommit.call(database, connection -> {
                String privileges = findMissingIfAllowed(connection, schema);
                if (privileges.isEmpty()) {
                    // A migration may have locked the table, and a start does not wait for that.
                    JdbcTransactions.forDispatcher(database, schema)
                            .execute(
                                    connection,
                                    "set local lock_timeout = '100ms'",
                                    "savepoint bookpost_check",
                                    LIKE_THE_DISPATCHER.formatted(QualifiedNames.of(schema, "email_outbox")));
                }
                return privileges;
            });
        } catch (DataAccessException e) {
            SqlFirewall.failIfRejected(e);
            return; // an outage may pass, and is left to the dispatcher
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The outbox's role lacks " + missing
                    + ". Grant SELECT, INSERT, UPDATE and DELETE on the outbox's tables");
        }
    }

    /** A firewall may reject this query, and still let the dispatcher work. */
    private static String findMissingIfAllowed(Connection connection, @Nullable String schema) throws SQLException {
        try {
            return findMissing(connection, schema);
        } catch (SQLException e) {
            SqlFirewall.rethrowUnlessRejected(e);
            return "";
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
