package dev.bookpost.testkit;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The providers' records of an {@link InMemoryOutbox}. A rollback does not undo them. */
@NullMarked
final class InMemoryDeliveries implements DeliveryRepository {

    private final InMemoryOutbox outbox;
    private final Map<UUID, Assignment> assignments = new HashMap<>();
    private final Map<UUID, Delivery> deliveries = new HashMap<>();
    private final Map<UUID, List<ProviderStatus>> reports = new HashMap<>();
    private final Map<String, Instant> quotas = new HashMap<>();

    InMemoryDeliveries(InMemoryOutbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public Map<UUID, Assignment> findAssignments(Collection<UUID> ids) {
        return only(ids, assignments);
    }

    @Override
    public void assign(Map<UUID, Assignment> changed) {
        assignments.putAll(changed);
    }

    @Override
    public void merge(Map<UUID, Delivery> added) {
        added.forEach((id, delivery) -> deliveries.merge(id, delivery, DeliveryRepository::merged));
    }

    @Override
    public Map<UUID, Delivery> find(Collection<UUID> ids) {
        return only(ids, deliveries);
    }

    private static <T> Map<UUID, T> only(Collection<UUID> ids, Map<UUID, T> all) {
        Map<UUID, T> found = new HashMap<>(all);
        found.keySet().retainAll(ids);
        return found;
    }

    /** Emails in memory have no tracking codes. */
    @Override
    public Map<String, List<TrackingCode>> findCodes(Collection<String> providerIds) {
        return Map.of();
    }

    @Override
    public List<Mail> lockUnfinished(Collection<UUID> ids) {
        return outbox.unfinished().filter(mail -> ids.contains(mail.id())).toList();
    }

    @Override
    public void report(UUID dispatcher, List<ProviderStatus> providers) {
        reports.put(dispatcher, providers);
    }

    @Override
    public List<ProviderStatus> reports() {
        return reports.values().stream().flatMap(List::stream).toList();
    }

    @Override
    public void reportExhaustedQuota(String provider, Instant at) {
        quotas.merge(provider, at, (old, added) -> old.isAfter(added) ? old : added);
    }

    @Override
    public List<ExhaustedQuota> exhaustedQuotas() {
        return quotas.entrySet().stream()
                .map(quota -> new ExhaustedQuota(quota.getKey(), quota.getValue(), outbox.now()))
                .toList();
    }
}
