package dev.bookpost.domain.outbox;

import java.util.List;
import java.util.function.Function;

/** Transactions that see the outbox alone, so that it can be taken into another program. */
public interface OutboxTransactions {

    /** Commits when the work returns, rolls back when it throws. After a deadlock the work runs again. */
    <R> R call(Function<OutboxRepository, R> work);

    /**
     * Is given the emails that a claim has just locked, in its transaction. One that it returns as dead is saved without
     * an attempt. A store need not override this: the runtime does, to apply the limit per recipient.
     */
    default List<Mail> screen(OutboxRepository outbox, List<Mail> locked) {
        return locked;
    }
}
