package dev.bookpost.persistence.jdbc;

import java.sql.Connection;
import java.util.Optional;
import org.jooq.ConnectionProvider;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one transaction, with at most one statement that waits to be sent. See {@link SqlTemplate.Call#sendWithNext}.
 * Every later statement needs this connection, so none can overtake the one that waits.
 */
@NullMarked
final class TransactionConnection implements ConnectionProvider {

    private final Connection connection;
    private SqlTemplate.@Nullable Call waiting;

    TransactionConnection(Connection connection) {
        this.connection = connection;
    }

    /** Returns nothing if the context does not come from {@link JdbcTransactions}. */
    static Optional<TransactionConnection> of(DSLContext db) {
        return db.configuration().connectionProvider() instanceof TransactionConnection own
                ? Optional.of(own)
                : Optional.empty();
    }

    void defer(SqlTemplate.Call statement) {
        sendWaiting();
        waiting = statement;
    }

    /** The caller must send the statement before its own. */
    Optional<SqlTemplate.Call> takeWaiting() {
        Optional<SqlTemplate.Call> taken = Optional.ofNullable(waiting);
        waiting = null;
        return taken;
    }

    void sendWaiting() {
        takeWaiting().ifPresent(SqlTemplate.Call::sendAlone);
    }

    @Override
    public Connection acquire() {
        sendWaiting();
        return connection;
    }

    @Override
    public void release(Connection released) {
        // It stays open until the transaction ends.
    }
}
