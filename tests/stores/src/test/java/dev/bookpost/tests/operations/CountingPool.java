package dev.bookpost.tests.operations;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;

/** Counts the JDBC calls of one thread that a driver may send to the database. */
final class CountingPool extends HikariDataSource {
    private static final Pattern SENDS =
            Pattern.compile("execute.*|commit|rollback|.*Savepoint|setAutoCommit|setTransactionIsolation");

    private volatile Thread counted;
    private int calls;

    CountingPool(String url) {
        setJdbcUrl(url);
        setMinimumIdle(0);
    }

    int roundTripsOf(Runnable action) {
        counted = Thread.currentThread();
        calls = 0;
        action.run();
        return calls;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return counting(Connection.class, super.getConnection());
    }

    private <T> T counting(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (Thread.currentThread().equals(counted)
                            && SENDS.matcher(method.getName()).matches()) {
                        calls++;
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof Statement ? counting(method.getReturnType(), result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
