package dev.bookpost.tests;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.Migrations;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.tests.jdbc.DatabaseServer;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.postgresql.ds.PGSimpleDataSource;

/** One PostgreSQL for all tests; it ends with their process. */
public final class TestDatabase {

    private static final DatabaseServer SERVER = DatabaseServer.start();

    // Each is created on first use. Copying a template is cheaper than migrating again, but nothing may connect to it.
    private static String sampleTemplate;
    private static String outboxTemplate;
    private static String libraryTemplate;
    private static HikariDataSource shared;

    private TestDatabase() {}

    public static HikariDataSource pool(String url) {
        return pool(url, 20);
    }

    public static HikariDataSource pool(String url, int connections) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(connections);
        config.setMinimumIdle(0); // each connection is a server process
        return new HikariDataSource(config);
    }

    /** A database with the sample studio, shared by tests that need no program around it. */
    public static synchronized DataSource shared() {
        if (shared == null) {
            shared = pool(create("shared"));
        }
        return shared;
    }

    /** @return the URL of a new database with the sample studio */
    public static synchronized String create(String name) {
        if (sampleTemplate == null) {
            sampleTemplate = createTemplate("sample_template", database -> {
                Migrations.migrate(database);
                Migrations.addSample(database);
            });
        }
        return SERVER.copyDatabase(sampleTemplate, name);
    }

    /** @return the URL of a new database with only the outbox's tables, in its default schema */
    public static synchronized String createOutbox(String name) {
        if (outboxTemplate == null) {
            outboxTemplate = createTemplate("outbox_template", database -> Migrator.run(database, SchemaPart.OUTBOX::migrate));
        }
        return SERVER.copyDatabase(outboxTemplate, name);
    }

    /** @return the URL of a new database with the outbox's tables in the library's schema */
    public static synchronized String createLibrary(String name) {
        if (libraryTemplate == null) {
            libraryTemplate = createTemplate("library_template", database -> Migrator.migrateOutbox(database, "bookpost"));
        }
        return SERVER.copyDatabase(libraryTemplate, name);
    }

    private static String createTemplate(String name, Consumer<DataSource> migrate) {
        String url = createEmpty(name);
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(url);
        migrate.accept(database);
        return url;
    }

    public static String copy(String url, String name) {
        return SERVER.copyDatabase(url, name);
    }

    public static String createEmpty(String name) {
        return SERVER.createDatabase(name);
    }

    public static void run(String sql) {
        DSL.using(shared(), SQLDialect.POSTGRES).execute(sql);
    }

    /** @return the first column */
    @SuppressWarnings("unchecked")
    public static <T> List<T> get(String sql) {
        return (List<T>) DSL.using(shared(), SQLDialect.POSTGRES).fetchValues(sql);
    }
}
