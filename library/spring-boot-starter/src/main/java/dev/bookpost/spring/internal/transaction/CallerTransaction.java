package dev.bookpost.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import dev.bookpost.persistence.jdbc.CallerSavepoint;
import dev.bookpost.persistence.jdbc.OwnConnections.Work;
import dev.bookpost.persistence.jdbc.SessionProbe;
import jakarta.persistence.EntityTransaction;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps a failure of the outbox from silently undoing the application's transaction.
 *
 * <p>The library undoes a call that fails. This adds what only Spring can do: if the application's own changes are gone too, as
 * after a deadlock on MySQL, its commit throws. A savepoint shows whether they are, and also undoes a {@code send} of several messages.
 *
 * <p>If the database refuses the savepoint, as MariaDB does after reading an Aria table, the email is stored without one. A
 * database failure then makes the commit throw. The same
 * holds for pgjdbc up to 42.7.9 with {@code autosave=always&cleanupSavepoints=true}, which releases the savepoint by itself.
 */
@NullMarked
record CallerTransaction(DataSource dataSource) {

    private static final String ALREADY_ABORTED = "25P02";
    private static final String ROLLED_BACK = "40";
    private static final boolean HAS_JPA = Stream.of(
                    "org.springframework.orm.jpa.EntityManagerHolder", "jakarta.persistence.EntityManager")
            .allMatch(name -> ClassUtils.isPresent(name, CallerTransaction.class.getClassLoader()));

    /** Makes one call of the library. On PostgreSQL, its own savepoint is enough. */
    <T> T withOneCall(Connection connection, Work<T> call) throws SQLException {
        if (!new SessionProbe(connection).isPostgres()) {
            return withSavepoint(connection, call);
        }
        try {
            return call.run(connection);
        } catch (SQLException | RuntimeException | Error failure) {
            if (CallerSavepoint.hasLostTransaction(failure)) {
                markRollbackOnly();
            }
            throw failure;
        }
    }

    /** Runs the work on the transaction's connection. If it throws, everything that it wrote is undone. */
    <T> T withSavepoint(Connection connection, Work<T> work) throws SQLException {
        if (connection.getAutoCommit()) { // Hibernate has committed already
            return work.run(connection);
        }
        Savepoint savepoint;
        try {
            savepoint = requireNonNull(connection.setSavepoint("bookpost_email"));
        } catch (SQLException | RuntimeException refused) {
            return withoutSavepoint(connection, work, refused);
        }
        try {
            T result = work.run(connection);
            // A failed release undoes the work, so it runs a second time and keeps its savepoint.
            return tryRelease(connection, savepoint) ? result : work.run(connection);
        } catch (SQLException | RuntimeException | Error failure) {
            try {
                connection.rollback(savepoint);
                tryRelease(connection, savepoint);
            } catch (SQLException | RuntimeException lost) {
                failure.addSuppressed(lost);
                boolean wasRefusedUnwritten = failure instanceof IllegalArgumentException
                        || failure instanceof IllegalTransactionStateException;
                if (!wasRefusedUnwritten || !new SessionProbe(connection).hasLostOnlySavepoint(lost)) {
                    markRollbackOnly();
                }
            }
            throw failure;
        }
    }

    /**
     * Some drivers for sharding have no savepoints, and MariaDB refuses one after a transaction has read an Aria table.
     * The work can still succeed, unless the refusal has ended the transaction.
     */
    private <T> T withoutSavepoint(Connection connection, Work<T> work, Exception refusal) throws SQLException {
        if (refusal instanceof SQLException error && ALREADY_ABORTED.equals(error.getSQLState())) {
            throw error; // the application may still recover from its own error
        }
        try {
            if (refusal instanceof SQLException error
                    && String.valueOf(error.getSQLState()).startsWith(ROLLED_BACK)) {
                throw error;
            }
            return work.run(connection);
        } catch (IllegalArgumentException | IllegalTransactionStateException invalid) {
            throw invalid; // the email was refused before anything of it was written
        } catch (SQLException | RuntimeException | Error failure) {
            markRollbackOnly(); // nothing else can undo the part that was written
            throw failure;
        }
    }

    /**
     * Returns false if it had to roll back to the savepoint instead, because a failed release aborts the transaction. Only
     * PostgreSQL needs the release: it nests savepoints of the same name, which the other databases replace.
     */
    private static boolean tryRelease(Connection connection, Savepoint savepoint) throws SQLException {
        try {
            if (new SessionProbe(connection).isPostgres()) {
                connection.releaseSavepoint(savepoint);
            }
            return true;
        } catch (SQLException | RuntimeException refused) {
            if (new SessionProbe(connection).hasLostOnlySavepoint(refused)) {
                return true;
            }
            connection.rollback(savepoint);
            return false;
        }
    }

    /** Runs a query that no savepoint protects. If it fails, the transaction may be lost, so its commit will throw. */
    <T> T runOrMarkRollbackOnly(Connection connection, Work<T> work) throws SQLException {
        try {
            return work.run(connection);
        } catch (SQLException e) {
            if (!ALREADY_ABORTED.equals(e.getSQLState())) { // the application may still recover from its own error
                markRollbackOnly();
            }
            throw e;
        }
    }

    private void markRollbackOnly() {
        if (TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder) {
            holder.setRollbackOnly();
        }
        if (HAS_JPA) {
            Jpa.markRollbackOnly(dataSource);
        }
    }

    /** Whether this thread has an entity manager that writes its pending changes when the transaction commits. */
    boolean flushesAtCommit() {
        return HAS_JPA && Jpa.flushesAtCommit(dataSource);
    }

    /** Returns the connection that this thread's entity manager already holds. It never makes it borrow one. */
    Optional<Connection> connectionOfEntityManager() {
        return HAS_JPA ? Jpa.heldConnection(dataSource) : Optional.empty();
    }

    /** JPA's transaction manager asks only its entity manager. This class is loaded only in applications with JPA. */
    private static final class Jpa {

        static void markRollbackOnly(DataSource dataSource) {
            TransactionSynchronizationManager.getResourceMap().forEach((factory, resource) -> {
                if (resource instanceof EntityManagerHolder holder && mayUse(factory, dataSource)) {
                    EntityTransaction transaction = holder.getEntityManager().getTransaction();
                    if (transaction.isActive()) {
                        transaction.setRollbackOnly();
                    }
                }
            });
        }

        static boolean flushesAtCommit(DataSource dataSource) {
            return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                    .anyMatch(bound -> bound.getValue() instanceof EntityManagerHolder holder
                            && mayUse(bound.getKey(), dataSource)
                            && !"MANUAL"
                                    .equals(String.valueOf(
                                            call(holder.getEntityManager().getDelegate(), "getHibernateFlushMode"))));
        }

        static Optional<Connection> heldConnection(DataSource dataSource) {
            for (var bound : TransactionSynchronizationManager.getResourceMap().entrySet()) {
                if (bound.getValue() instanceof EntityManagerHolder holder
                        && mayUse(bound.getKey(), dataSource)
                        && holder.getEntityManager().isOpen()) {
                    Object session = holder.getEntityManager().getDelegate();
                    Object logical = call(call(session, "getJdbcCoordinator"), "getLogicalConnection");
                    if (Boolean.TRUE.equals(call(logical, "isPhysicallyConnected"))
                            && call(logical, "getPhysicalConnection") instanceof Connection connection) {
                        return Optional.of(connection);
                    }
                }
            }
            return Optional.empty();
        }

        /** JPA cannot tell whether a connection is held, so Hibernate is asked. Another provider lacks these getters. */
        private static @Nullable Object call(@Nullable Object target, String getter) {
            Method method = target == null ? null : ReflectionUtils.findMethod(target.getClass(), getter);
            return method == null ? null : ReflectionUtils.invokeMethod(method, target);
        }

        private static boolean mayUse(Object factory, DataSource dataSource) {
            DataSource own = factory instanceof EntityManagerFactoryInfo info ? info.getDataSource() : null;
            return own == null || Wrappers.withoutTransactionProxy(own).equals(dataSource);
        }
    }
}
