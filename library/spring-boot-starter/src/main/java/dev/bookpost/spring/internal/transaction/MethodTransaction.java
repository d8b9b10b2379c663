package dev.bookpost.spring.internal.transaction;

import dev.bookpost.persistence.jdbc.CallerSavepoint;
import dev.bookpost.persistence.jdbc.SessionWrites;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction that an {@code @Async} method has begun on the outbox's database. It finds out whether that writes anything but emails.
 *
 * <p>For example, a method that saves an invitation must send it even if its caller rolls back. A {@code @Transactional} mail service
 * that only reads the member's name must not. If the database cannot tell, the transaction counts as having written.
 */
@NullMarked
final class MethodTransaction implements TransactionSynchronization {

    private static final Logger log = LoggerFactory.getLogger(MethodTransaction.class);

    private final DefaultTransactionStatus status;
    private final DataSource dataSource;
    private final Trigger trigger;
    private final CompletableFuture<Boolean> outcome;
    private final List<ProvisionalSends> sends = new ArrayList<>();

    /** What {@link SessionWrites#count} is as long as the method has written nothing. */
    private long expectedCount;

    private boolean hasWritten;

    private MethodTransaction(
            DefaultTransactionStatus status,
            DataSource dataSource,
            Trigger trigger,
            CompletableFuture<Boolean> outcome) {
        this.status = status;
        this.dataSource = dataSource;
        this.trigger = trigger;
        this.outcome = outcome;
    }

    /** Takes a transaction that has just begun. Returns nothing if it is on another resource. */
    static Optional<MethodTransaction> watch(
            DefaultTransactionStatus status,
            OutboxConnections connections,
            Trigger trigger,
            CompletableFuture<Boolean> outcome) {
        DataSource dataSource = connections.application();
        boolean isOurs = status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                ? jdbc.hasConnectionHolder()
                        && jdbc.getConnectionHolder().equals(TransactionSynchronizationManager.getResource(dataSource))
                : connections.isInJta();
        if (!isOurs) {
            return Optional.empty();
        }
        MethodTransaction transaction = new MethodTransaction(status, dataSource, trigger, outcome);
        if (connections.needsWriteCountAtBegin()) {
            transaction.expectedCount = transaction.count();
        }
        TransactionSynchronizationManager.registerSynchronization(transaction);
        return Optional.of(transaction);
    }

    /** Returns what an email in this transaction must wait for, or nothing if the transaction's own commit decides. */
    Optional<Trigger> trigger() {
        return trigger.sends().isDone() || checkForWrites() ? Optional.empty() : Optional.of(trigger);
    }

    /** Takes emails that were stored in this transaction just after {@link #trigger}. */
    void add(ProvisionalSends stored) {
        expectedCount = count();
        sends.add(stored);
        outcome.thenAccept(isCommitted -> {
            if (isCommitted) {
                stored.onCommit();
            }
        });
    }

    boolean hasWritten() {
        return hasWritten;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (!trigger.sends().isDone() && !hasWritten) {
            CallerTransaction transaction = new CallerTransaction(dataSource);
            if (transaction.flushesAtCommit()) {
                status.flush();
            }
            Set<Object> resources =
                    TransactionSynchronizationManager.getResourceMap().keySet();
            // With JTA, asking would enlist a database that the transaction has not used.
            if (resources.contains(dataSource) || transaction.flushesAtCommit()) {
                checkForWrites();
            }
            hasWritten |= !(status.getTransaction() instanceof JdbcTransactionObjectSupport)
                    && resources.stream().anyMatch(other -> other instanceof DataSource && !other.equals(dataSource));
        }
        for (ProvisionalSends stored : sends) {
            stored.postponeIfStale(DataSourceUtils.getConnection(dataSource));
        }
    }

    private boolean checkForWrites() {
        if (!hasWritten && count() != expectedCount) {
            hasWritten = true;
        }
        return hasWritten;
    }

    private long count() {
        try {
            return new SessionWrites(DataSourceUtils.getConnection(dataSource)).count();
        } catch (SQLException | CannotGetJdbcConnectionException e) {
            if (e instanceof SQLException error && CallerSavepoint.hasLostTransaction(error)) {
                throw new UncategorizedSQLException("Checking the transaction for writes", null, error);
            }
            log.debug("Could not find out whether the transaction has written", e);
            hasWritten = true;
            return expectedCount;
        }
    }
}
