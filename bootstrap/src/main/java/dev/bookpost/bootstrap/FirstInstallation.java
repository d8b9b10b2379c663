package dev.bookpost.bootstrap;

import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.db.schema.SchemaPart;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Keeps the booking service's tables out of an application's database, when someone has forgotten to name the outbox's schema. */
@NullMarked
final class FirstInstallation {

    /** Reads the catalog, because the user may have no right to use those schemas. */
    private static final String OTHER_OUTBOXES = """
            select nspname from pg_class join pg_namespace on pg_namespace.oid = relnamespace
            where relname = 'outbox_control' and relkind = 'r' and nspname is distinct from current_schema() order by 1""";

    private static final String HAS_OWN_EMPTY_SCHEMA = """
            select from pg_namespace
            where nspname = current_schema() and nspname <> 'public'
                and not exists (select from pg_class where relnamespace = pg_namespace.oid)""";

    private static final String OUTBOX_WAS_USED =
            "select from email_outbox union all select from email_history union all select from outbox_dispatcher limit 1";

    private FirstInstallation() {}

    /** Throws if the booking service is not installed yet, and the database has an application's outbox. */
    static void refuseBesideLibrary(DataSource database) {
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database)) {
            schemaOfLibrary(transaction).ifPresent(schema -> {
                throw new IllegalStateException(
                        "This database has an application's outbox, so the booking service was not installed"
                                + " in it. To work on that outbox, set BOOKPOST_OUTBOX_SCHEMA=" + schema
                                + ". For the booking service, use a database or an empty schema of its own.");
            });
        } catch (SQLException e) {
            throw new IllegalStateException("Could not read the database's schema version: " + e.getMessage(), e);
        }
    }

    private static Optional<String> schemaOfLibrary(MaintenanceTransaction transaction) throws SQLException {
        if (transaction.hasTable("booking")
                && (transaction.hasTable(SchemaPart.BOOKPOST.historyTable())
                        || transaction.hasTable("email_attempt"))) {
            return Optional.empty(); // the second table is that of version 0.1
        }
        if (transaction.hasTable("outbox_control")) {
            // The service installs its outbox first, so an unused one belongs to an installation that has not finished.
            boolean isLibrary = transaction.exists(OUTBOX_WAS_USED)
                    && !transaction.hasTable(
                            SchemaPart.BOOKPOST.historyTable()); // another process may have finished meanwhile
            return isLibrary
                    ? transaction.query("select current_schema()").stream().findFirst()
                    : Optional.empty();
        }
        return transaction.exists(HAS_OWN_EMPTY_SCHEMA)
                ? Optional.empty()
                : transaction.query(OTHER_OUTBOXES).stream().findFirst();
    }
}
