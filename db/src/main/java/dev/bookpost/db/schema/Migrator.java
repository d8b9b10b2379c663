package dev.bookpost.db.schema;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.NullMarked;

/** Runs schema changes atomically and one at a time, however many processes start together. */
@NullMarked
public final class Migrator {

    private static final int MAX_ATTEMPTS = 10;
    private static final String DEADLOCK = "40P01";

    /** A schema change. It runs again if it deadlocks with a running service. */
    @FunctionalInterface
    public interface Change {

        /** Applies the change without committing it. */
        void apply(MaintenanceTransaction transaction) throws SQLException;
    }

    private Migrator() {}

    /** Creates or upgrades only the outbox, in a schema of its own. The schema is created if it is missing. */
    public static void migrateOutbox(DataSource database, String schema) {
        migrateInSchema(database, schema, SchemaPart.OUTBOX);
    }

    /** Applies one part of the migrations to the given schema, which is created if it is missing. */
    public static void migrateInSchema(DataSource database, String schema, SchemaPart part) {
        run(database, transaction -> {
            String quoted = MaintenanceTransaction.quote(schema);
            // IF NOT EXISTS would need the CREATE privilege even when the schema exists.
            if (!transaction.exists("select from pg_namespace where nspname = ?", schema)) {
                transaction.execute("create schema " + quoted);
            }
            transaction.execute("set local search_path = " + quoted);
            part.migrate(transaction);
        });
    }

    /**
     * Applies the change in one transaction.
     *
     * @throws FlywayException if it failed
     */
    public static void run(DataSource database, Change change) {
        for (int attempt = 1; ; attempt++) {
            try (MaintenanceTransaction transaction = MaintenanceTransaction.exclusive(database)) {
                String searchPath = transaction.query("show search_path").getFirst();
                String role = transaction.query("show role").getFirst();
                change.apply(transaction);
                // Flyway sets both for the whole session.
                transaction.query(
                        "select set_config('search_path', ?, false), set_config('role', ?, false)", searchPath, role);
                transaction.commit();
                return;
            } catch (SQLException | FlywayException e) {
                if (attempt == MAX_ATTEMPTS || !isDeadlock(e)) {
                    throw new FlywayException("Could not migrate the database: " + e.getMessage(), e);
                }
            }
        }
    }

    private static boolean isDeadlock(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && DEADLOCK.equals(sql.getSQLState())) {
                return true;
            }
        }
        return false;
    }
}
