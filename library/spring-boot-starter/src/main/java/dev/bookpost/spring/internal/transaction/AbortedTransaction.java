package dev.bookpost.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Recognises a transaction in which PostgreSQL has refused a statement. If the application catches that error and commits, PostgreSQL rolls
 * back, and its driver reports success. The driver knows the state, so asking costs no round trip.
 */
@NullMarked
final class AbortedTransaction {

    /** The driver is the application's, and may be missing. */
    private static final String DRIVER_CONNECTION = "org.postgresql.core.BaseConnection";

    /** How Spring's lazy proxy describes itself until it has borrowed a connection. Unwrapping it would borrow one. */
    private static final String UNUSED_PROXY = "Lazy Connection proxy";

    private AbortedTransaction() {}

    /** Whether this thread's innermost transaction is aborted. Returns false if that cannot be known. */
    static boolean isCurrent() {
        return TransactionStates.holdersOfInnermost().anyMatch(AbortedTransaction::isIn);
    }

    private static boolean isIn(ConnectionHolder holder) {
        try {
            return holder.getConnectionHandle() != null && hasFailed(holder.getConnection());
        } catch (SQLException | ReflectiveOperationException | RuntimeException e) {
            return false;
        }
    }

    private static boolean hasFailed(Connection connection) throws SQLException, ReflectiveOperationException {
        Class<?> type = Class.forName(DRIVER_CONNECTION);
        return !connection.toString().startsWith(UNUSED_PROXY)
                && connection.isWrapperFor(type)
                && String.valueOf(type.getMethod("getTransactionState").invoke(connection.unwrap(type)))
                        .equals("FAILED");
    }
}
