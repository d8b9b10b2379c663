package dev.bookpost.persistence.jdbc;

import dev.bookpost.domain.outbox.runtime.WriteFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the connections on which the database refuses writes. A session that began while the database was read-only stays so, and after
 * a failover it still leads to the old primary. It answers the pool's checks, so the pool would keep it.
 */
@NullMarked
public final class ReadOnlyConnections {

    /** Several parts of one outbox, and several outboxes, can share a pool. */
    private static final Map<Object, EvictionBudget> BUDGETS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Borrows a connection that belongs to no transaction of the application, runs the work on it, and closes it. */
    public interface Lender<T extends @Nullable Object> {
        T lend(OwnConnections.Work<T> work) throws SQLException;
    }

    private ReadOnlyConnections() {}

    /**
     * Runs work that changes nothing if it throws. After a read-only refusal, the connection is given up and the work runs on the next one,
     * if it belongs to a {@link TestedPool} and as far as the {@link EvictionBudget} of the data source allows.
     */
    public static <T extends @Nullable Object> T retryingOnAnother(
            DataSource dataSource, Lender<T> lender, OwnConnections.Work<T> work) throws SQLException {
        AtomicInteger givenUp = new AtomicInteger();
        for (int attempt = 1; ; attempt++) {
            try {
                return lender.lend(connection -> {
                    try {
                        return work.run(connection);
                    } catch (SQLException | RuntimeException e) {
                        if (WriteFailure.Cause.isReadOnly(e) && tryGiveUp(dataSource, connection, givenUp.get())) {
                            givenUp.incrementAndGet();
                        }
                        throw e;
                    }
                });
            } catch (SQLException | RuntimeException e) {
                if (givenUp.get() < attempt) {
                    throw e;
                }
            }
        }
    }

    private static boolean tryGiveUp(DataSource dataSource, Connection connection, int givenUpByCaller) {
        if (OwnConnections.isKeptForThread(connection)) {
            return false;
        }
        Optional<TestedPool.Loan> loan = TestedPool.loanOf(connection);
        if (loan.isEmpty() || !budgetOf(dataSource).tryTake(givenUpByCaller)) {
            return false;
        }
        loan.get().evict();
        return true;
    }

    private static EvictionBudget budgetOf(DataSource dataSource) {
        Object pool = Pools.behind(dataSource);
        return BUDGETS.computeIfAbsent(pool, _ -> new EvictionBudget(Pools.sizeOf(pool), System::nanoTime));
    }
}
