package dev.bookpost.persistence.jdbc;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.PooledConnection;
import org.jspecify.annotations.NullMarked;

/**
 * The pools that can be made to replace a borrowed connection, and how. JDBC has no method for that, and {@link Connection#abort} harms
 * some pools: Agroal 3.0 never gets an aborted connection back, and Agroal 3.2 lends it again. So the connections of any other pool are
 * left alone. Add a pool here only together with its case in {@code ReadOnlyPoolsContract}.
 */
@NullMarked
enum TestedPool {
    AGROAL("io.agroal.pool.wrapper.ConnectionWrapper"),
    HIKARI("com.zaxxer.hikari.pool.ProxyConnection"),
    DRUID("com.alibaba.druid.pool.DruidPooledConnection"),
    DBCP("org.apache.commons.dbcp2.DelegatingConnection"),
    TOMCAT_DBCP("org.apache.tomcat.dbcp.dbcp2.DelegatingConnection"),
    TOMCAT("org.apache.tomcat.jdbc.pool.PooledConnection");

    /**
     * A connection that one of these pools has lent.
     *
     * @param handle the pool's own object for the connection, without the application's wrappers
     */
    record Loan(TestedPool pool, Connection connection, Object handle) {

        /** Ends the session, and makes the pool drop the connection when the borrower closes it. */
        void evict() {
            try {
                switch (pool) {
                    case AGROAL -> {
                        Object handler =
                                handle.getClass().getMethod("getHandler").invoke(handle);
                        handler.getClass().getMethod("setFlushOnly").invoke(handler);
                        connection.unwrap(Connection.class).close();
                    }
                    case HIKARI, DBCP, TOMCAT_DBCP -> {
                        connection.abort(Runnable::run);
                        provokeFailure();
                    }
                    case DRUID -> { // It does not support abort.
                        connection.unwrap(Connection.class).close();
                        provokeFailure();
                    }
                    case TOMCAT -> { // It ignores failures, and by default would lend a closed connection again.
                        handle.getClass()
                                .getMethod("setDiscarded", boolean.class)
                                .invoke(handle, true);
                        connection.abort(Runnable::run);
                    }
                }
            } catch (ReflectiveOperationException | SQLException | RuntimeException expected) {
                // The statement is meant to fail. The caller reports why it wanted another connection.
            }
        }

        /** These pools learn that a connection has ended when a statement fails on it. */
        private void provokeFailure() throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("select 1");
            }
        }
    }

    /** It is a name, because the library depends on no pool. */
    private final String handleClass;

    TestedPool(String handleClass) {
        this.handleClass = handleClass;
    }

    /** Returns nothing if the connection is broken, has no pool or another one, or if a wrapper hides its pool completely. */
    static Optional<Loan> loanOf(Connection connection) {
        List<Connection> layers;
        try (Statement statement = connection.createStatement()) {
            // HikariCP and Agroal cannot be unwrapped to their own classes. But Spring's proxies hand out the pool's
            // statements, and tracers hand out its metadata.
            layers = List.of(
                    connection,
                    statement.getConnection(),
                    connection.getMetaData().getConnection());
        } catch (SQLException | RuntimeException broken) {
            return Optional.empty();
        }
        return Stream.of(values())
                .flatMap(pool -> layers.stream()
                        .flatMap(layer -> pool.handleIn(layer).stream())
                        .map(handle -> new Loan(pool, connection, handle)))
                .findFirst();
    }

    private Optional<Object> handleIn(Connection layer) {
        try {
            Class<?> type = Class.forName(handleClass, false, layer.getClass().getClassLoader());
            if (this == TOMCAT && layer.isWrapperFor(PooledConnection.class)) {
                return behindInterceptors(Proxy.getInvocationHandler(layer.unwrap(PooledConnection.class)))
                        .filter(type::isInstance);
            }
            return Optional.<Object>ofNullable(type.isInstance(layer) ? layer : layer.unwrap(type))
                    .filter(type::isInstance);
        } catch (ClassNotFoundException | SQLException | RuntimeException anotherPool) {
            return Optional.empty();
        }
    }

    /** Newer versions of Tomcat unwrap only to their proxy. The last of its interceptors has the handle. */
    private static Optional<Object> behindInterceptors(Object interceptor) {
        return Pools.read(interceptor, "getNext")
                .flatMap(TestedPool::behindInterceptors)
                .or(() -> Pools.read(interceptor, "getConnection"));
    }
}
