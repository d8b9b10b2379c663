package dev.bookpost.domain.outbox.store;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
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

    /** Runs the other work and then {@link OutboxRepository#report} in one transaction. */
    default HeartbeatReply writeHeartbeat(UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
        return call(outbox -> {
            otherWork.accept(outbox);
            return outbox.report(dispatcher, report);
        });
    }

    /**
     * Keeps a dispatcher's unchanged reports current, with fewer statements than a transaction needs.
     *
     * @param retryAt the time in the last reply
     * @param extraLifetime how much longer than the usual 30 seconds the reports count
     * @return nothing if the dispatcher must report in a transaction, because its report is gone or there is news for it
     */
    Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime);

    /** Is given locked emails in their new state, just before they are saved. The runtime overrides it, to keep contents and store events. */
    default void beforeSave(OutboxRepository outbox, List<Mail> emails) {}

    /** Takes the place of {@link #beforeSave} for emails whose contents are not to be kept. */
    default void beforeSaveWithoutContents(OutboxRepository outbox, List<Mail> emails) {}
}
