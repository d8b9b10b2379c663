package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Stores which provider has each email and what it reported, inside an open transaction. An email has at most one
 * record. Retention deletes it once the email is in neither the outbox nor the history.
 *
 * <p>The provider is stored in the claim's transaction, so that a crash leaves a record of who may have the email. A first
 * attempt without a fallback writes nothing, so plain SMTP is no slower.
 */
@NullMarked
public interface DeliveryRepository {
    /**
     * The provider to which a claim gave an email.
     *
     * @param keyGeneration see {@code SendRequest.keyOf}
     * @param since when the provider or the key last changed
     */
    record Assignment(String provider, int keyGeneration, Instant since) {}

    /** Returns the assignments of those emails that have a record. */
    Map<UUID, Assignment> findAssignments(Collection<UUID> ids);

    /** Creates or replaces the assignments of locked emails, and leaves the rest of their records as they are. */
    void assign(Map<UUID, Assignment> assignments);

    /**
     * Adds to the records of emails, and creates the missing ones with key generation 0. A record keeps its provider and
     * its first delivery time. The id and the failure are replaced, unless they are null.
     */
    void merge(Map<UUID, Delivery> deliveries);

    /** Returns what {@link #merge} makes of a record and an addition. */
    static Delivery merged(Delivery old, Delivery added) {
        return new Delivery(
                old.provider(),
                added.providerId() == null ? old.providerId() : added.providerId(),
                old.deliveredAt() == null ? added.deliveredAt() : old.deliveredAt(),
                added.failure() == null ? old.failure() : added.failure());
    }

    /** Returns the records of those emails that have one. */
    Map<UUID, Delivery> find(Collection<UUID> ids);

    /** Returns the tracking codes of the emails whose records have one of these ids from a provider, by that id. */
    Map<String, List<TrackingCode>> findCodes(Collection<String> providerIds);

    /**
     * Locks those of the emails that are unfinished, even if they are leased, and waits if another transaction has locked one. Each has
     * empty contents, and the state {@code MailState.DEAD} if it is dead.
     */
    List<Mail> lockUnfinished(Collection<UUID> ids);

    /** Replaces what this dispatcher last reported about its providers. */
    void report(UUID dispatcher, List<ProviderStatus> providers);

    /** Returns what all dispatchers have reported in the last 30 seconds. */
    List<ProviderStatus> reports();

    /** Stores the time of an event that said that a provider has no quota left, unless a later one is stored. */
    void reportExhaustedQuota(String provider, Instant at);

    /**
     * The latest event that said that a provider has no quota left.
     *
     * @param readAt the database's clock when this was read
     */
    record ExhaustedQuota(String provider, Instant at, Instant readAt) {}

    /** Returns what was stored for each provider, until retention deletes it. */
    List<ExhaustedQuota> exhaustedQuotas();
}
