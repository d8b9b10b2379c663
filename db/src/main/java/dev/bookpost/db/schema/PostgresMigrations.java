package dev.bookpost.db.schema;

import java.sql.Connection;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.NullMarked;

/** What a migration on PostgreSQL has in common with the script for a DBA, so that the two cannot differ. */
@NullMarked
final class PostgresMigrations {

    static final String FIRST_OUTBOX_SCRIPT = "V1__outbox.sql";

    private PostgresMigrations() {}

    /** Configures Flyway for a folder under {@code db/}, inside the connection's open transaction. */
    static FluentConfiguration flyway(Connection connection, String folder, String historyTable) throws SQLException {
        return Flyway.configure(PostgresMigrations.class.getClassLoader())
                .dataSource(NestedConnection.dataSource(connection))
                .locations("classpath:db/" + folder)
                .table(historyTable)
                .baselineOnMigrate(true) // Other parts share the schema.
                .baselineVersion("0")
                .loggers(FlywayLog.class.getName());
    }

    /** Returns a script as it runs. The first one loses its ALTER ROLE, which would impose our timeout on every user of the role. */
    static String outboxScript(String file) {
        String script = MigrationFolder.POSTGRESQL.read(file);
        return file.equals(FIRST_OUTBOX_SCRIPT)
                ? script.replaceFirst("(?s)-- A frozen process.*?end \\$\\$;\\s*", "")
                : script;
    }
}
