package dev.bookpost.domain.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * All the storage that a running outbox needs. {@link #call} provides the transactions for claiming and settling, and
 * every other method runs in a transaction of its own. Implementations must be thread-safe.
 *
 * <p>Some ports are optional. Delivery events, a fallback and idempotency keys that change after a failure need a
 * {@code DeliveryRepository}. A {@code WaitRepository} reports delayed emails and lets held ones sleep, and a
 * {@code RecipientTally} has the counts behind {@code max-per-recipient}. Only the built-in stores find bounced and
 * suppressed emails for reports.
 */
@NullMarked
public interface OutboxStore extends OutboxTransactions {

    /** Returns the size of the queue and the worst state that any dispatcher reports. */
    Stats stats();

    /** Returns the figures for alerts. Emails count as sent from the given time on. */
    OutboxActivity activitySince(Instant since);

    /**
     * Deletes history that is older than the retention period, and discards emails that have been dead for longer.
     *
     * @return about how many emails that concerned; if it is the limit, there may be more
     */
    int applyRetention(Duration retention, int limit);

    /**
     * Moves emails that wait behind a long group out of the way of claims, if they slow claims down in this store. A process that claims calls it every
     * few seconds, on a thread of its own.
     *
     * @return whether there may be more to do at once
     */
    boolean parkLongGroups();

    /**
     * Returns true only if no email is due, parked or has an expired lease. While it does, polls skip their transaction, so it
     * should be much cheaper than a claim. False is always safe.
     */
    default boolean isIdle() {
        return false;
    }

    /** Returns as soon as the database has answered, and throws if it is unavailable. It is used at shutdown. */
    default void ping() {
        isIdle();
    }

    /** Returns the state of the primary provider and then of the fallback, as running dispatchers report them. */
    default List<ProviderStatus> providers() {
        return ProviderStatus.combine(call(
                outbox -> outbox.deliveries().map(DeliveryRepository::reports).orElse(List.of())));
    }

    /** Returns the emails that a failure is delaying. */
    default DelayedEmails delayed() {
        return call(outbox -> outbox.waits().map(WaitRepository::delayed).orElse(DelayedEmails.NONE));
    }

    /** Reads recent problems. If a store cannot, its reports give only the totals of dead and delayed emails. */
    default <R> Optional<R> readProblems(Function<ProblemRepository, R> work) {
        return Optional.empty();
    }

    /** Returns the storage for captured emails. A store without one supports neither capture nor an allow-list. */
    default Optional<CaptureRepository> captures() {
        return Optional.empty();
    }

    /** Returns the storage for bounces and complaints. */
    BounceRepository bounces();

    /** Returns where a failing bounce mailbox is recorded. */
    MailboxStatus mailboxStatus();

    /** Returns the storage for the state of alerts. */
    AlertRepository alerts();
}
