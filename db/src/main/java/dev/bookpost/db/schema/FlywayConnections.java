package dev.bookpost.db.schema;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the connections that Flyway gets on MySQL, MariaDB and H2, so that a migration does not disturb the application.
 * Flyway has no settings for this, and released scripts cannot be edited.
 */
@NullMarked
record FlywayConnections(boolean isH2) {

    private static final Pattern LISTS_VARIABLES = Pattern.compile("(?i)from \\w+_schema\\.user_variables");
    private static final int MYSQL_LOCK_TIMEOUT = 1205;
    private static final int H2_LOCK_TIMEOUT = 50200;

    DataSource wrap(DataSource pool) {
        return proxy(DataSource.class, (self, method, arguments) -> {
            Object result = call(pool, method, arguments);
            return result instanceof Connection connection ? wrap(connection) : result;
        });
    }

    private Connection wrap(Connection connection) {
        return proxy(Connection.class, (self, method, arguments) -> {
            // Flyway clears every @variable that it finds, but an application may set them only once for each
            // connection.
            if (method.getName().equals("prepareStatement")
                    && LISTS_VARIABLES.matcher((String) arguments[0]).find()) {
                return connection.prepareStatement("select 1 from dual where false");
            }
            Object result = call(connection, method, arguments);
            return method.getName().equals("createStatement") && result instanceof Statement statement
                    ? wrap(statement)
                    : result;
        });
    }

    private Statement wrap(Statement statement) {
        return proxy(
                Statement.class,
                (self, method, arguments) -> method.getName().equals("execute") && arguments.length == 1
                        ? executeWhenUnlocked(statement, (String) arguments[0])
                        : call(statement, method, arguments));
    }

    /** Retries the statement and not its script, so that Flyway records no failure, which other processes would see. */
    private boolean executeWhenUnlocked(Statement statement, String sql) throws SQLException {
        MigrationBackoff backoff = new MigrationBackoff(PrefixedMigrations.class);
        while (true) {
            try {
                return isH2 ? statement.execute(sql) : executeWithShortTimeout(statement, sql); // H2's is short already
            } catch (SQLException e) {
                if (e.getErrorCode() != (isH2 ? H2_LOCK_TIMEOUT : MYSQL_LOCK_TIMEOUT)) {
                    throw e;
                }
                backoff.pause();
            }
        }
    }

    /** While ALTER TABLE waits for a transaction that has used the table, every new query on that table waits behind it. */
    private static boolean executeWithShortTimeout(Statement statement, String sql) throws SQLException {
        try (Statement settings = statement.getConnection().createStatement();
                ResultSet current = settings.executeQuery("select @@session.lock_wait_timeout")) {
            current.next();
            long seconds = current.getLong(1);
            settings.execute("set session lock_wait_timeout = 1");
            try {
                return statement.execute(sql);
            } finally {
                settings.execute("set session lock_wait_timeout = " + seconds);
            }
        }
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(FlywayConnections.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Passes a call on, and throws what the target throws. */
    static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
