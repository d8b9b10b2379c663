package dev.bookpost.domain.studio;

import java.util.function.Consumer;
import java.util.function.Function;

public interface Transactions {

    /**
     * Commits when the work returns, rolls back when it throws. After a deadlock the work runs again, so it must change
     * nothing but the database.
     */
    <R> R call(Function<Transaction, R> work);

    /** As {@link #call}, for work without a result. */
    default void run(Consumer<Transaction> work) {
        call(tx -> {
            work.accept(tx);
            return null;
        });
    }

    /**
     * Like {@link #call}, for booking work that arrives in bursts and may wait for locks. The service's {@code LimitedTransactions}
     * overrides it, to leave connections for readers.
     */
    default <R> R callAsWriter(Function<Transaction, R> work) {
        return call(work);
    }
}
