package dev.bookpost.persistence.jdbc;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Borrows connections on which the outbox may commit, roll back and change settings.
 *
 * <p>A JTA pool or a transaction-aware proxy gives a thread the connection of its open transaction. For example, an
 * application inserts an order and then asks for an email's status: our COMMIT would commit that order. Such a connection
 * is returned unused, and the work moves to a new thread, which has no transaction. All other work stays on the calling
 * thread, because a routing data source chooses its database by the thread.
 */
@NullMarked
public final class OwnConnections {

    private static final ThreadFactory NEW_THREADS = Thread.ofPlatform()
            .daemon()
            .name("outbox-own-transaction")
            .inheritInheritableThreadLocals(false)
            .factory();

    /** Uses a connection, and does not close it. */
    public interface Work<T extends @Nullable Object> {
        T run(Connection connection) throws SQLException;
    }

    private OwnConnections() {}

    /**
     * Runs the work on a connection that is not part of the calling thread's transaction. If that connection is read-only, the work may run
     * again on another.
     */
    public static <T extends @Nullable Object> T call(DataSource dataSource, Work<T> work) throws SQLException {
        return ReadOnlyConnections.retryingOnAnother(dataSource, each -> lend(dataSource, each), work);
    }

    private static <T extends @Nullable Object> T lend(DataSource dataSource, Work<T> work) throws SQLException {
        String callersUrl;
        try (Connection connection = dataSource.getConnection()) {
            if (!mayBelongToCaller(connection)) {
                return work.run(connection);
            }
            callersUrl = urlOf(connection);
        }
        return onNewThread(() -> {
            try (Connection connection = dataSource.getConnection()) {
                if (!urlOf(connection).equals(callersUrl)) {
                    throw new SQLException(
                            "The data source routes this thread's transaction to another database than a new"
                                    + " connection. Call the outbox outside the transaction, or build it on the target's own pool");
                }
                return work.run(connection);
            }
        });
    }

    private static String urlOf(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL());
    }

    /** Runs work that borrows its own connections, such as a migration, outside the calling thread's transaction. */
    public static <T> T outsideTransaction(DataSource dataSource, Supplier<T> work) throws SQLException {
        boolean needsNewThread;
        try (Connection connection = dataSource.getConnection()) {
            needsNewThread = mayBelongToCaller(connection);
        }
        return needsNewThread ? onNewThread(work::get) : work.get();
    }

    private static boolean mayBelongToCaller(Connection connection) {
        if (connection.getClass().getName().startsWith("com.zaxxer.hikari.")) {
            return false; // HikariCP never lends a connection twice, so most applications are spared the checks
        }
        if (Atomikos.mayHaveTransaction()) {
            return true;
        }
        try {
            connection.createStatement().close(); // some pools enlist a connection only when it is used
            // JDBC forbids setAutoCommit(true) and rollback() in a JTA transaction. Otherwise, neither changes anything
            // here.
            if (connection.getAutoCommit()) {
                connection.setAutoCommit(true);
            } else if (!isTransactionAwareProxy(connection) && new SessionProbe(connection).isIdle()) {
                connection.rollback();
            } else {
                return true;
            }
            return false;
        } catch (SQLException refused) {
            return true;
        }
    }

    /** Spring's proxy refuses nothing, and the database does not know yet of a transaction that has only just begun. */
    private static boolean isTransactionAwareProxy(Connection connection) {
        return Proxy.isProxyClass(connection.getClass())
                && Proxy.getInvocationHandler(connection).getClass().getName().contains("TransactionAware");
    }

    /** Even without a transaction, as under {@code SUPPORTS}, Spring's proxy lends a thread one connection until its method ends. */
    static boolean isKeptForThread(Connection connection) {
        if (!isTransactionAwareProxy(connection)) {
            return false;
        }
        try {
            ClassLoader spring =
                    Proxy.getInvocationHandler(connection).getClass().getClassLoader();
            return (Boolean) Class.forName(
                            "org.springframework.transaction.support.TransactionSynchronizationManager", false, spring)
                    .getMethod("isSynchronizationActive")
                    .invoke(null);
        } catch (ReflectiveOperationException notSpring) {
            return true;
        }
    }

    /**
     * Runs the work on a thread that has none of this one's state. It waits even if it is interrupted, as a JDBC call would, and throws
     * what the work throws.
     */
    public static <T extends @Nullable Object> T onNewThread(Callable<T> work) throws SQLException {
        FutureTask<T> task = new FutureTask<>(work);
        CompletableFuture.runAsync(task, each -> NEW_THREADS.newThread(each).start())
                .join();
        if (task.state() == Future.State.SUCCESS) {
            return task.resultNow();
        }
        Throwable failure = task.exceptionNow();
        if (failure instanceof SQLException sql) {
            throw sql;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) failure;
    }
}
