package dev.bookpost.domain.outbox;

import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The outbox as senders see it, inside one open transaction. Locks last until it ends; rows that others have locked are
 * skipped. While the outbox is paused there is nothing to claim.
 */
public interface OutboxRepository {

    /** Locks mails that nobody holds, the longest due first, bulk ones last, and of each group only the first. */
    List<Mail> lockDue(int limit);

    /** Locks one mail whose lease has run out. */
    Optional<Mail> lockLost();

    /** Finds those of the given mails that are published, or still held by the publisher that had this lease. */
    Set<UUID> findPublished(Map<UUID, UUID> leases);

    /** Locks such mails, due or not. */
    List<Mail> lockPublished(Map<UUID, UUID> leases, int limit);

    /** Locks those of the given mails that are still leased, and returns their leases by id. */
    Map<UUID, UUID> lockLeased(Collection<UUID> ids);

    /**
     * Writes the progress of locked mails. Finished ones move to the history, and addresses that do not exist are
     * suppressed. Any exception may be thrown: the caller finds out whether one email caused it by saving each alone.
     */
    void save(Collection<Mail> mails);

    /** @return when an operator last asked to try the relay again; null: never */
    Instant report(UUID dispatcher, RelayState relay, String lastError);

    /** Like {@link #report(UUID, RelayState, String)}, with figures for the console. */
    default Instant report(UUID dispatcher, DispatcherReport report) {
        return report(dispatcher, report.state(), report.lastError());
    }

    /**
     * Returns how long it is until the next email becomes due or the next lease ends, leaving out those that already have.
     * With the default, a retry waits for the next poll, however long the poll interval is.
     */
    default Optional<Duration> timeUntilNextDue() {
        return Optional.empty();
    }

    /** Returns a view whose {@link #lockDue} leaves out recipients at these domains. Adapters may ignore the hint. */
    default OutboxRepository skippingDomains(Set<String> domains) {
        return this;
    }

    /**
     * Finds the emails that certainly no longer have the given lease, without locking anything. With the default, a
     * sender holds on to the result for such an email until the lease would have ended.
     *
     * @param leases by email id
     */
    default Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        return Set.of();
    }

    /** Leaves locked, published emails waiting in Kafka, and makes them due for another check after the delay. */
    default void keepPublished(Collection<Mail> mails, Duration delay) {
        save(mails.stream().map(mail -> mail.with(mail.progress().publishedFor(delay))).toList());
    }

    /** Returns a view whose claims keep to the limits. Only a store that already has all contents in memory may ignore them. */
    default OutboxRepository within(ClaimLimits limits) {
        return this;
    }

    /**
     * Deletes a locked email without recording it in the history. It is the last resort when {@link #save} cannot
     * finish that email.
     *
     * @return false if this store cannot do that, in which case the email is kept as dead
     */
    default boolean deleteWithoutHistory(UUID id) {
        return false;
    }

    /**
     * Whether the address is suppressed only because a mail server refused it, and not after a bounce or by a provider's
     * list. A store that can tell must lift such a suppression when it saves a {@link Mail#suppressed} email as sent.
     */
    default boolean isOnlyRefused(String recipient) {
        return false;
    }

    /** Returns the providers' records in this transaction. A store without them supports no events and no fallback. */
    default Optional<DeliveryRepository> deliveries() {
        return Optional.empty();
    }

    /** Returns the tally in this transaction. A store without one supports no limit per recipient. */
    default Optional<RecipientTally> tally() {
        return Optional.empty();
    }

    /** Returns the marks of waiting emails in this transaction, if the store keeps any. */
    default Optional<WaitRepository> waits() {
        return Optional.empty();
    }

    /**
     * Returns the kept contents and copies in this transaction, if the store has them.
     *
     * @hidden
     */
    @Internal
    default Optional<ResendRepository> resends() {
        return Optional.empty();
    }
}
