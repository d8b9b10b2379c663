package dev.bookpost.db.schema;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs schema changes atomically and one at a time, however many processes start together.
 *
 * <p>Requests queue up behind a migration that waits for a lock, so it waits at most 1.5 s for each. It then rolls back
 * and retries, with pauses of up to 30 s.
 */
@NullMarked
public final class Migrator {

    private static final int MAX_DEADLOCK_RETRIES = 9;
    private static final String DEADLOCK = "40P01";
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    /** A schema change. It runs again after a deadlock or a lock timeout. */
    @FunctionalInterface
    public interface Change {

        /** Applies the change without committing it. */
        void apply(MaintenanceTransaction transaction) throws SQLException;
    }

    private Migrator() {}

    /**
     * Creates or upgrades only the outbox, in a schema of its own. The schema is created if it is missing. Logs a warning
     * if default privileges let other roles use it.
     */
    public static void migrateOutbox(DataSource database, String schema) {
        migrateInSchema(database, schema, SchemaPart.OUTBOX);
        warnAboutOtherRoles(database, schema);
    }

    /** Lets the role of {@code user} read and write the outbox's tables, but no others in their schema. */
    public static void grantOutbox(DataSource owner, DataSource user, String schema) {
        run(owner, transaction -> {
            String role;
            try (MaintenanceTransaction own = MaintenanceTransaction.readOnlyWithTimeout(user)) {
                role = own.query("select quote_ident(current_user)").getFirst();
            }
            transaction.execute("set local search_path = " + MaintenanceTransaction.quote(schema));
            transaction.execute("grant usage on schema " + MaintenanceTransaction.quote(schema) + " to " + role);
            for (String name : SchemaPart.OUTBOX.tables(transaction)) {
                if (transaction.exists("select where to_regclass(?) is not null", name)) {
                    transaction.execute("grant select, insert, update, delete on " + name + " to " + role);
                }
            }
        });
    }

    /**
     * Logs a warning for each role that can use Bookpost's tables through default privileges, with the fix.
     *
     * @param database connects as the role that the application runs as
     * @param schema null for the default schema
     */
    public static void warnAboutOtherRoles(DataSource database, @Nullable String schema) {
        UnintendedGrants.warn(database, schema);
    }

    /** Applies one part of the migrations to the given schema, which is created if it is missing. */
    public static void migrateInSchema(DataSource database, String schema, SchemaPart part) {
        if (isUpToDate(database, schema, part)) {
            return;
        }
        run(database, transaction -> {
            String quoted = MaintenanceTransaction.quote(schema);
            // IF NOT EXISTS would need the CREATE privilege even when the schema exists.
            if (!transaction.exists("select from pg_namespace where nspname = ?", schema)) {
                RequiredPrivileges.toCreateSchema(transaction, schema);
                transaction.execute("create schema " + quoted);
            }
            transaction.execute("set local search_path = " + quoted);
            part.migrate(transaction);
        });
    }

    /**
     * Returns whether there is nothing to migrate. Unlike a migration, this has a timeout and does not take the
     * migration lock, so an ordinary start cannot hang or block other processes.
     *
     * @param schema null for the default schema
     */
    public static boolean isUpToDate(DataSource database, @Nullable String schema, SchemaPart part) {
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database)) {
            if (schema != null) {
                transaction.execute("set local search_path = " + MaintenanceTransaction.quote(schema));
            }
            return part.isUpToDate(transaction);
        } catch (SQLException e) {
            throw new FlywayException("Could not read the database's schema version: " + e.getMessage(), e);
        }
    }

    /**
     * Applies the change in one transaction. While a table is in use, for example by a backup, it keeps retrying.
     *
     * @throws FlywayException if it failed
     */
    public static void run(DataSource database, Change change) {
        int deadlocks = 0;
        MigrationBackoff backoff = new MigrationBackoff(Migrator.class);
        while (true) {
            try {
                applyAndCommit(database, change);
                return;
            } catch (SQLException | FlywayException e) {
                if (hasState(e, LOCK_NOT_AVAILABLE)) {
                    backoff.pause();
                } else if (hasState(e, DEADLOCK) && deadlocks < MAX_DEADLOCK_RETRIES) {
                    deadlocks++;
                } else {
                    throw new FlywayException("Could not migrate the database: " + e.getMessage(), e);
                }
            }
        }
    }

    private static void applyAndCommit(DataSource database, Change change) throws SQLException {
        try (MaintenanceTransaction transaction = MaintenanceTransaction.exclusive(database)) {
            // Queries queue up behind a migration that waits for a lock. Autovacuum gives way only after one second.
            transaction.execute("set local lock_timeout = '1500ms'");
            String searchPath = transaction.query("show search_path").getFirst();
            String role = transaction.query("show role").getFirst();
            change.apply(transaction);
            // Flyway sets both for the whole session.
            transaction.query(
                    "select set_config('search_path', ?, false), set_config('role', ?, false)", searchPath, role);
            transaction.commit();
        }
    }

    private static boolean hasState(Throwable error, String sqlState) {
        return SqlCauses.of(error).anyMatch(sql -> sqlState.equals(sql.getSQLState()));
    }
}
