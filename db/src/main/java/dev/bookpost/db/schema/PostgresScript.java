package dev.bookpost.db.schema;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.NullMarked;

/** Writes what {@link Migrator#migrateOutbox} would run as a script for one transaction, which leaves the session as it was. */
@NullMarked
public final class PostgresScript {

    private static final String HOW_TO_APPLY = """
            Apply it in one transaction, as the owner of the schema: psql -1 -v ON_ERROR_STOP=1 -f FILE
            If it times out because the tables are in use, apply it again. In Liquibase, set splitStatements to false.""";

    /**
     * A local setting outlives its statement only in a transaction. Outside one, the session becomes read-only, because a client that
     * continues after errors would otherwise record a failed migration as applied.
     */
    private static final String BEGINNING = """
            select pg_advisory_xact_lock(hashtext('dev.bookpost.migrations'));
            select set_config('bookpost.search_path', current_setting('search_path'), false),
                   set_config('bookpost.lock_timeout', current_setting('lock_timeout'), false),
                   set_config('bookpost.read_only', current_setting('default_transaction_read_only'), false),
                   set_config('bookpost.in_transaction', 'true', true);
            select set_config('default_transaction_read_only', 'on', false) where current_setting('bookpost.in_transaction') <> 'true';
            do $$ begin
                if current_setting('bookpost.in_transaction') <> 'true' then
                    raise exception 'Apply this script in one transaction, as with psql -1';
                end if;
            end $$;

            set search_path = %s;
            set lock_timeout = '1500ms';

            """;

    /** "If not exists" alone would need the right to create them, even where they exist. */
    private static final String CREATE_SCHEMA_AND_HISTORY = """
            do $$ begin
            if to_regnamespace('%1$s') is null then
                create schema %1$s;
            end if;
            if to_regclass('%2$s') is null then
            %3$send if;
            end $$;
            """;

    /** The second condition cannot even be parsed without the table. */
    private static final String VERSION_CHECK = """
            do $$ begin
                if to_regclass('%1$s') is null then
                    raise exception '%3$s';
                elsif not %2$s then
                    raise exception '%3$s';
                end if;
            end $$;
            """;

    /** The statements are not indented, because that would change the text of their functions. */
    private static final String UNLESS_APPLIED = """
            do $migration$ begin
            if %s then return; end if;

            %s

            end $migration$;
            """;

    private static final String END = """

            select set_config('search_path', current_setting('bookpost.search_path'), false),
                   set_config('lock_timeout', current_setting('bookpost.lock_timeout'), false),
                   set_config('default_transaction_read_only', current_setting('bookpost.read_only'), false);
            """;

    private PostgresScript() {}

    /** Returns an empty string if nothing is pending. It changes nothing. */
    public static String write(DataSource database, String schema) {
        if (!schema.matches("\\w+")) {
            throw new IllegalArgumentException("The schema's name may have only letters, digits and underscores");
        }
        MigrationScript script = read(database, schema);
        if (script.pending().isEmpty()) {
            return "";
        }
        String quoted = MaintenanceTransaction.quote(schema);
        String history = SchemaPart.OUTBOX.historyTable();
        return script.header(HOW_TO_APPLY, grants(quoted))
                + BEGINNING.formatted(quoted)
                + (script.isFirst()
                        ? CREATE_SCHEMA_AND_HISTORY.formatted(
                                quoted, history, script.createHistory(history).indent(4))
                        : VERSION_CHECK.formatted(
                                history, script.appliedCondition(history, script.from()), script.tooOldMessage()))
                + script.migrations(migration -> UNLESS_APPLIED.formatted(
                        script.appliedCondition(history, migration.getVersion().getVersion()),
                        PostgresMigrations.outboxScript(migration.getScript()).strip()))
                + script.recordInHistory(history)
                + END;
    }

    private static MigrationScript read(DataSource database, String schema) {
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database)) {
            return MigrationScript.of(
                    MigrationFolder.POSTGRESQL,
                    PostgresMigrations.flyway(
                                    transaction.connection(),
                                    SchemaPart.OUTBOX.folder(),
                                    SchemaPart.OUTBOX.historyTable())
                            .defaultSchema(schema)
                            .load()
                            .info());
        } catch (SQLException e) {
            throw new FlywayException("Could not read the database's schema version: " + e.getMessage(), e);
        }
    }

    private static List<String> grants(String schema) {
        return List.of(
                "If that schema has other tables too, name only the outbox's.",
                "grant usage on schema " + schema + " to APP_USER;",
                "grant select, insert, update, delete on all tables in schema " + schema + " to APP_USER;",
                "alter default privileges in schema " + schema
                        + " grant select, insert, update, delete on tables to APP_USER;");
    }
}
