package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.PROVIDER;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.DeliveryRepository.Assignment;
import dev.bookpost.domain.outbox.DeliveryRepository.ExhaustedQuota;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.TrackingCode;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Stores the providers' records, inside an open transaction. */
@NullMarked
record MysqlDeliveries(DSLContext db) implements DeliveryRepository {

    @Override
    public Map<UUID, Assignment> findAssignments(Collection<UUID> ids) {
        return db.fetch(DELIVERY, DELIVERY.EMAIL_ID.in(ids))
                .intoMap(
                        DELIVERY.EMAIL_ID,
                        row -> new Assignment(row.getProvider(), row.getKeyGeneration(), row.getAssignedAt()));
    }

    @Override
    public Map<UUID, Delivery> find(Collection<UUID> ids) {
        return db.fetch(DELIVERY, DELIVERY.EMAIL_ID.in(ids))
                .intoMap(
                        DELIVERY.EMAIL_ID,
                        row -> new Delivery(
                                row.getProvider(), row.getProviderId(), row.getDeliveredAt(), row.getFailure()));
    }

    @Override
    public void assign(Map<UUID, Assignment> assignments) {
        for (List<UUID> ids : Sql.batches(assignments.keySet().stream().sorted().toList())) {
            var insert = db.insertInto(
                    DELIVERY, DELIVERY.EMAIL_ID, DELIVERY.PROVIDER, DELIVERY.KEY_GENERATION, DELIVERY.ASSIGNED_AT);
            for (UUID id : ids) {
                Assignment to = requireNonNull(assignments.get(id));
                insert = insert.values(id, to.provider(), to.keyGeneration(), to.since());
            }
            insert.onDuplicateKeyUpdate().setNonKeyToExcluded().execute();
        }
    }

    @Override
    public void merge(Map<UUID, Delivery> deliveries) {
        for (List<UUID> ids : Sql.batches(deliveries.keySet().stream().sorted().toList())) {
            Instant now = db.fetchValue(Sql.NOW);
            var insert = db.insertInto(
                    DELIVERY,
                    DELIVERY.EMAIL_ID,
                    DELIVERY.ASSIGNED_AT,
                    DELIVERY.PROVIDER,
                    DELIVERY.PROVIDER_ID,
                    DELIVERY.DELIVERED_AT,
                    DELIVERY.FAILURE);
            for (UUID id : ids) {
                Delivery news = requireNonNull(deliveries.get(id));
                insert = insert.values(id, now, news.provider(), news.providerId(), news.deliveredAt(), news.failure());
            }
            insert.onDuplicateKeyUpdate()
                    .set(
                            DELIVERY.DELIVERED_AT,
                            DSL.coalesce(DELIVERY.DELIVERED_AT, DSL.excluded(DELIVERY.DELIVERED_AT)))
                    .set(DELIVERY.PROVIDER_ID, DSL.coalesce(DSL.excluded(DELIVERY.PROVIDER_ID), DELIVERY.PROVIDER_ID))
                    .set(DELIVERY.FAILURE, DSL.coalesce(DSL.excluded(DELIVERY.FAILURE), DELIVERY.FAILURE))
                    .execute();
        }
    }

    @Override
    public List<TrackingCode> findCodes(String providerId) {
        return db.select(EMAIL.ID, EMAIL.TRACKING_ID)
                .from(DELIVERY)
                .join(EMAIL)
                .on(EMAIL.ID.eq(DELIVERY.EMAIL_ID))
                .where(DELIVERY.PROVIDER_ID.eq(providerId))
                .fetch(row -> new TrackingCode(row.value1(), row.value2()));
    }

    @Override
    public Optional<Mail> lockUnfinished(UUID id) {
        return Claims.select(db)
                .where(EMAIL.ID.eq(id), Lane.IS_UNFINISHED)
                .forUpdate()
                .fetchOptional(row -> Claims.toMail(row, ""));
    }

    @Override
    public void report(UUID dispatcher, List<ProviderStatus> providers) {
        db.deleteFrom(PROVIDER).where(PROVIDER.DISPATCHER.eq(dispatcher)).execute();
        providers.forEach(status -> db.insertInto(PROVIDER)
                .set(PROVIDER.DISPATCHER, dispatcher)
                .set(PROVIDER.FALLBACK, status.fallback())
                .set(PROVIDER.NAME, status.name())
                .set(PROVIDER.STATE, status.state().name())
                .set(PROVIDER.ACTIVE, status.active())
                .set(PROVIDER.STATE_SINCE, status.since())
                .set(PROVIDER.LAST_ERROR, status.lastError())
                .set(PROVIDER.SEEN_AT, Sql.NOW)
                .execute());
    }

    @Override
    public List<ProviderStatus> reports() {
        return db.fetch(PROVIDER, PROVIDER.SEEN_AT.gt(Sql.ago(StoreConventions.REPORT_LIFETIME)))
                .map(row -> new ProviderStatus(
                        row.getName(),
                        row.getFallback(),
                        RelayState.valueOf(row.getState()),
                        row.getActive(),
                        row.getStateSince(),
                        row.getLastError()));
    }

    @Override
    public void reportExhaustedQuota(String provider, Instant at) {
        Field<Instant> outdated = Sql.ago(StoreConventions.REPORT_LIFETIME.multipliedBy(2));
        db.insertInto(PROVIDER)
                .set(PROVIDER.DISPATCHER, StoreConventions.quotaReporter(provider))
                .set(PROVIDER.FALLBACK, false)
                .set(PROVIDER.NAME, provider)
                .set(PROVIDER.STATE, RelayState.QUOTA_EXCEEDED.name())
                .set(PROVIDER.ACTIVE, false)
                .set(PROVIDER.STATE_SINCE, at)
                .set(PROVIDER.SEEN_AT, outdated)
                .onDuplicateKeyUpdate()
                .set(PROVIDER.STATE_SINCE, DSL.greatest(PROVIDER.STATE_SINCE, DSL.val(at, PROVIDER.STATE_SINCE)))
                .set(PROVIDER.SEEN_AT, outdated)
                .execute();
    }

    @Override
    public List<ExhaustedQuota> exhaustedQuotas() {
        return db
                .select(PROVIDER.DISPATCHER, PROVIDER.NAME, PROVIDER.STATE_SINCE, Sql.NOW)
                .from(PROVIDER)
                .where(PROVIDER.STATE.eq(RelayState.QUOTA_EXCEEDED.name()))
                .fetch()
                .stream()
                .filter(row -> row.value1().equals(StoreConventions.quotaReporter(row.value2())))
                .map(row -> new ExhaustedQuota(row.value2(), row.value3(), row.value4()))
                .toList();
    }
}
