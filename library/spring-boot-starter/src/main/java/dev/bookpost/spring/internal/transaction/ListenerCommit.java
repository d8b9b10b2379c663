package dev.bookpost.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Commits the work of a {@code @Transactional} method that an {@code AFTER_COMMIT} or {@code AFTER_ROLLBACK} listener calls. The method
 * joins the finished transaction, so Spring reports its commit without making one. If it had a new transaction, nothing is left to commit.
 */
@NullMarked
record ListenerCommit(Connection connection) implements TransactionSynchronization {

    /** If the transaction's manager is not a bean, only the stack shows this. */
    static boolean isInListener() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        frame -> frame.getClassName().equals(TransactionSynchronizationUtils.class.getName())
                                && frame.getMethodName().equals("invokeAfterCompletion")));
    }

    @Override
    public void afterCommit() {
        try {
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException e) {
            throw new UncategorizedSQLException("Committing an email", null, e);
        }
    }
}
