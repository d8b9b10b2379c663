package dev.bookpost.persistence.outbox.mysql;

import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.jdbc.OwnConnections;
import dev.bookpost.persistence.outbox.sql.SqlFirewall;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;

/**
 * Finds privileges, settings and firewalls that would stop sending or cleanup on MySQL and MariaDB, by trying writes that match no
 * row, and then the dispatcher's own claim.
 */
@NullMarked
public final class MysqlWriteCheck {

    private static final String GRANT = "Grant SELECT, INSERT, UPDATE and DELETE on the outbox's tables";

    /** By the server's error code. Any other error may pass, and is left to the dispatcher. */
    private static final Map<Integer, String> FIXES =
            Map.of(1142, GRANT, 1143, GRANT, 1665, "Set binlog_format to ROW or MIXED");

    private MysqlWriteCheck() {}

    /**
     * Takes the tables' qualified names, that of the emails first, and throws an {@link IllegalStateException} that names what to change.
     * Returns those of the optional tables that lack a grant.
     */
    public static List<String> run(DataSource database, List<String> tables, List<String> optional, OutboxStore store) {
        List<String> denied = new ArrayList<>();
        try {
            OwnConnections.call(database, connection -> {
                try (ReadCommitted transaction = new ReadCommitted(connection, false);
                        Statement statement = connection.createStatement()) {
                    transaction.begin();
                    statement.execute("savepoint bookpost_check");
                    statement.execute(
                            "select id from " + tables.getFirst() + " where id is null for update skip locked");
                    tryWritesIfAllowed(statement, tables);
                    optional.stream()
                            .filter(table -> isDenied(statement, table))
                            .forEach(denied::add);
                    transaction.commit();
                    return true;
                }
            });
            // It gives no email a lease, so the dispatcher still finds them all.
            store.call(outbox -> outbox.within(StoreConventions.admitting(ClaimLimits.Admission.LATER))
                    .lockDue(1));
        } catch (DataAccessException e) {
            SqlFirewall.failIfRejected(e);
        } catch (SQLException e) {
            SqlFirewall.failIfRejected(e);
            if (FIXES.containsKey(e.getErrorCode())) {
                throw new IllegalStateException(
                        "The outbox cannot write to its tables: " + e.getMessage() + ". " + FIXES.get(e.getErrorCode()),
                        e);
            }
        }
        return denied;
    }

    private static boolean isDenied(Statement statement, String table) {
        try {
            tryWrites(statement, table);
            return false;
        } catch (SQLException e) {
            return GRANT.equals(FIXES.get(e.getErrorCode()));
        }
    }

    /** A firewall may reject these statements, and still let the dispatcher work. */
    private static void tryWritesIfAllowed(Statement statement, List<String> tables) throws SQLException {
        try {
            for (String table : tables) {
                tryWrites(statement, table);
            }
        } catch (SQLException e) {
            SqlFirewall.rethrowUnlessRejected(e);
        }
    }

    private static void tryWrites(Statement statement, String table) throws SQLException {
        List<String> required = requiredColumns(statement, table);
        String key = required.getFirst();
        // With a column and a limit, so that sql_safe_updates accepts it.
        String never = " where " + key + " is null limit 1";
        statement.execute("update " + table + " set " + key + " = " + key + never);
        statement.execute("delete from " + table + never);
        String columns = String.join(", ", required);
        statement.execute("insert into " + table + " (" + columns + ") select " + columns + " from " + table + never);
    }

    private static List<String> requiredColumns(Statement statement, String table) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet empty = statement.executeQuery("select * from " + table + " where 1 = 0")) {
            ResultSetMetaData columns = empty.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                if (columns.isNullable(i) == ResultSetMetaData.columnNoNulls) {
                    names.add("`" + columns.getColumnName(i) + "`");
                }
            }
        }
        return names;
    }
}
