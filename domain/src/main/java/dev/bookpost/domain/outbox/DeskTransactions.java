package dev.bookpost.domain.outbox;

import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Gives operators access to the outbox. */
@NullMarked
public interface DeskTransactions {

    /** Runs a query or an action in a transaction of its own. The work may run again after a deadlock. */
    <R> R manage(Function<OperatorRepository, R> work);
}
