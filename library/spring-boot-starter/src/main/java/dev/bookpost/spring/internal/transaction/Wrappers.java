package dev.bookpost.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/** Looks behind the proxies around a data source. */
@NullMarked
final class Wrappers {

    private Wrappers() {}

    static <T> Optional<T> unwrap(DataSource dataSource, Class<T> type) {
        try {
            return dataSource.isWrapperFor(type) ? Optional.of(dataSource.unwrap(type)) : Optional.empty();
        } catch (SQLException | UnsupportedOperationException notSupported) { // not every data source implements it
            return Optional.empty();
        }
    }

    /** Returns the data source to which the current thread's connections are routed, or the given one if it does not route. */
    static DataSource routedTarget(DataSource dataSource) {
        return unwrap(dataSource, AbstractRoutingDataSource.class)
                .map(routing -> routedTarget(targetOf(routing)))
                .orElse(dataSource);
    }

    /** Spring exposes the target only to subclasses. */
    private static DataSource targetOf(AbstractRoutingDataSource routing) {
        Method method = requireNonNull(
                ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource"));
        ReflectionUtils.makeAccessible(method);
        return (DataSource) requireNonNull(ReflectionUtils.invokeMethod(method, routing));
    }

    /** The outbox commits its own work, so it must never be handed the connection of the caller's transaction. */
    static DataSource withoutTransactionProxy(DataSource dataSource) {
        return dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? requireNonNull(proxy.getTargetDataSource())
                : dataSource;
    }

    /**
     * Looks behind the proxies that lend their pool's connections unchanged. Spring's lazy proxy only delays borrowing. A scoped proxy,
     * as for {@code @RefreshScope}, leads to whichever pool is current.
     */
    static DataSource poolBehind(DataSource dataSource) {
        if (dataSource instanceof ScopedObject scoped && scoped.getTargetObject() instanceof DataSource current) {
            return poolBehind(current);
        }
        return dataSource instanceof LazyConnectionDataSourceProxy proxy
                        && lenderOf(proxy) == LazyConnectionDataSourceProxy.class
                ? poolBehind(requireNonNull(proxy.getTargetDataSource()))
                : dataSource;
    }

    /** Chooses a data source or borrows from one. */
    interface Lookup<T> {
        T get() throws SQLException;
    }

    /** Runs it as if this thread's transaction were not read-only, so that a router does not choose a replica. */
    static <T> T asWritable(Lookup<T> lookup) throws SQLException {
        boolean readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        TransactionSynchronizationManager.setCurrentTransactionReadOnly(false);
        try {
            return lookup.get();
        } finally {
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
        }
    }

    /** Returns where the connection leads, and closes it if that fails. */
    static String urlOf(Connection connection) throws SQLException {
        try {
            return connection.getMetaData().getURL();
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    /** Returns the class whose {@code getConnection} this data source runs. */
    static Class<?> lenderOf(DataSource dataSource) {
        return requireNonNull(ReflectionUtils.findMethod(dataSource.getClass(), "getConnection"))
                .getDeclaringClass();
    }
}
