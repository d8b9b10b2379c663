package dev.bookpost.domain.outbox.store;

import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Gives operators access to the outbox: in a store's own transactions, or in those of the booking service. */
@NullMarked
public interface OperatorTransactions {

    /** Runs a query or an action in a transaction of its own. The work may run again after a deadlock. */
    <R> R manage(Function<OperatorRepository, R> work);
}
