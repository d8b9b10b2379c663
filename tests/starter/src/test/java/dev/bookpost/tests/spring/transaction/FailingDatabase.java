package dev.bookpost.tests.spring.transaction;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.bookpost.tests.jdbc.Jdbc;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Takes the place of the driver below a pool, and makes one chosen statement fail. It is public so that pools can create it. */
public final class FailingDatabase extends DriverManagerDataSource {

    enum Failure {
        /** A real error from the database, which on PostgreSQL aborts the transaction. */
        ERROR,
        /** Rolls the whole transaction back, as MySQL does. Only statements on the outbox's tables can deadlock. */
        DEADLOCK,
        /** Closes the connection, so that the rollback fails too. */
        DISCONNECT
    }

    /** Fails one statement of this thread, or of a thread that works for it. */
    static final class Injection {
        private final Thread caller = Thread.currentThread();
        private final Failure failure;
        private final AtomicInteger remaining;
        volatile String failedStatement;

        Injection(Failure failure, int statementNumber) {
            this.failure = failure;
            remaining = new AtomicInteger(statementNumber);
        }

        /** Returns what the work throws, if anything. */
        Throwable during(ThrowingCallable work) {
            current = this;
            Throwable thrown = catchThrowable(work);
            current = null;
            return thrown;
        }

        private void before(String sql, Connection connection) throws SQLException {
            Thread thread = Thread.currentThread();
            boolean isForCaller = thread.equals(caller) || thread.getName().equals("outbox-own-transaction");
            boolean canFail =
                    failure == Failure.ERROR || sql.toLowerCase(Locale.ROOT).contains("bookpost");
            if (isForCaller && canFail && remaining.decrementAndGet() == 0) {
                failedStatement = sql;
                if (failure == Failure.DEADLOCK) {
                    connection.rollback();
                    throw new SQLTransactionRollbackException("Deadlock", "40001", 1213);
                }
                if (failure == Failure.DISCONNECT) {
                    connection.close();
                    throw new SQLException("The server has gone away", "08006");
                }
                // A savepoint that shares its round trip with the failing statement has been set by then.
                if (sql.matches("(?s)savepoint \\w+;.+")) {
                    Jdbc.query(connection, sql.substring(0, sql.indexOf(';')));
                }
                Jdbc.query(connection, "select injected_failure");
            }
        }
    }

    /** The JDBC calls that concern a savepoint. */
    enum SavepointCall {
        SET("setSavepoint"),
        ROLL_BACK("rollback"),
        RELEASE("releaseSavepoint");

        private final String method;

        SavepointCall(String method) {
            this.method = method;
        }
    }

    /** How a savepoint call fails. */
    enum Refusal {
        /** The driver or a proxy throws, and the transaction is untouched. */
        BY_DRIVER,
        /** A real error from the database, which on PostgreSQL aborts the transaction. */
        BY_DATABASE,
        /** The whole transaction is rolled back, as after a conflict in a Galera cluster. */
        WITH_ROLLBACK
    }

    /** Fails every such call while it is open. */
    record SavepointFailure(SavepointCall call, Refusal refusal) {
        void open() {
            savepointFailure = this;
        }

        private void before(Method method, Connection connection) throws SQLException {
            if (!method.getName().equals(call.method) || method.getParameterCount() == 0) {
                return;
            }
            switch (refusal) {
                case BY_DRIVER -> throw new SQLException("No savepoints here", "HY000");
                case BY_DATABASE -> Jdbc.query(connection, "select injected_failure");
                case WITH_ROLLBACK -> {
                    connection.rollback();
                    throw new SQLTransactionRollbackException("Deadlock", "40001", 1213);
                }
            }
        }

        void close() {
            savepointFailure = null;
        }
    }

    private static volatile Injection current;
    private static volatile SavepointFailure savepointFailure;

    @Override
    public void setLoginTimeout(int seconds) {}

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        return (Connection) intercept(Connection.class, connection, connection, null);
    }

    private static Object intercept(Class<?> type, Object target, Connection connection, String prepared) {
        return Proxy.newProxyInstance(
                FailingDatabase.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    String name = method.getName();
                    String sql = arguments != null && arguments[0] instanceof String given ? given : prepared;
                    SavepointFailure failure = savepointFailure;
                    if (failure != null) {
                        failure.before(method, connection);
                    }
                    Injection injection = current;
                    if (injection != null && (name.startsWith("execute") || name.endsWith("Savepoint"))) {
                        injection.before(name.endsWith("Savepoint") ? name : String.valueOf(sql), connection);
                    }
                    Object result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
                    return result instanceof Statement
                            ? intercept(method.getReturnType(), result, connection, sql)
                            : result;
                });
    }
}
