package dev.bookpost.tests;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.Migrations;
import dev.bookpost.persistence.Database;
import dev.bookpost.tests.database.DatabaseServer;
import java.util.List;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.postgresql.ds.PGSimpleDataSource;

/** One PostgreSQL for all tests; it ends with their process. */
public final class TestDatabase {

    private static final DatabaseServer SERVER = DatabaseServer.start();

    /** Copying it is cheaper than migrating again. Nothing may connect to it. */
    private static final String SAMPLE = createSample();

    /** Shared by tests that need no program around it. */
    private static final HikariDataSource POOL = pool(create("shared"));

    public static final Database DATABASE = new Database(POOL);

    private TestDatabase() {}

    public static HikariDataSource pool(String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(20);
        config.setMinimumIdle(0); // each connection is a server process
        return new HikariDataSource(config);
    }

    /** @return the URL of a new database with the sample studio */
    public static String create(String name) {
        return SERVER.copyDatabase(SAMPLE, name);
    }

    private static String createSample() {
        String url = createEmpty("sample_template");
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(url);
        Migrations.migrate(database);
        Migrations.addSample(database);
        return url;
    }

    public static String createEmpty(String name) {
        return SERVER.createDatabase(name);
    }

    public static void run(String sql) {
        DSL.using(POOL, SQLDialect.POSTGRES).execute(sql);
    }

    /** @return the first column */
    @SuppressWarnings("unchecked")
    public static <T> List<T> get(String sql) {
        return (List<T>) DSL.using(POOL, SQLDialect.POSTGRES).fetchValues(sql);
    }
}
