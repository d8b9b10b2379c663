package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.db.Migrations;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.persistence.studio.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import javax.sql.DataSource;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Where the data is. Without a URL it is the embedded PostgreSQL. */
public class DatabaseSettings {

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private static final int VALIDATION_TIMEOUT_MILLIS = 1_000;
    private static final int KEEPALIVE_MILLIS = 30_000;

    @Option(names = "--db-url", scope = ScopeType.INHERIT,
            description = "URL of PostgreSQL 15 or newer: postgres://user:password@host/database, or a JDBC URL.")
    public String dbUrl;
    @Option(names = "--db-user", scope = ScopeType.INHERIT, description = "Database user, unless the URL has one.")
    public String dbUser;
    @Option(names = "--db-password", scope = ScopeType.INHERIT,
            description = "Database password, unless the URL has one.")
    public String dbPassword;
    @Option(names = "--db-migrate-url", scope = ScopeType.INHERIT,
            description = "Separate URL for migrations, for example with a user who owns the schema.")
    public String dbMigrateUrl;
    @Option(names = "--outbox-schema", scope = ScopeType.INHERIT,
            description = "Schema of an outbox in another application's database. Turns off the booking pages.")
    public String outboxSchema;
    @Option(names = "--db-pool-size", scope = ScopeType.INHERIT,
            description = "Maximum number of database connections.")
    public int dbPoolSize = 10;
    @Option(names = "--embedded", scope = ScopeType.INHERIT, defaultValue = "false", fallbackValue = "true",
            description = "Use an embedded PostgreSQL, inbox and Kafka for those that are not configured.")
    public boolean embedded;
    @Option(names = "--data-dir", scope = ScopeType.INHERIT, description = "Data directory of embedded mode.")
    public Path dataDir = Path.of("data");
    @Option(names = "--config", scope = ScopeType.INHERIT,
            description = "Settings file, with lines such as BOOKPOST_HTTP_PORT=8080.")
    public Path config;

    private boolean usesMigrationUrl;

    /** For commands that run beside the service. */
    HikariDataSource open() throws IOException {
        if (dbUrl == null && !hasEmbeddedData()) {
            throw noDatabase();
        }
        return openOrCreate();
    }

    /** For commands that change the schema. With {@code --embedded}, creates the database if there is none. */
    HikariDataSource openAsOwner() throws IOException {
        if (dbMigrateUrl != null) {
            dbUrl = dbMigrateUrl;
            usesMigrationUrl = true;
        }
        return openOrCreate();
    }

    private HikariDataSource openOrCreate() throws IOException {
        dbPoolSize = 1;
        if (dbUrl == null) {
            dbUrl = PostgresServer.running(dataDir).orElse(null);
        }
        if (dbUrl != null) {
            return pool();
        }
        if (!embedded && !hasEmbeddedData()) {
            throw noDatabase();
        }
        // The embedded server is stopped, so it runs just for this command.
        Running server = new Running();
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        dbUrl = server.add(PostgresServer.start(dataDir)).url();
        return new HikariDataSource(poolConfig()) {
            @Override
            public void close() {
                super.close();
                server.close();
                dbUrl = null;
            }
        };
    }

    /** Like {@link #openAsOwner}, with the schema up to date. */
    HikariDataSource openMigrated() throws IOException {
        HikariDataSource pool = openAsOwner();
        try {
            migrate();
            return pool;
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
    }

    private boolean hasEmbeddedData() {
        return Files.isDirectory(dataDir.resolve("postgres"));
    }

    private IOException noDatabase() {
        return new IOException("No database is configured, and there is no embedded one in " + dataDir
                + ". Set BOOKPOST_DB_URL or BOOKPOST_DATA_DIR. To create an embedded database, add --embedded to"
                + " serve, migrate or restore.");
    }

    /** Brings the schema up to date, on a connection outside the pool. */
    void migrate() {
        migrate(SchemaPart.OUTBOX);
    }

    /** An embedded outbox gets the tables for the console's accounts only when somebody needs them. */
    void migrateWithAccounts() {
        migrate(SchemaPart.OUTBOX, SchemaPart.BOOKPOST);
    }

    private void migrate(SchemaPart... partsOfEmbeddedOutbox) {
        if (outboxSchema == null) {
            FirstInstallation.refuseBesideLibrary(migrationSource());
            Migrations.migrate(migrationSource());
        } else {
            for (SchemaPart part : partsOfEmbeddedOutbox) {
                Migrator.migrateInSchema(migrationSource(), outboxSchema, part);
            }
        }
        if (!usesMigrationUrl) { // or the service's own role would be reported
            Migrator.warnAboutOtherRoles(dataSource("BOOKPOST_DB_URL", dbUrl), outboxSchema);
        }
    }

    private DataSource migrationSource() {
        return dbMigrateUrl == null
                ? dataSource("BOOKPOST_DB_URL", dbUrl)
                : dataSource("BOOKPOST_DB_MIGRATE_URL", dbMigrateUrl);
    }

    Database database(DataSource pool) {
        return new Database(pool, outboxSchema);
    }

    void refuseEmbeddedOutbox() throws IOException {
        if (outboxSchema != null) {
            throw new IOException("This command does not support BOOKPOST_OUTBOX_SCHEMA. Back up and restore that"
                    + " outbox together with its application's database, for example with pg_dump.");
        }
    }

    /** Connections that survive restarts of PostgreSQL. */
    HikariDataSource pool() {
        return new HikariDataSource(poolConfig());
    }

    private HikariConfig poolConfig() {
        HikariConfig config = new HikariConfig();
        config.setDataSource(dataSource("BOOKPOST_DB_URL", dbUrl));
        config.setMaximumPoolSize(dbPoolSize);
        config.setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
        config.setValidationTimeout(VALIDATION_TIMEOUT_MILLIS); // Each silent connection costs this much to detect.
        config.setKeepaliveTime(KEEPALIVE_MILLIS);
        config.setExceptionOverrideClassName(GivesUpReadOnlyServers.class.getName());
        return config;
    }

    private DataSource dataSource(String setting, String url) {
        return DatabaseUrl.parse(url)
                .map(parsed -> new PostgresDataSource(parsed, dbUser, dbPassword))
                .orElseThrow(() -> new IllegalArgumentException(DatabaseUrl.invalid(setting)));
    }

    /** After a failover, connections to the old primary still work, but for writing. */
    public static final class GivesUpReadOnlyServers implements SQLExceptionOverride {

        @java.lang.Override // the interface has another one
        public Override adjudicate(SQLException e) {
            return "25006".equals(e.getSQLState()) ? Override.MUST_EVICT : Override.CONTINUE_EVICT;
        }
    }
}
