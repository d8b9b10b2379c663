package dev.bookpost.db.legacy;

import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.db.schema.Scripts;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Converts a database of version 0.1. Its rows are copied into the first schema of the current migration histories,
 * which is frozen, so later migrations need no change here.
 */
@NullMarked
public final class Format1Upgrade {

    private static final List<String> TABLES = List.of(
            "email_outbox",
            "email_attempt",
            "email_history",
            "email_suppression",
            "outbox_control",
            "outbox_sampling",
            "member",
            "member_session",
            "email_confirmation",
            "password_reset",
            "unsubscribe_token",
            "kept_answer",
            "resource",
            "booking",
            "flyway_schema_history");

    private Format1Upgrade() {}

    /** Converts the database and applies all migrations if it has the old format, and otherwise does nothing. */
    public static void applyIfNeeded(MaintenanceTransaction transaction) throws SQLException {
        if (!transaction.hasTable("email_attempt") || !wasApplied(transaction, "V1__outbox.sql")) {
            return;
        }
        if (!wasApplied(transaction, "V9__publications.sql")) {
            throw new SQLException(
                    "Its schema is older than version 0.1. Run 'bookpost migrate' with version 0.1 first.");
        }
        String tables = String.join(", ", TABLES);
        transaction.execute("lock table " + tables);
        for (String table : TABLES) {
            transaction.execute("create temporary table old_" + table + " on commit drop as table " + table);
        }
        // No CASCADE: if someone's own view depends on these tables, the upgrade fails and the view is kept.
        transaction.execute("drop table " + tables);
        transaction.execute(
                "drop function outbox_now, booking_needs_approval, booking_reminder_ends, booking_reminder_is_wanted");

        SchemaPart.OUTBOX.migrateTo(transaction, "1");
        SchemaPart.BOOKPOST.migrateTo(transaction, "1");
        for (String script : List.of("bookings", "payloads", "outbox")) {
            transaction.execute(Scripts.read("db/legacy/" + script + ".sql"));
        }
        SchemaPart.OUTBOX.migrate(transaction);
        SchemaPart.BOOKPOST.migrate(transaction);
    }

    private static boolean wasApplied(MaintenanceTransaction transaction, String script) throws SQLException {
        return transaction.hasTable("flyway_schema_history")
                && transaction.exists("select from flyway_schema_history where success and script = ?", script);
    }
}
