package dev.bookpost.spring.internal.transaction;

import dev.bookpost.persistence.jdbc.OwnConnections;
import dev.bookpost.persistence.jdbc.ReadOnlyConnections;
import dev.bookpost.persistence.jdbc.SessionProbe;
import dev.bookpost.persistence.jdbc.SessionWrites;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Provides the connections for the outbox's own transactions. They go to the primary database, which is the one that a
 * thread outside any request or transaction would get, and never wait for the pool while their thread is using it. If
 * other processes do the sending, each database may have its own, so the calling thread's route is kept.
 */
@NullMarked
public final class OutboxConnections implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(OutboxConnections.class);
    private static final ThreadFactory CLEAN_THREADS =
            Thread.ofVirtual().inheritInheritableThreadLocals(false).factory();

    private final DataSource application;
    private final @Nullable SparePools spares;
    private final Map<DataSource, Set<String>> knownUrls = new ConcurrentHashMap<>();
    private final BooleanSupplier isInJta;
    private final boolean routes;
    private volatile boolean sendsFromPrimaryOnly;

    // What the connection at startup has shown, if there was one.
    private volatile @Nullable String startupUrl;
    private volatile boolean countsEarlierWrites =
            true; // assuming so is right on every database, and only costs a query

    /** Takes how many spare connections may be opened. */
    public OutboxConnections(DataSource application, int spareConnections, BooleanSupplier isInJta) {
        this.isInJta = isInJta;
        this.application = Wrappers.withoutTransactionProxy(application);
        routes = Wrappers.unwrap(this.application, AbstractRoutingDataSource.class)
                .isPresent();
        boolean hasHikari = ClassUtils.isPresent(
                "com.zaxxer.hikari.HikariDataSource", getClass().getClassLoader());
        if (spareConnections > 0 && !hasHikari) {
            log.warn(
                    "Add HikariCP to the class path. Without it, sending from a read-only transaction or with open-in-view"
                            + " takes a second connection from the application's pool, which can deadlock under load");
        }
        spares = spareConnections > 0 && hasHikari ? new SparePools(spareConnections) : null;
    }

    /**
     * Prepares for an outbox in this database, and returns its data source.
     *
     * @param dispatches whether this application sends the emails; if not, other processes may serve other databases
     */
    public DataSource open(boolean dispatches) {
        sendsFromPrimaryOnly = dispatches;
        prepareSpares();
        return new DelegatingDataSource(application) {
            @Override
            public Connection getConnection() throws SQLException {
                return OutboxConnections.this.getConnection();
            }
        };
    }

    /** Throws if the database is unavailable. */
    public void connect() throws SQLException {
        try (Connection connection = getConnection()) {
            startupUrl = connection.getMetaData().getURL();
            countsEarlierWrites = !new SessionWrites(connection).startsAtZero();
        }
    }

    /** Whether the outbox's own threads reach this connection's database. With a database for each tenant, they may not. */
    boolean isReachableInBackground(Connection connection) throws SQLException {
        String url = startupUrl;
        return sendsFromPrimaryOnly
                || (url == null ? !routes : url.equals(connection.getMetaData().getURL()));
    }

    /** Whether to read {@link SessionWrites#count} as a transaction begins. That must not make a lazy proxy choose a route too early. */
    boolean needsWriteCountAtBegin() {
        return countsEarlierWrites
                && (Wrappers.unwrap(application, LazyConnectionDataSourceProxy.class)
                                .isEmpty()
                        || Wrappers.poolBehind(application)
                                .getClass()
                                .getSimpleName()
                                .equals("HikariDataSource"));
    }

    /** Whether this thread is in a JTA transaction. */
    boolean isInJta() {
        return isInJta.getAsBoolean();
    }

    DataSource application() {
        return application;
    }

    /** Call it at startup, while the application's pool still has a connection to set aside. */
    public void prepareSpares() {
        if (spares != null && (sendsFromPrimaryOnly || !routes)) {
            spares.prepare(primary());
        }
    }

    /**
     * Only Spring's router can be asked for its target. Another, such as that of MyBatis-Plus, shows by its connection's URL that it has
     * followed this thread to a second database, and a new thread then borrows instead.
     */
    Connection getConnection() throws SQLException {
        DataSource target = primaryOrCallersTarget();
        Connection connection = borrow(target);
        if (!sendsFromPrimaryOnly || urlsOf(target).contains(Wrappers.urlOf(connection))) {
            return connection;
        }
        connection.close();
        return OwnConnections.onNewThread(() -> {
            Connection unrouted = borrow(target);
            urlsOf(target)
                    .add(Wrappers.urlOf(unrouted)); // which also makes a lazy proxy choose its database on this thread
            return unrouted;
        });
    }

    /** Runs the work on such a connection, and again on another if the first is read-only. */
    <T> T call(OwnConnections.Work<T> work) throws SQLException {
        return ReadOnlyConnections.retryingOnAnother(application, this::lend, work);
    }

    private <T> T lend(OwnConnections.Work<T> work) throws SQLException {
        try (Connection connection = getConnection()) {
            return work.run(connection);
        }
    }

    private DataSource primaryOrCallersTarget() throws SQLException {
        return routes && !sendsFromPrimaryOnly
                ? Wrappers.asWritable(() -> Wrappers.routedTarget(application))
                : primary();
    }

    private Connection borrow(DataSource target) throws SQLException {
        // An entity manager that is open for the view is bound too, and keeps its connection between transactions.
        boolean mayHoldConnection =
                !TransactionSynchronizationManager.getResourceMap().isEmpty();
        // A JTA pool would enlist the spare, or refuse its use. The library leaves such a transaction by itself.
        boolean wouldEnlist = isInJta.getAsBoolean() && !new ThreadConnection(application).isManaged();
        if (spares == null || wouldEnlist) {
            return target.getConnection();
        }
        if (!mayHoldConnection) {
            return spares.getPooledOrSpare(target);
        }
        // Spring's router has already chosen the target.
        return sendsFromPrimaryOnly || routes
                ? spares.getSecondConnection(target)
                : spares.getSecondOnSameRoute(target, new ThreadConnection(application));
    }

    /** Routing depends on the state of the calling thread, so a new thread is asked. */
    private DataSource primary() {
        if (!routes) {
            return application;
        }
        try {
            return CompletableFuture.supplyAsync(
                            () -> Wrappers.routedTarget(application),
                            task -> CLEAN_THREADS.newThread(task).start())
                    .join();
        } catch (CompletionException e) {
            OutboxSetupException failure = new OutboxSetupException(
                    "The routing DataSource has no target outside a request, so the outbox has no database.",
                    "Give it a default target.");
            failure.initCause(e.getCause());
            throw failure;
        }
    }

    /** Whether an email that is enqueued on this connection would be sent. The answer is remembered for each URL. */
    boolean isDispatchedDatabase(Connection connection) throws SQLException {
        if (!isKnown(connection) && new SessionProbe(connection).identity().equals(identityOfPrimary())) {
            urlsOf(primary()).add(connection.getMetaData().getURL());
        }
        return isKnown(connection);
    }

    /** Like {@link #isDispatchedDatabase}, but it runs no query, and so is false for a URL that has not been checked. */
    boolean isKnown(Connection connection) throws SQLException {
        return !sendsFromPrimaryOnly
                || urlsOf(primary()).contains(connection.getMetaData().getURL());
    }

    private Set<String> urlsOf(DataSource target) {
        return knownUrls.computeIfAbsent(target, unused -> ConcurrentHashMap.newKeySet());
    }

    private String identityOfPrimary() throws SQLException {
        try (Connection connection = getConnection()) {
            return new SessionProbe(connection).identity();
        }
    }

    @Override
    public void close() {
        if (spares != null) {
            spares.close();
        }
    }
}
