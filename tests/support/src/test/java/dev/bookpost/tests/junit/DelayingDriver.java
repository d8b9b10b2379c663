package dev.bookpost.tests.junit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Wraps a JDBC driver, and announces a step before and after each statement and commit. The service and nearly every pool in the tests
 * connect through {@link DriverManager}, so no fixture has to know about it.
 */
record DelayingDriver(Driver driver, Consumer<String> onStep) implements Driver {

    /** A step is named after the start of its statement, up to the first literal. Migrations' DDL is left out, to save time. */
    private static final Pattern STEP = Pattern.compile(
            "\\s*((?:select|insert|update|delete|merge|with|commit)\\b[^'/]{0,120})", Pattern.CASE_INSENSITIVE);

    /** Some tests give their databases random names. */
    private static final Pattern RANDOM_PART = Pattern.compile("[0-9a-f]{8}|\\d+");

    static void wrapRegisteredDrivers() {
        try {
            for (Driver driver : DriverManager.drivers().toList()) {
                DriverManager.deregisterDriver(driver);
                DriverManager.registerDriver(new DelayingDriver(driver, Delays::at));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Connection connect(String url, Properties settings) throws SQLException {
        Connection connection = driver.connect(url, settings);
        return connection == null ? null : wrap(Connection.class, connection, "commit");
    }

    /** {@code preparedSql} names the step of a call without SQL, such as {@code executeUpdate()} or {@code commit()}. */
    @SuppressWarnings("ReferenceEquality") // equals would call the handler again
    private <T> T wrap(Class<T> type, Object target, String preparedSql) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            String name = method.getName();
            if (name.equals("equals")) {
                return proxy == arguments[0];
            }
            String sql = arguments != null && arguments[0] instanceof String given ? given : preparedSql;
            if (name.startsWith("execute") || name.equals("commit")) {
                return execute(sql, target, method, arguments);
            }
            Object result = invoke(target, method, arguments);
            return Statement.class.isAssignableFrom(method.getReturnType())
                    ? wrap(method.getReturnType(), result, sql)
                    : result;
        };
        // PostgreSQL's XA data source casts a connection to the driver's own interface.
        Class<?>[] types = Stream.concat(
                        Stream.of(type), Stream.of(target.getClass().getInterfaces()))
                .filter(each -> Modifier.isPublic(each.getModifiers()))
                .distinct()
                .toArray(Class<?>[]::new);
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), types, handler));
    }

    private Object execute(String sql, Object target, Method method, Object[] arguments) throws Throwable {
        Matcher start = STEP.matcher(sql);
        if (!start.lookingAt()) {
            return invoke(target, method, arguments);
        }
        String step = RANDOM_PART.matcher(start.group(1).strip()).replaceAll("");
        onStep.accept("before " + step);
        Object result = invoke(target, method, arguments);
        onStep.accept("after " + step);
        return result;
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @Override
    public boolean acceptsURL(String url) throws SQLException {
        return driver.acceptsURL(url);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties settings) throws SQLException {
        return driver.getPropertyInfo(url, settings);
    }

    @Override
    public int getMajorVersion() {
        return driver.getMajorVersion();
    }

    @Override
    public int getMinorVersion() {
        return driver.getMinorVersion();
    }

    @Override
    public boolean jdbcCompliant() {
        return driver.jdbcCompliant();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return driver.getParentLogger();
    }
}
