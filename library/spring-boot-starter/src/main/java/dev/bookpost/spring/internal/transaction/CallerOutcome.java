package dev.bookpost.spring.internal.transaction;

import dev.bookpost.domain.outbox.runtime.Causes;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Learns whether the work that a transaction has done so far will be committed. If nobody can know, as when the connection is lost during the commit, it
 * counts as committed, because we send when in doubt.
 *
 * <p>Spring reports the rollback of a {@code NESTED} transaction only since Spring Boot 3.4.
 */
@NullMarked
final class CallerOutcome implements TransactionSynchronization {

    private static final int VALIDATION_SECONDS = 5;

    private final CompletableFuture<Boolean> isCommitted = new CompletableFuture<>();
    private final Set<Object> laterSavepoints = new HashSet<>();

    private CallerOutcome() {}

    /** Whether this thread has a transaction that is open and may write. */
    static boolean isAwaited() {
        return TransactionStates.isTransactionOpen()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && !TransactionStates.haveAllEnded();
    }

    /** The result completes on this thread, while it may still hold its connection. */
    static CompletableFuture<Boolean> ofCurrentTransaction() {
        CallerOutcome outcome = new CallerOutcome();
        TransactionSynchronizationManager.registerSynchronization(outcome);
        return outcome.isCommitted;
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        if (!laterSavepoints.contains(savepoint)) {
            isCommitted.complete(false);
        }
    }

    /** This comes before the application's listeners, which may be slow. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCompletion() {
        if (AbortedTransaction.isCurrent()) {
            isCommitted.complete(false);
        }
    }

    @Override
    public void afterCompletion(int status) {
        TransactionStates.Ending ending = TransactionStates.currentEnding().orElse(null);
        if (ending == null || status == STATUS_COMMITTED) {
            isCommitted.complete(status != STATUS_ROLLED_BACK);
        } else if (!ending.isCommit()) {
            isCommitted.complete(false); // even if the rollback has failed, nothing will commit the work
        } else if (status == STATUS_UNKNOWN) {
            ending.listeners().add(failure -> isCommitted.complete(!isRefusal(failure)));
        } else {
            isCommitted.complete(hasLostConnection(ending.transaction()));
        }
    }

    /** JPA's manager reports every failed commit as a rollback, also if only the database's reply was lost. */
    private static boolean hasLostConnection(TransactionExecution transaction) {
        try {
            return transaction instanceof DefaultTransactionStatus status
                    && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                    && jdbc.hasConnectionHolder()
                    && !jdbc.getConnectionHolder().getConnection().isValid(VALIDATION_SECONDS);
        } catch (SQLException | RuntimeException e) {
            return true;
        }
    }

    /** Spring calls the outcome unknown even if Bean Validation or a deferred constraint has refused the commit. */
    private static boolean isRefusal(@Nullable Throwable failure) {
        List<Throwable> causes = failure == null ? List.of() : Causes.of(failure);
        return causes.stream()
                .filter(SQLException.class::isInstance)
                .findFirst()
                .map(error ->
                        String.valueOf(((SQLException) error).getSQLState()).matches("23...|40(001|002|P01)"))
                .orElseGet(() -> causes.stream()
                        .anyMatch(cause -> cause.getClass().getName().endsWith(".RollbackException")));
    }
}
