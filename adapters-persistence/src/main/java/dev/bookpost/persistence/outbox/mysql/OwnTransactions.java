package dev.bookpost.persistence.outbox.mysql;

import dev.bookpost.persistence.jdbc.OwnConnections;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DefaultConnectionProvider;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the store's own transactions in READ COMMITTED, which takes no gap locks, and leaves the connection as it was. */
@NullMarked
record OwnTransactions(DataSource dataSource, Configuration configuration) implements KeyRanges.Transactions {

    private static final int MAX_ATTEMPTS = 5;

    /** Commits when the work returns and rolls back when it throws. After a deadlock the work runs again. */
    @Override
    public <R extends @Nullable Object> R call(Function<DSLContext, R> work) {
        for (int attempt = 1; ; attempt++) {
            try {
                return OwnConnections.call(dataSource, connection -> {
                    try (ReadCommitted transaction =
                            new ReadCommitted(connection, configuration.family() == SQLDialect.H2)) {
                        transaction.begin();
                        R result = work.apply(on(connection));
                        transaction.commit();
                        return result;
                    }
                });
            } catch (SQLException e) {
                throw new DataAccessException("Transaction failed", e);
            } catch (DataAccessException e) {
                if (attempt == MAX_ATTEMPTS || !Sql.isDeadlock(e)) {
                    throw e;
                }
            }
        }
    }

    /** Returns a context that leaves the connection's transaction to its owner. */
    DSLContext on(Connection connection) {
        return configuration.derive(new DefaultConnectionProvider(connection)).dsl();
    }
}
