package dev.bookpost.db.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.NullMarked;

/**
 * A folder of migrations with its own Flyway history. The parts are listed in the order in which they are applied.
 *
 * <p>The booking part expects a UTF-8 database. In another encoding, member search is not indexed, and no longer
 * ignores accents, name order or phone formats. The extension {@code btree_gist} can be in any schema.
 */
@NullMarked
public enum SchemaPart {
    OUTBOX,
    BOOKPOST,
    SAMPLE;

    private static final Pattern CREATED =
            Pattern.compile("(?im)^create (?:or replace |unlogged )?(?:table|view) (?:if not exists )?(\\w+)");

    /** Returns the name of the folder under {@code db/}. */
    public String folder() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of Flyway's history table. */
    public String historyTable() {
        return "flyway_" + folder();
    }

    /** Returns the last version applied to the current schema, if any. */
    public Optional<String> version(MaintenanceTransaction transaction) throws SQLException {
        if (!transaction.hasTable(historyTable())) {
            return Optional.empty();
        }
        String sql = "select version from %s where success and version <> '0' order by installed_rank desc";
        return transaction.query(sql.formatted(historyTable())).stream().findFirst();
    }

    /** Returns this part's tables and views. The names come from its migrations, because the schema may also hold other tables. */
    List<String> tables(MaintenanceTransaction transaction) throws SQLException {
        List<String> names = new ArrayList<>(List.of(historyTable()));
        for (String file : transaction.query("select script from " + historyTable() + " where type = 'SQL'")) {
            String resource = "db/" + folder() + "/" + file;
            if (Scripts.class.getResource("/" + resource) != null) { // A newer release may have added it.
                CREATED.matcher(Scripts.read(resource)).results().forEach(found -> names.add(found.group(1)));
            }
        }
        return names;
    }

    /** Returns whether this release includes the migration with the given version. */
    public boolean includes(MaintenanceTransaction transaction, String version) throws SQLException {
        return Stream.of(flyway(transaction).load().info().all())
                .anyMatch(migration ->
                        migration.getState().isResolved() && version.equals(String.valueOf(migration.getVersion())));
    }

    /** Returns whether every migration of this release has been applied, unchanged, to the current schema. */
    boolean isUpToDate(MaintenanceTransaction transaction) throws SQLException {
        if (version(transaction).isEmpty()) {
            return false;
        }
        return (this == OUTBOX && MigrationFolder.POSTGRESQL.matchesHistory(transaction.connection(), historyTable()))
                || flyway(transaction).load().validateWithResult().validationSuccessful;
    }

    /** Applies all pending migrations to the current schema. */
    public void migrate(MaintenanceTransaction transaction) throws SQLException {
        migrateTo(transaction, "latest");
    }

    /** Applies the pending migrations up to and including the given version. */
    public void migrateTo(MaintenanceTransaction transaction, String version) throws SQLException {
        if (this != SAMPLE && version(transaction).isEmpty()) {
            // The first scripts are released, so their checksums cannot change. Flyway records them as they are, and
            // they run with corrections.
            if (this == OUTBOX && transaction.hasTable(historyTable()) && transaction.hasTable("outbox_control")) {
                throw new SQLException("The outbox's tables exist, but their migration history was emptied. Exclude "
                        + historyTable() + " from test cleaners. If the emails are not needed, drop the schema.");
            }
            RequiredPrivileges.toCreateTables(transaction);
            flyway(transaction).target("1").skipExecutingMigrations(true).load().migrate();
            transaction.execute(
                    this == OUTBOX
                            ? PostgresMigrations.outboxScript(PostgresMigrations.FIRST_OUTBOX_SCRIPT)
                            : firstBookingScript(transaction));
        }
        flyway(transaction).target(version).load().migrate();
    }

    /** Uses btree_gist in whichever schema it is installed. Default operator classes are found in any schema. */
    private static String firstBookingScript(MaintenanceTransaction transaction) throws SQLException {
        String script = Scripts.read("db/bookpost/V1__bookings.sql").replaceAll("extensions\\.gist_\\w+_ops", "");
        if (transaction.exists("select from pg_extension where extname = 'btree_gist'")) {
            return script.replaceAll("create (schema|extension) if not exists .*;", "");
        }
        RequiredPrivileges.toInstallExtension(transaction, "btree_gist");
        return script;
    }

    private FluentConfiguration flyway(MaintenanceTransaction transaction) throws SQLException {
        return PostgresMigrations.flyway(transaction.connection(), folder(), historyTable());
    }
}
