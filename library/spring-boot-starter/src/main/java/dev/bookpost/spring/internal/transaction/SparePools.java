package dev.bookpost.spring.internal.transaction;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.persistence.jdbc.OwnConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections for threads that may already hold one of the application's. If all of them waited for a second one from the
 * same pool, none would ever get it. This class needs HikariCP.
 *
 * <p>A spare is used only while it is alive, and leads to the database that the outbox would use without it. Otherwise the
 * application's pool is asked, for a limited time. So the pool behind a data source is looked up at each use: a refresh can replace
 * it, and a router can choose another.
 */
@NullMarked
final class SparePools implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SparePools.class);
    private static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(10);

    /** Each race takes up to two threads, so a burst of virtual threads takes turns. */
    private final Semaphore races = new Semaphore(32, true);

    private final int size;
    private final Duration longestWait;
    private final Map<HikariDataSource, HikariDataSource> copies = new ConcurrentHashMap<>();
    private final Map<DataSource, ReservedConnection> reserved = new ConcurrentHashMap<>();
    private volatile boolean closed;

    SparePools(int size) {
        this(size, Duration.ofSeconds(30));
    }

    /** The wait applies to other pools than HikariCP, which by default can wait forever. */
    SparePools(int size, Duration longestWait) {
        this.size = size;
        this.longestWait = longestWait;
    }

    void prepare(DataSource dataSource) {
        if (spareFor(dataSource) instanceof ReservedConnection connection) {
            connection.awaitFirstCheck();
        }
    }

    /** For a thread whose transaction or entity manager may hold a connection. It leads where a thread without a route would get to. */
    Connection getSecondConnection(DataSource dataSource) throws SQLException {
        return KnownPools.isKnown(Wrappers.poolBehind(dataSource))
                ? getSecondOfPool(dataSource)
                : OwnConnections.onNewThread(() -> spareFor(dataSource)).getConnection(); // which no router follows
    }

    /**
     * Like {@link #getSecondConnection}, but it keeps this thread's route. An unknown data source may be a router, which shows by the URL of
     * the connection that the thread holds. If it holds none yet, it can safely wait for the data source itself.
     */
    Connection getSecondOnSameRoute(DataSource dataSource, ThreadConnection thread) throws SQLException {
        if (KnownPools.isKnown(Wrappers.poolBehind(dataSource))) {
            return getSecondOfPool(dataSource);
        }
        Optional<String> held = thread.url();
        return Wrappers.asWritable(() -> {
            DataSource spares = spareFor(dataSource);
            Optional<Connection> spare = held.isPresent() ? spareLeadingTo(held.get(), spares) : Optional.empty();
            return spare.isPresent() ? spare.get() : borrowWithinLimit(dataSource);
        });
    }

    private static Optional<Connection> spareLeadingTo(String url, DataSource spares) throws SQLException {
        if (!mayLeadTo(spares, url)) {
            return Optional.empty();
        }
        try {
            Connection spare = spares.getConnection();
            if (url.equals(Wrappers.urlOf(spare))) {
                return Optional.of(spare);
            }
            spare.close();
        } catch (SQLException e) {
            if (!(spares instanceof PoolCopy)) {
                throw e; // this was already a wait for the application's pool
            }
            log.debug("No spare connection was borrowed", e);
        }
        return Optional.empty();
    }

    /** A tenant must not wait for the spare of another database, which may be unavailable. */
    private static boolean mayLeadTo(DataSource spares, String url) {
        return switch (spares) {
            case ReservedConnection connection -> connection.leadsTo(url);
            case PoolCopy copy -> copy.mayLeadTo(url);
            default -> true;
        };
    }

    private Connection getSecondOfPool(DataSource dataSource) throws SQLException {
        try {
            return spareFor(dataSource).getConnection();
        } catch (SQLException noSpare) { // for example, the database is at its limit of connections
            if (KnownPools.isHikariWithIdleConnection(Wrappers.poolBehind(dataSource))) {
                return dataSource.getConnection();
            }
            throw noSpare;
        }
    }

    /** Borrows on this thread, for the sake of its route. JDBC has no timeout for that, but a waiting pool can be interrupted. */
    private Connection borrowWithinLimit(DataSource dataSource) throws SQLException {
        Thread borrower = Thread.currentThread();
        CompletableFuture<Boolean> inTime =
                new CompletableFuture<Boolean>().completeOnTimeout(false, longestWait.toNanos(), TimeUnit.NANOSECONDS);
        CompletableFuture<Void> alarm = inTime.thenAccept(ended -> {
            if (!ended) {
                borrower.interrupt();
            }
        });
        try {
            Connection connection = dataSource.getConnection();
            Wrappers.urlOf(connection); // makes a lazy proxy borrow now
            return connection;
        } catch (SQLException e) {
            throw inTime.complete(true) ? e : ReservedConnection.timedOut(longestWait, e);
        } finally {
            inTime.complete(true);
            alarm.join();
            if (!inTime.join()) {
                Thread.interrupted();
            }
        }
    }

    /**
     * Borrows from the application's pool, or from a spare while that is full. The thread may hold a connection that Spring does not know of.
     *
     * <p>The pool can fill up just after the check. That is no deadlock: the thread that took the last connection finds the pool
     * full, finishes with a spare, and returns its own.
     */
    Connection getPooledOrSpare(DataSource dataSource) throws SQLException {
        DataSource pool = Wrappers.poolBehind(dataSource);
        if (!KnownPools.isFull(pool)) {
            return dataSource.getConnection();
        }
        DataSource spare = spareFor(dataSource);
        Duration wait =
                spare instanceof HikariDataSource copy ? Duration.ofMillis(copy.getConnectionTimeout()) : longestWait;
        try {
            if (!races.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS)) {
                return borrowWithinLimit(pool);
            }
            try {
                // HikariCP gives up by itself, and its own error says more.
                return ConnectionRace.run(pool, spare, spare instanceof ReservedConnection);
            } finally {
                races.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("Interrupted while waiting for a connection", e);
        }
    }

    private DataSource spareFor(DataSource dataSource) {
        DataSource pool = Wrappers.poolBehind(dataSource);
        Optional<HikariDataSource> hikari = Wrappers.unwrap(pool, HikariDataSource.class);
        if (closed) {
            return pool;
        }
        if (hikari.isEmpty()) {
            return reserved.computeIfAbsent(
                    pool,
                    unused -> new ReservedConnection(
                                    pool,
                                    longestWait,
                                    () -> followRefresh(dataSource, pool),
                                    () -> spareFor(dataSource))
                            .start());
        }
        copies.forEach((original, copy) -> {
            if (original.isClosed() && copies.remove(original, copy)) {
                copy.close();
            }
        });
        return copies.computeIfAbsent(hikari.get(), this::copyOf);
    }

    @SuppressWarnings("ReferenceEquality") // it is another pool even if it has the same settings
    private void followRefresh(DataSource dataSource, DataSource pool) {
        try {
            if (Wrappers.poolBehind(dataSource) != pool) {
                Optional.ofNullable(reserved.remove(pool)).ifPresent(ReservedConnection::close);
                spareFor(dataSource);
            }
        } catch (RuntimeException e) {
            log.debug("Could not look up the current pool", e);
        }
    }

    /** Opens connections only while they are needed. */
    private HikariDataSource copyOf(HikariDataSource original) {
        HikariDataSource pool = PoolCopy.of(original);
        pool.setPoolName("bookpost-spare");
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(0);
        pool.setIdleTimeout(IDLE_MILLIS);
        pool.setInitializationFailTimeout(-1);
        pool.setRegisterMbeans(false);
        pool.setHealthCheckRegistry(null);
        if (pool.getMetricRegistry() != null) {
            pool.setMetricRegistry(null);
        }
        pool.setMetricsTrackerFactory(null);
        return pool;
    }

    @Override
    public void close() {
        closed = true;
        copies.values().forEach(HikariDataSource::close);
        reserved.values().forEach(ReservedConnection::close);
    }
}
