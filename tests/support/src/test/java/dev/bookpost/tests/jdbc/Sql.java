package dev.bookpost.tests.jdbc;

import dev.bookpost.tests.TestDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs plain SQL on a test database, each call on a new connection. */
public record Sql(String url) {

    private static final AtomicInteger DATABASES = new AtomicInteger();

    public static Sql emptyDatabase() {
        return new Sql(TestDatabase.createEmpty("scratch" + DATABASES.incrementAndGet()));
    }

    public static Sql outboxDatabase() {
        return new Sql(TestDatabase.createOutbox("scratch" + DATABASES.incrementAndGet()));
    }

    public static Sql libraryDatabase() {
        return new Sql(TestDatabase.createLibrary("scratch" + DATABASES.incrementAndGet()));
    }

    public static Sql sampleDatabase() {
        return new Sql(TestDatabase.create("scratch" + DATABASES.incrementAndGet()));
    }

    /** Returns a new database with the same contents. Nothing may be connected to this one. */
    public Sql copy() {
        return new Sql(TestDatabase.copy(url, "scratch" + DATABASES.incrementAndGet()));
    }

    public void execute(String sql) {
        executeAll(List.of(sql));
    }

    /** Uses one connection for all. H2 reads its whole schema again whenever a file is opened. */
    public void executeAll(List<String> commands) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : commands) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public List<String> column(String sql) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public String value(String sql) {
        return column(sql).getFirst();
    }

    public int count(String from) {
        return Integer.parseInt(value("select count(*) from " + from));
    }

    public List<String> tables() {
        return column("select tablename from pg_tables where schemaname = 'public' order by 1");
    }

    public List<String> rows(String table) {
        return column("select to_jsonb(t) from " + table + " t order by 1");
    }
}
