package dev.bookpost.db.schema.internal;

import dev.bookpost.db.schema.MaintenanceTransaction;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Finds missing privileges on PostgreSQL. Without them, emails could be sent and their results never written. */
@NullMarked
public final class WritePrivileges {

    private static final String MISSING = """
            select privilege || ' on ' || name
            from unnest(array['email_outbox', 'email_history', 'email_dedup']) name,
                unnest(array['SELECT', 'INSERT', 'UPDATE', 'DELETE']) privilege
            where not has_table_privilege(to_regclass(quote_ident(?) || '.' || name), privilege)""";

    private WritePrivileges() {}

    /** Throws an {@link IllegalStateException} that names what to grant. */
    public static void require(DataSource database, String schema) {
        List<String> missing;
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database)) {
            missing = transaction.query(MISSING, schema);
        } catch (SQLException e) {
            return; // an outage may pass, and is left to the dispatcher
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("The outbox's role lacks " + String.join(", ", missing)
                    + ". Grant SELECT, INSERT, UPDATE and DELETE on the outbox's tables");
        }
    }
}
