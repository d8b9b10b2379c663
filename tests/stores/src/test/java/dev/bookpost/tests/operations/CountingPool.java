package dev.bookpost.tests.operations;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Counts the JDBC calls that a driver may send to the database. */
final class CountingPool extends HikariDataSource {
    private static final Pattern SENDS =
            Pattern.compile("execute.*|commit|rollback|.*Savepoint|setAutoCommit|setTransactionIsolation");

    private final AtomicInteger calls = new AtomicInteger();
    private volatile Predicate<Thread> isCounted = thread -> false;

    CountingPool(String url) {
        setJdbcUrl(url);
        setMinimumIdle(0);
    }

    /** Counts only the calling thread. */
    int roundTripsOf(Runnable action) {
        return count(Thread.currentThread()::equals, action);
    }

    int roundTripsOfAllThreadsDuring(Runnable action) {
        return count(thread -> true, action);
    }

    private int count(Predicate<Thread> threads, Runnable action) {
        isCounted = threads;
        calls.set(0);
        action.run();
        return calls.get();
    }

    @Override
    public Connection getConnection() throws SQLException {
        return counting(Connection.class, super.getConnection());
    }

    private <T> T counting(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (isCounted.test(Thread.currentThread())
                            && SENDS.matcher(method.getName()).matches()) {
                        calls.incrementAndGet();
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
