package dev.bookpost.db.schema.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@code @variables} of pooled MySQL sessions, which an application may have set once for each connection. Flyway
 * clears every variable that it finds before it returns a connection, and has no setting to prevent that.
 */
@NullMarked
final class SessionVariables {

    private static final Pattern LISTS_VARIABLES = Pattern.compile("(?i)from \\w+_schema\\.user_variables");

    private SessionVariables() {}

    static DataSource hiddenFromFlyway(DataSource pool) {
        return proxy(DataSource.class, (self, method, arguments) -> {
            Object result = call(pool, method, arguments);
            return result instanceof Connection connection ? hiding(connection) : result;
        });
    }

    private static Connection hiding(Connection connection) {
        return proxy(
                Connection.class,
                (self, method, arguments) -> method.getName().equals("prepareStatement")
                                && LISTS_VARIABLES
                                        .matcher((String) arguments[0])
                                        .find()
                        ? connection.prepareStatement("select 1 from dual where false")
                        : call(connection, method, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(SessionVariables.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
