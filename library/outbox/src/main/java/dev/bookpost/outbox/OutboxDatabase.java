package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.db.schema.internal.DatabaseKind;
import dev.bookpost.db.schema.internal.PrefixedMigrations;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.persistence.outbox.JooqOutboxStore;
import dev.bookpost.persistence.outbox.internal.mysql.MysqlOutboxStore;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.jooq.Log;
import org.jooq.SQLDialect;
import org.jooq.tools.JooqLogger;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * Chooses the store and the migrations for the application's database.
 *
 * @param schema on other databases than PostgreSQL, the prefix of the table names
 */
@NullMarked
record OutboxDatabase(DataSource dataSource, String schema) {

    /** MySQL allows 64 characters in the name of a table or index. */
    private static final int MAX_PREFIX = 40;

    boolean isMigrated() {
        DatabaseKind kind = detect();
        return kind == DatabaseKind.POSTGRESQL
                ? Migrator.isUpToDate(dataSource, schema, SchemaPart.OUTBOX)
                : new PrefixedMigrations(dataSource, kind, prefix()).isUsable();
    }

    LibraryStore open(boolean migrate) {
        // Silences our relocated jOOQ, not the host's. It prints a banner, and warns about all but the newest
        // databases.
        JooqLogger.globalThreshold(Log.Level.ERROR);
        DatabaseKind kind;
        try {
            kind = detect();
        } catch (RuntimeException e) { // a routing data source throws its own while it has no target
            if (migrate || e instanceof UnsupportedDatabaseException) {
                throw e;
            }
            LoggerFactory.getLogger(OutboxDatabase.class)
                    .warn("Starting without checking the database: {}", e.getMessage());
            return DeferredPort.store(connection -> store(connection == null ? detect() : detect(connection)));
        }
        prepare(kind, migrate);
        return store(kind);
    }

    private void prepare(DatabaseKind kind, boolean migrate) {
        if (kind == DatabaseKind.POSTGRESQL && migrate) {
            Migrator.migrateOutbox(dataSource, schema);
        } else if (kind == DatabaseKind.POSTGRESQL) {
            Migrator.warnAboutOtherRoles(dataSource, schema);
        } else if (migrate) {
            new PrefixedMigrations(dataSource, kind, prefix()).migrate();
        }
    }

    private LibraryStore store(DatabaseKind kind) {
        return switch (kind) {
            case POSTGRESQL -> new JooqOutboxStore(dataSource, schema);
            case MYSQL -> new MysqlOutboxStore(dataSource, SQLDialect.MYSQL, prefix());
            case MARIADB -> new MysqlOutboxStore(dataSource, SQLDialect.MARIADB, prefix());
            case H2 -> new MysqlOutboxStore(dataSource, SQLDialect.H2, prefix());
        };
    }

    private String prefix() {
        require(schema.length() <= MAX_PREFIX, "On this database, schema must be at most 40 characters");
        return schema + "_";
    }

    private DatabaseKind detect() {
        try (Connection connection = dataSource.getConnection()) {
            return detect(connection);
        } catch (SQLException e) {
            throw new FlywayException("Could not connect to the outbox's database: " + e.getMessage(), e);
        }
    }

    private static DatabaseKind detect(Connection connection) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        String product = database.getDatabaseProductName();
        String version = database.getDatabaseProductVersion();
        return DatabaseKind.of(product, version).orElseThrow(() -> new UnsupportedDatabaseException(product, version));
    }
}
