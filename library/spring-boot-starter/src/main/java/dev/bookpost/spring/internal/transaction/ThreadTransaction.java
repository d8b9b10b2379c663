package dev.bookpost.spring.internal.transaction;

import dev.bookpost.persistence.jdbc.SessionProbe;
import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Decides whether an email can still join the current thread's transaction on one data source. */
@NullMarked
final class ThreadTransaction {

    private final DataSource dataSource;
    private final boolean isRealOutbox;
    private final JdbcTemplate jdbc;
    private final ThreadConnection threadConnection;
    private final CallerTransaction callerTransaction;

    /** A fake outbox may use a database that {@link SessionProbe} does not support. */
    ThreadTransaction(DataSource dataSource, boolean isRealOutbox) {
        this.dataSource = dataSource;
        this.isRealOutbox = isRealOutbox;
        jdbc = new JdbcTemplate(dataSource);
        threadConnection = new ThreadConnection(dataSource);
        callerTransaction = new CallerTransaction(dataSource);
    }

    /** Whether what is written now will be committed or rolled back with the application's work. */
    boolean acceptsWrites() {
        return TransactionStates.isTransactionOpen() && !isReadOnly() && !hasEnded() && !isCommitted();
    }

    /** Whether we may commit the connection, if it turns out that we are in an {@code afterCommit()} callback. */
    boolean mayCommitInCallback() {
        return TransactionStates.of(dataSource) != TransactionStates.State.OPEN && !mayHaveOuterWrites();
    }

    /** Whether it has ended, or {@linkplain #mayHaveEnded may have}. */
    boolean hasEnded() {
        return TransactionStates.of(dataSource) == TransactionStates.State.ENDED || mayHaveEnded();
    }

    /**
     * In a callback, the transaction of a manager that is not a bean may have ended, or be a new or an outer one. Committing its connection
     * could include the application's work, and leaving it could lose the email. So the email commits by itself, and waits for the outcome.
     * Beside another data source's transaction, or a bean's rollback, the callback is probably theirs, and the email joins ours.
     */
    boolean mayHaveEnded() {
        return TransactionStates.of(dataSource) == TransactionStates.State.UNKNOWN
                && TransactionStates.isTransactionOpen()
                && threadConnection.isManaged()
                && switch (TransactionStates.currentCallback()) {
                    case NONE -> false;
                    case AFTER_COMMIT -> !threadConnection.isNested() || (isOursInDoubt() && !mayHaveOuterWrites());
                    case AFTER_COMPLETION -> !threadConnection.isNested() && TransactionStates.rollbacksUnderWay() == 0;
                };
    }

    /**
     * Whether joining ours in afterCommit() is unsafe, because the innermost transaction is a bean's. If that has ended, joining would
     * end with a commit of ours. If it is open and no bean is committing, the callback is probably ours, and nothing would commit the email.
     */
    private static boolean isOursInDoubt() {
        return switch (TransactionStates.ofInnermost()) {
            case ENDED -> true;
            case OPEN -> TransactionStates.currentEnding().isEmpty();
            case UNKNOWN -> false;
        };
    }

    /** Hibernate turns auto-commit back on before Spring runs its afterCommit callbacks. */
    private boolean isCommitted() {
        return threadConnection.isManaged() && Boolean.TRUE.equals(jdbc.execute(Connection::getAutoCommit));
    }

    /** Spring does not say whose afterCommit callback is running. Uncommitted writes show that it is not ours. */
    private boolean mayHaveOuterWrites() {
        return threadConnection.isNested()
                && (!isRealOutbox
                        || Boolean.TRUE.equals(
                                jdbc.execute((Connection connection) -> callerTransaction.runOrMarkRollbackOnly(
                                        connection, same -> new SessionProbe(same).mayHaveWrites()))));
    }

    private boolean isReadOnly() {
        return threadConnection.isNested()
                ? Boolean.TRUE.equals(jdbc.execute(Connection::isReadOnly))
                : TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }
}
