package dev.bookpost.domain.outbox.store;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import java.time.Duration;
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
    Optional<Mail> lockAbandoned();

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

    /** Stores a dispatcher's state, and returns what it needs to know. */
    HeartbeatReply report(UUID dispatcher, DispatcherReport report);

    /**
     * Returns how long it is until the next email becomes due or the next lease ends, leaving out those that already
     * have.
     */
    Optional<Duration> timeUntilNextDue();

    /** Returns a view whose {@link #lockDue} leaves out recipients at these domains. The test kit's outbox ignores the hint. */
    OutboxRepository skippingDomains(Set<String> domains);

    /**
     * Finds the emails that certainly no longer have the given lease, without locking anything.
     *
     * @param leases by email id
     */
    Set<UUID> findRevoked(Map<UUID, UUID> leases);

    /** Leaves locked, published emails waiting in Kafka, and makes them due for another check after the delay. */
    void keepPublished(Collection<Mail> mails, Duration delay);

    /** Returns a view whose claims keep to the limits. Only a store that already has all contents in memory may ignore them. */
    OutboxRepository within(ClaimLimits limits);

    /**
     * Deletes a locked email without recording it in the history. It is the last resort when {@link #save} cannot
     * finish that email.
     *
     * @return false if nothing was deleted, in which case the email is kept as dead
     */
    boolean deleteWithoutHistory(UUID id);

    /**
     * Whether the address is suppressed only because a mail server refused it, and not after a bounce or by a provider's
     * list. A store must lift such a suppression when it saves a {@link Mail#suppressed} email as sent.
     */
    boolean isOnlyRefused(String recipient);

    /** Returns the providers' records in this transaction. */
    DeliveryRepository deliveries();

    /** Returns the counts behind the limit per recipient, in this transaction. */
    RecipientTally tally();

    /** Returns the marks of waiting emails in this transaction. */
    WaitRepository waits();

    /** Returns the kept contents and copies in this transaction. */
    ResendRepository resends();

    /** Returns the writes of provisional emails in this transaction. */
    ProvisionalRepository provisional();

    /** Returns a view whose {@link #lockDue} and {@link #lockAbandoned} take only emails of these origins. Otherwise they take any. */
    OutboxRepository ofOrigins(Set<Origin> origins);

    /** Returns the origins in this transaction. */
    OriginRepository origins();

    /** Returns the failure events in this transaction. */
    EventRepository events();
}
