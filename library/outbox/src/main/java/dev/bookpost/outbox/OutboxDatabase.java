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
import java.util.Objects;
import java.util.stream.Stream;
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
        DatabaseKind kind = migrate ? detect() : detectOrAssumePostgres();
        return switch (kind) {
            case POSTGRESQL -> openPostgres(migrate);
            case MYSQL -> openPrefixed(kind, SQLDialect.MYSQL, migrate);
            case MARIADB -> openPrefixed(kind, SQLDialect.MARIADB, migrate);
            case H2 -> openPrefixed(kind, SQLDialect.H2, migrate);
        };
    }

    private LibraryStore openPostgres(boolean migrate) {
        if (migrate) {
            Migrator.migrateOutbox(dataSource, schema);
        } else {
            Migrator.warnAboutOtherRoles(dataSource, schema);
        }
        return new JooqOutboxStore(dataSource, schema);
    }

    private LibraryStore openPrefixed(DatabaseKind kind, SQLDialect dialect, boolean migrate) {
        if (migrate) {
            new PrefixedMigrations(dataSource, kind, prefix()).migrate();
        }
        return new MysqlOutboxStore(dataSource, dialect, prefix());
    }

    private String prefix() {
        require(schema.length() <= MAX_PREFIX, "On this database, schema must be at most 40 characters");
        return schema + "_";
    }

    private DatabaseKind detect() {
        try (Connection connection = dataSource.getConnection()) {
            DatabaseMetaData database = connection.getMetaData();
            String product = database.getDatabaseProductName();
            String version = database.getDatabaseProductVersion();
            return DatabaseKind.of(product, version)
                    .orElseThrow(() -> new UnsupportedDatabaseException(product, version));
        } catch (SQLException e) {
            throw new FlywayException("Could not connect to the outbox's database: " + e.getMessage(), e);
        }
    }

    /** Without migrations, an outbox on PostgreSQL can be built while its database is unavailable. */
    private DatabaseKind detectOrAssumePostgres() {
        try {
            return detect();
        } catch (FlywayException e) {
            if (!isPostgresFailure(e)) {
                throw e;
            }
            LoggerFactory.getLogger(OutboxDatabase.class).warn("{}. Assuming that it is PostgreSQL", e.getMessage());
            return DatabaseKind.POSTGRESQL;
        }
    }

    /** A pool's timeout can lack the driver's exception, and then only the class path tells. */
    private static boolean isPostgresFailure(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(cause -> cause.getClass().getName().startsWith("org.postgresql."))
                || (hasDriver("org/postgresql") && !hasDriver("com/mysql/cj/jdbc") && !hasDriver("org/mariadb/jdbc"));
    }

    private static boolean hasDriver(String folder) {
        return OutboxDatabase.class.getResource("/" + folder + "/Driver.class") != null;
    }
}
