package dev.bookpost.spring.internal.transaction;

import dev.bookpost.persistence.jdbc.SessionProbe;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Inspects the connection that Spring has bound to the current thread for one data source. */
@NullMarked
record ThreadConnection(DataSource dataSource) {

    /**
     * Whether a transaction manager will commit the connection. Being bound is not enough: during a transaction on
     * another data source, any query binds a synchronized connection that nobody commits. JPA binds its connection
     * without marking it as synchronized.
     */
    boolean isManaged() {
        return TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
                && (!holder.isSynchronizedWithTransaction() || hasJdbcTransaction());
    }

    /** Whether a JDBC manager, unlike JPA's, has begun a transaction on the connection. That lasts until its callbacks have run. */
    boolean hasJdbcTransaction() {
        return new JdbcTransactionCheck(dataSource).isActive();
    }

    /** Whether another data source has a transaction too. Spring's thread state describes only the innermost one. */
    boolean isNested() {
        return isManaged() && isAnotherManaged();
    }

    /** Whether a transaction manager will commit a connection of another data source. */
    boolean isAnotherManaged() {
        Object own = TransactionSynchronizationManager.getResource(dataSource);
        return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .anyMatch(bound -> !bound.getValue().equals(own)
                        && bound.getKey() instanceof DataSource other
                        && new ThreadConnection(other).isManaged());
    }

    /** Returns the managed connection if it is writable and a commit on it cannot include the application's work. */
    Optional<Connection> ifIdle() {
        if (!isManaged() || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            return Optional.empty();
        }
        Connection connection = DataSourceUtils.getConnection(dataSource);
        try {
            return !connection.isReadOnly() && new SessionProbe(connection).isIdle()
                    ? Optional.of(connection)
                    : Optional.empty();
        } catch (SQLException broken) {
            return Optional.empty();
        }
    }

    /** Returns where the connection leads that is bound, or that an open entity manager keeps between transactions. */
    Optional<String> url() throws SQLException {
        Optional<Connection> held =
                TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
                                && holder.getConnectionHandle() != null
                        ? Optional.of(holder.getConnection())
                        : new CallerTransaction(dataSource).connectionOfEntityManager();
        return held.isPresent() ? Optional.ofNullable(held.get().getMetaData().getURL()) : Optional.empty();
    }

    /** Spring exposes this check only to subclasses. */
    private static final class JdbcTransactionCheck extends DataSourceTransactionManager {

        private static final long serialVersionUID = 1;

        JdbcTransactionCheck(DataSource dataSource) {
            super(dataSource);
        }

        boolean isActive() {
            return isExistingTransaction(doGetTransaction());
        }
    }
}
