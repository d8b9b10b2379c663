package dev.bookpost.spring.internal.transaction;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One use of a {@link ReservedConnection}. Closing it ends any open transaction and hands the connection back, as with a pool. */
@NullMarked
final class LentConnection implements InvocationHandler {

    private final Connection connection;
    private final boolean autoCommit;
    private final Runnable onReturn;
    private final Runnable onBroken;
    private final AtomicBoolean closed = new AtomicBoolean();

    private LentConnection(Connection connection, Runnable onReturn, Runnable onBroken) throws SQLException {
        this.connection = connection;
        this.onReturn = onReturn;
        this.onBroken = onBroken;
        autoCommit = connection.getAutoCommit();
    }

    static Connection of(Connection connection, Runnable onReturn, Runnable onBroken) throws SQLException {
        return (Connection) Proxy.newProxyInstance(
                LentConnection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                new LentConnection(connection, onReturn, onBroken));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equals would call this method again
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return arguments == null ? method.invoke(this) : proxy == arguments[0];
        }
        if (method.getName().equals("close")) {
            close();
            return null;
        }
        if (closed.get()) {
            if (method.getName().equals("isClosed")) {
                return true;
            }
            throw new SQLException("The connection is closed", "08003");
        }
        try {
            return method.invoke(connection, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            connection.setAutoCommit(autoCommit);
        } catch (SQLException | RuntimeException broken) {
            onBroken.run();
            return;
        }
        onReturn.run();
    }
}
