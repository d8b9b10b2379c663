package dev.bookpost.tests.booking;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the SQL of each round trip to the database. Commits are included, because Bookpost sends them as statements. */
final class RecordingPool extends HikariDataSource {
    private final List<String> sent = new CopyOnWriteArrayList<>();

    RecordingPool(String url) {
        setJdbcUrl(url);
        setMinimumIdle(0);
    }

    List<String> roundTripsOf(Runnable action) {
        sent.clear();
        action.run();
        return List.copyOf(sent);
    }

    @Override
    public Connection getConnection() throws SQLException {
        return recording(Connection.class, super.getConnection(), "");
    }

    private <T> T recording(Class<T> type, Object target, String preparedSql) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    String sql = arguments != null && arguments[0] instanceof String text ? text : preparedSql;
                    if (method.getName().startsWith("execute")) {
                        sent.add(sql);
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof Statement ? recording(method.getReturnType(), result, sql) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
