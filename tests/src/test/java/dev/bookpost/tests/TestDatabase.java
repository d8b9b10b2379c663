package dev.bookpost.tests;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.Migrations;
import dev.bookpost.persistence.Database;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import javax.sql.DataSource;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/** One PostgreSQL for all tests; it ends with their process. */
public final class TestDatabase {

    private static final EmbeddedPostgres SERVER = start();

    /** Shared by tests that need no program around it. */
    private static final HikariDataSource POOL = pool(create("shared"));

    public static final Database DATABASE = new Database(POOL);

    private TestDatabase() {}

    private static EmbeddedPostgres start() {
        try {
            return EmbeddedPostgres.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static HikariDataSource pool(String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(20);
        return new HikariDataSource(config);
    }

    /** @return the URL of a new database with the sample studio */
    public static String create(String name) {
        String url = createEmpty(name);
        DataSource database = SERVER.getDatabase("postgres", name);
        Migrations.migrate(database);
        Migrations.addSample(database);
        return url;
    }

    public static String createEmpty(String name) {
        DSL.using(SERVER.getPostgresDatabase(), SQLDialect.POSTGRES).createDatabase(name).execute();
        return SERVER.getJdbcUrl("postgres", name);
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
