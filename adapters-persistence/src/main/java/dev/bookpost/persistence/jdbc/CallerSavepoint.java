package dev.bookpost.persistence.jdbc;

import dev.bookpost.domain.outbox.runtime.Causes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a failed statement of ours from undoing an application's transaction on PostgreSQL.
 *
 * <p>For example, an application inserts an order, meets a lock timeout in {@code enqueue}, catches it and commits. PostgreSQL
 * aborts a transaction at its first error, and then answers COMMIT with a rollback, so the order would be lost. A savepoint limits
 * the failure to our statements. It is sent with the first of them, and so costs no round trip.
 */
@NullMarked
public final class CallerSavepoint {

    private static final String SET = "savepoint bookpost_call";
    private static final String RELEASE = "release " + SET;
    private static final String ALREADY_ABORTED = "25P02";
    private static final String ROLLED_BACK = "40";

    /** Statements that are prepared through the savepoint. */
    public interface Work<T> {
        T run(CallerSavepoint savepoint) throws SQLException;
    }

    /** Is added to a failure that the savepoint could not undo. */
    private static final class TransactionLost extends SQLException {

        private static final long serialVersionUID = 1;

        TransactionLost() {
            super("The transaction cannot commit any more, and must be rolled back");
        }
    }

    private final Connection connection;
    private final SessionProbe session;
    private final boolean isOneWrite;
    private boolean isSet;

    private CallerSavepoint(Connection connection, boolean isOneWrite) {
        this.connection = connection;
        this.isOneWrite = isOneWrite;
        session = new SessionProbe(connection);
    }

    /**
     * Runs the work in the connection's open transaction. If it throws, everything that it wrote is undone.
     *
     * @param isOneWrite whether at most one statement changes anything. Each then releases the savepoint in its own round trip
     */
    public static <T> T around(Connection connection, boolean isOneWrite, Work<T> work) throws SQLException {
        CallerSavepoint savepoint = new CallerSavepoint(connection, isOneWrite);
        try {
            T result = work.run(savepoint);
            if (savepoint.isSet) {
                savepoint.session.executeSavepointCommand(RELEASE);
            }
            return result;
        } catch (SQLException | RuntimeException | Error failure) {
            if (!savepoint.undo(failure)) {
                failure.addSuppressed(new TransactionLost());
            }
            throw failure;
        }
    }

    /** Whether this failure, or one of its causes, has taken the application's own changes with it. */
    public static boolean hasLostTransaction(Throwable failure) {
        return Causes.of(failure).stream()
                .flatMap(cause -> Stream.of(cause.getSuppressed()))
                .anyMatch(TransactionLost.class::isInstance);
    }

    /** Sets the savepoint in a round trip of its own, and returns the connection for statements that it cannot prepare. */
    public Connection setNow() throws SQLException {
        if (!isSet) {
            session.executeSavepointCommand(SET);
            isSet = true;
        }
        return connection;
    }

    /** Prepares one statement, which must run before the next is prepared. */
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        if (isSet) {
            return connection.prepareStatement(sql);
        }
        return new PrefixedStatement(
                connection.prepareStatement(SET + "; " + sql + (isOneWrite ? "; " + RELEASE : "")), 1) {
            @Override
            public boolean execute() throws SQLException {
                boolean hasRows = super.execute();
                isSet = !isOneWrite;
                return hasRows;
            }
        };
    }

    /** Returns false if the transaction is lost. Rolling back to a savepoint that does not exist would abort a healthy one. */
    private boolean undo(Throwable failure) {
        String state = failure instanceof SQLException error ? String.valueOf(error.getSQLState()) : "";
        if (!isSet && (state.isEmpty() || state.equals(ALREADY_ABORTED))) {
            return true; // nothing has run, and the application may still recover from an error of its own
        }
        if (!isSet && isHealthy()) { // the driver has refused the statement, or has undone it by itself
            return !state.startsWith(ROLLED_BACK);
        }
        try {
            session.executeSavepointCommand("rollback to " + SET + "; " + RELEASE);
            return true;
        } catch (SQLException lost) {
            failure.addSuppressed(lost);
            return false;
        }
    }

    private boolean isHealthy() {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("select 1");
        } catch (SQLException aborted) {
            return false;
        }
    }
}
