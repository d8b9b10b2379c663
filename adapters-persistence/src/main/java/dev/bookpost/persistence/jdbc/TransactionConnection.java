package dev.bookpost.persistence.jdbc;

import java.sql.Connection;
import java.util.Optional;
import org.jooq.ConnectionProvider;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one transaction, with at most one deferred statement. See {@link SqlTemplate.Call#sendWithNext}.
 * Every later statement must acquire the connection, so none can overtake the deferred one.
 */
@NullMarked
final class TransactionConnection implements ConnectionProvider {

    private final Connection connection;
    private SqlTemplate.@Nullable Call deferred;
    private int holders;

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
        sendDeferred();
        deferred = statement;
        if (holders > 0) { // A caller that has the connection can use it without acquiring it again.
            sendDeferred();
        }
    }

    /** The caller must send the statement before its own. */
    Optional<SqlTemplate.Call> takeDeferred() {
        Optional<SqlTemplate.Call> taken = Optional.ofNullable(deferred);
        deferred = null;
        return taken;
    }

    void sendDeferred() {
        takeDeferred().ifPresent(SqlTemplate.Call::sendAlone);
    }

    @Override
    public Connection acquire() {
        sendDeferred();
        holders++;
        return connection;
    }

    @Override
    public void release(Connection released) {
        holders--;
    }
}
