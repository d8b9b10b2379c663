package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.db.schema.DatabaseKind;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.PostgresScript;
import dev.bookpost.db.schema.PrefixedMigrations;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.jdbc.OwnConnections;
import dev.bookpost.persistence.outbox.mysql.MysqlOutboxStore;
import dev.bookpost.persistence.outbox.mysql.MysqlWriteCheck;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.outbox.postgres.PostgresWriteCheck;
import dev.bookpost.persistence.outbox.sql.SqlFirewall;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.jooq.Log;
import org.jooq.SQLDialect;
import org.jooq.impl.SQLDataType;
import org.jooq.tools.JooqLogger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Chooses the store and the migrations for the application's database.
 *
 * @param schema on other databases than PostgreSQL, the prefix of the table names
 */
@NullMarked
record OutboxDatabase(DataSource dataSource, String schema, OwnOrigin origin) {

    /** MySQL allows 64 characters in the name of a table or index. */
    private static final int MAX_PREFIX = 40;

    /** The classes of jOOQ refer to each other, so two threads that initialize them can deadlock. */
    private static final Object LOADING_JOOQ = new Object();

    /**
     * @param writeCheck throws if a privilege or a setting would stop sending. An unavailable database passes
     * @param detect connects, and tells the origin the default schema
     * @param isAvailable whether the database is known to be available, so that using the store will not hold up a start
     */
    record Opened(OutboxStore store, OwnOrigin origin, Runnable writeCheck, Runnable detect, boolean isAvailable) {

        /** Takes a store whose database is not asked anything. */
        static Opened unchecked(OutboxStore store, OwnOrigin origin) {
            return new Opened(store, origin, () -> {}, () -> origin.setSchema(""), false);
        }

        SenderSetup setup() {
            return origin.setup(detect);
        }
    }

    /** @param name the connection's database on MySQL and MariaDB, and otherwise its schema. Except on PostgreSQL, the tables are there */
    private record Detected(DatabaseKind kind, @Nullable String name) {

        String requireName() {
            require(name != null, "The outbox's connections have no current database. Add its name to the JDBC URL");
            return Objects.requireNonNull(name);
        }
    }

    /** Takes the option {@code schema}, or null if it is not set. */
    static OutboxDatabase of(DataSource dataSource, @Nullable String schema, OwnOrigin origin) {
        return new OutboxDatabase(dataSource, Objects.requireNonNullElse(schema, "bookpost"), origin);
    }

    boolean isMigrated() {
        Detected database = detect();
        return outsideTransaction(() -> database.kind() == DatabaseKind.POSTGRESQL
                ? Migrator.isUpToDate(dataSource, schema, SchemaPart.OUTBOX)
                : migrations(dataSource, database).isUsable());
    }

    String migrationSql() {
        Detected database = detect();
        return outsideTransaction(() -> database.kind() == DatabaseKind.POSTGRESQL
                ? PostgresScript.write(dataSource, schema)
                : migrations(dataSource, database).sql());
    }

    private <T> T outsideTransaction(Supplier<T> work) {
        try {
            return OwnConnections.outsideTransaction(dataSource, work);
        } catch (SQLException e) {
            throw unavailable(e);
        } catch (FlywayException e) {
            throw SqlFirewall.explain(e)
                    .map(explanation -> new FlywayException(explanation, e))
                    .orElse(e);
        }
    }

    private static FlywayException unavailable(SQLException cause) {
        return new FlywayException("Could not connect to the outbox's database: " + cause.getMessage(), cause);
    }

    Opened open(boolean migrate, @Nullable DataSource privileged, Preloading preloading) {
        Detected database;
        try {
            database = detect();
        } catch (RuntimeException e) { // a routing data source throws its own while it has no target
            if (migrate || e instanceof UnsupportedDatabaseException) {
                throw e;
            }
            SqlFirewall.failIfRejected(e);
            LoggerFactory.getLogger(OutboxDatabase.class)
                    .warn("Starting without checking the database: {}", e.getMessage());
            // Every store needs much the same classes of jOOQ, and creating one does not connect.
            preloading.start(() -> store(new Detected(DatabaseKind.POSTGRESQL, null)));
            OutboxStore deferred = DeferredPort.store(
                    connection -> store(connection == null ? detect() : detectForCaller(connection)), this::ping);
            return new Opened(deferred, origin, () -> {}, this::detect, false);
        }
        if (database.kind() != DatabaseKind.POSTGRESQL) {
            migrations(dataSource, database); // checks the names, which must not wait for the first call
        }
        // Loading jOOQ is the longest step of a start, so the other steps use plain JDBC and run meanwhile.
        // If the loading fails, the first call fails with the cause.
        preloading.start(() -> store(database));
        return new Opened(
                outsideTransaction(() -> open(database, migrate, privileged)),
                origin,
                () -> requireWritable(database),
                this::detect,
                true);
    }

    private OutboxStore open(Detected database, boolean migrate, @Nullable DataSource privileged) {
        if (migrate) {
            migrate(database, privileged);
        } else if (database.kind() == DatabaseKind.POSTGRESQL) {
            Migrator.warnAboutOtherRoles(dataSource, schema);
        }
        return DeferredPort.store(connection -> store(database), this::ping);
    }

    private void ping() {
        try (Connection connection = dataSource.getConnection()) {
            if (!connection.isValid(0)) {
                throw new SQLException("The connection is broken");
            }
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    private void requireWritable(Detected database) {
        switch (database.kind()) {
            case POSTGRESQL -> PostgresWriteCheck.run(dataSource, schema);
            case MYSQL, MARIADB -> {
                PrefixedMigrations tables = migrations(dataSource, database);
                warnAboutMissingGrants(MysqlWriteCheck.run(
                        dataSource, tables.qualifiedTables(), tables.optionalTables(), store(database)));
            }
            case H2 -> {}
        }
    }

    private void migrate(Detected database, @Nullable DataSource privileged) {
        if (database.kind() != DatabaseKind.POSTGRESQL) {
            migrations(Objects.requireNonNullElse(privileged, dataSource), database)
                    .migrate();
            return;
        }
        try {
            Migrator.migrateOutbox(dataSource, schema); // first, because only the owner can alter existing tables
        } catch (FlywayException e) {
            if (privileged == null) {
                throw e;
            }
            try {
                Migrator.migrateInSchema(privileged, schema, SchemaPart.OUTBOX);
                Migrator.grantOutbox(privileged, dataSource, schema);
            } catch (FlywayException second) {
                second.addSuppressed(e);
                throw second;
            }
        }
    }

    private PrefixedMigrations migrations(DataSource as, Detected database) {
        return new PrefixedMigrations(as, database.kind(), database.requireName(), prefix());
    }

    /** Loads the classes that every store needs, which can begin before the database is known. */
    static void loadJooq() {
        synchronized (LOADING_JOOQ) {
            // Silences our relocated jOOQ, not the host's. It prints a banner, and warns about older databases.
            JooqLogger.globalThreshold(Log.Level.ERROR);
            Objects.requireNonNull(SQLDataType.VARCHAR);
        }
    }

    private OutboxStore store(Detected database) {
        synchronized (LOADING_JOOQ) {
            loadJooq();
            return switch (database.kind()) {
                case POSTGRESQL -> new JooqOutboxStore(dataSource, schema, origin);
                case MYSQL ->
                    new MysqlOutboxStore(dataSource, SQLDialect.MYSQL, database.requireName(), prefix(), origin);
                case MARIADB ->
                    new MysqlOutboxStore(dataSource, SQLDialect.MARIADB, database.requireName(), prefix(), origin);
                case H2 -> new MysqlOutboxStore(dataSource, SQLDialect.H2, database.requireName(), prefix(), origin);
            };
        }
    }

    private String prefix() {
        require(schema.length() <= MAX_PREFIX, "On this database, schema must be at most 40 characters");
        return schema + "_";
    }

    /** Asks the pool only if the caller's connection may have been switched away from the database in its URL. */
    private Detected detectForCaller(Connection connection) throws SQLException {
        Detected database = detect(connection);
        boolean isMysql = database.kind() == DatabaseKind.MYSQL || database.kind() == DatabaseKind.MARIADB;
        String url = String.valueOf(connection.getMetaData().getURL()).replaceFirst("\\?.*", "");
        return isMysql && !url.endsWith("/" + database.name()) ? detect() : database;
    }

    private Detected detect() {
        try {
            Detected database = OwnConnections.call(dataSource, OutboxDatabase::detect);
            // On other databases, applications with different schemas have different tables.
            origin.setSchema(
                    database.kind() == DatabaseKind.POSTGRESQL ? Objects.requireNonNullElse(database.name(), "") : "");
            return database;
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    private static Detected detect(Connection connection) throws SQLException {
        DatabaseKind kind = DatabaseServer.of(connection).requireKind();
        return new Detected(
                kind,
                switch (kind) {
                    case POSTGRESQL, H2 -> connection.getSchema();
                    case MYSQL, MARIADB -> currentDatabase(connection);
                });
    }

    /** What {@link Connection#getCatalog} returns depends on the driver's settings. */
    private static @Nullable String currentDatabase(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select database()")) {
            row.next();
            return row.getString(1);
        }
    }

    private static void warnAboutMissingGrants(List<String> tables) {
        if (!tables.isEmpty()) {
            LoggerFactory.getLogger(OutboxDatabase.class)
                    .warn(
                            "Grant SELECT, INSERT, UPDATE and DELETE on {}. Emails are sent without that, but see docs/databases.md for what is missing",
                            String.join(", ", tables));
        }
    }
}
