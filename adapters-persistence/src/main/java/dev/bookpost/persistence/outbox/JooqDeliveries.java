package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_DELIVERY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_PROVIDER;
import static dev.bookpost.persistence.outbox.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.DeliveryRepository.Assignment;
import dev.bookpost.domain.outbox.DeliveryRepository.ExhaustedQuota;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.TrackingCode;
import dev.bookpost.persistence.generated.tables.EmailDelivery;
import dev.bookpost.persistence.generated.tables.records.EmailDeliveryRecord;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** Stores the providers' records in PostgreSQL. */
@NullMarked
record JooqDeliveries(DSLContext db) implements DeliveryRepository {
    private static final EmailDelivery DELIVERY = EMAIL_DELIVERY;
    private static final DayToSecond REPORT_LIFETIME = DayToSecond.valueOf(Duration.ofSeconds(30));

    @Override
    public Map<UUID, Assignment> findAssignments(Collection<UUID> ids) {
        return read(ids, row -> new Assignment(row.getProvider(), row.getKeyGeneration(), row.getAssignedAt()));
    }

    @Override
    public Map<UUID, Delivery> find(Collection<UUID> ids) {
        return read(
                ids,
                row -> new Delivery(row.getProvider(), row.getProviderId(), row.getDeliveredAt(), row.getFailure()));
    }

    private <T> Map<UUID, T> read(Collection<UUID> ids, Function<EmailDeliveryRecord, T> value) {
        return db.selectFrom(DELIVERY)
                .where(DELIVERY.EMAIL_ID.eq(DSL.any(ids.toArray(UUID[]::new))))
                .fetchMap(DELIVERY.EMAIL_ID, value::apply);
    }

    @Override
    public void assign(Map<UUID, Assignment> assignments) {
        var insert = db.insertInto(
                DELIVERY, DELIVERY.EMAIL_ID, DELIVERY.PROVIDER, DELIVERY.KEY_GENERATION, DELIVERY.ASSIGNED_AT);
        for (Map.Entry<UUID, Assignment> each : assignments.entrySet()) {
            Assignment to = each.getValue();
            insert = insert.values(each.getKey(), to.provider(), to.keyGeneration(), to.since());
        }
        insert.onConflict(DELIVERY.EMAIL_ID).doUpdate().setNonKeyToExcluded().execute();
    }

    @Override
    public void merge(Map<UUID, Delivery> deliveries) {
        var insert = db.insertInto(
                DELIVERY,
                DELIVERY.EMAIL_ID,
                DELIVERY.PROVIDER,
                DELIVERY.PROVIDER_ID,
                DELIVERY.DELIVERED_AT,
                DELIVERY.FAILURE);
        for (Map.Entry<UUID, Delivery> each : deliveries.entrySet()) {
            Delivery news = each.getValue();
            insert = insert.values(
                    each.getKey(), news.provider(), news.providerId(), news.deliveredAt(), news.failure());
        }
        insert.onConflict(DELIVERY.EMAIL_ID)
                .doUpdate()
                .set(DELIVERY.PROVIDER_ID, newOrStored(DELIVERY.PROVIDER_ID))
                .set(DELIVERY.FAILURE, newOrStored(DELIVERY.FAILURE))
                .set(DELIVERY.DELIVERED_AT, DSL.coalesce(DELIVERY.DELIVERED_AT, DSL.excluded(DELIVERY.DELIVERED_AT)))
                .execute();
    }

    private static Field<String> newOrStored(Field<String> column) {
        return DSL.coalesce(DSL.excluded(column), column);
    }

    /** Uses one statement for both tables, because the email may be moving from one to the other. */
    @Override
    public List<TrackingCode> findCodes(String providerId) {
        Field<UUID> secret = DSL.coalesce(EMAIL_HISTORY.TRACKING_ID, EMAIL_OUTBOX.TRACKING_ID);
        return db.select(DELIVERY.EMAIL_ID, secret)
                .from(DELIVERY)
                .leftJoin(EMAIL_HISTORY)
                .on(EMAIL_HISTORY.ID.eq(DELIVERY.EMAIL_ID))
                .leftJoin(EMAIL_OUTBOX)
                .on(EMAIL_OUTBOX.ID.eq(DELIVERY.EMAIL_ID))
                .where(DELIVERY.PROVIDER_ID.eq(providerId), secret.isNotNull())
                .fetch(row -> new TrackingCode(row.value1(), row.value2()));
    }

    @Override
    public Optional<Mail> lockUnfinished(UUID id) {
        return db.select(MailRows.COLUMNS)
                .select(ClaimQueries.READ_AT, EMAIL_OUTBOX.DEAD)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.eq(id))
                .forUpdate()
                .fetchOptional(row -> {
                    Mail mail = MailRows.toMail(row::get, "", row.get(ClaimQueries.READ_AT), false);
                    return row.get(EMAIL_OUTBOX.DEAD) ? mail.with(asDead(mail.progress())) : mail;
                });
    }

    private static MailProgress asDead(MailProgress read) {
        return new MailProgress(
                MailState.DEAD, null, null, Duration.ZERO, read.attempts(), read.failingSince(), read.uncertain());
    }

    @Override
    public void report(UUID dispatcher, List<ProviderStatus> providers) {
        db.deleteFrom(OUTBOX_PROVIDER)
                .where(OUTBOX_PROVIDER.DISPATCHER.eq(dispatcher))
                .execute();
        for (ProviderStatus status : providers) {
            db.insertInto(OUTBOX_PROVIDER)
                    .set(OUTBOX_PROVIDER.DISPATCHER, dispatcher)
                    .set(OUTBOX_PROVIDER.FALLBACK, status.fallback())
                    .set(OUTBOX_PROVIDER.NAME, status.name())
                    .set(OUTBOX_PROVIDER.STATE, status.state().name())
                    .set(OUTBOX_PROVIDER.ACTIVE, status.active())
                    .set(OUTBOX_PROVIDER.SINCE, status.since())
                    .set(OUTBOX_PROVIDER.LAST_ERROR, status.lastError())
                    .execute();
        }
    }

    @Override
    public List<ProviderStatus> reports() {
        return db.selectFrom(OUTBOX_PROVIDER)
                .where(OUTBOX_PROVIDER.SEEN_AT.gt(currentInstant().sub(REPORT_LIFETIME)))
                .fetch(row -> new ProviderStatus(
                        row.getName(),
                        row.getFallback(),
                        RelayState.valueOf(row.getState()),
                        row.getActive(),
                        row.getSince(),
                        row.getLastError()));
    }

    @Override
    public void reportExhaustedQuota(String provider, Instant at) {
        db.insertInto(OUTBOX_PROVIDER)
                .set(OUTBOX_PROVIDER.DISPATCHER, StoreConventions.quotaReporter(provider))
                .set(OUTBOX_PROVIDER.FALLBACK, false)
                .set(OUTBOX_PROVIDER.NAME, provider)
                .set(OUTBOX_PROVIDER.STATE, RelayState.QUOTA_EXCEEDED.name())
                .set(OUTBOX_PROVIDER.ACTIVE, false)
                .set(OUTBOX_PROVIDER.SINCE, at)
                .set(
                        OUTBOX_PROVIDER.SEEN_AT,
                        currentInstant().sub(REPORT_LIFETIME).sub(REPORT_LIFETIME))
                .onConflict(OUTBOX_PROVIDER.DISPATCHER, OUTBOX_PROVIDER.FALLBACK)
                .doUpdate()
                .set(OUTBOX_PROVIDER.SINCE, DSL.greatest(OUTBOX_PROVIDER.SINCE, DSL.excluded(OUTBOX_PROVIDER.SINCE)))
                .set(OUTBOX_PROVIDER.SEEN_AT, DSL.excluded(OUTBOX_PROVIDER.SEEN_AT))
                .execute();
    }

    @Override
    public List<ExhaustedQuota> exhaustedQuotas() {
        return db
                .select(OUTBOX_PROVIDER.DISPATCHER, OUTBOX_PROVIDER.NAME, OUTBOX_PROVIDER.SINCE, currentInstant())
                .from(OUTBOX_PROVIDER)
                .where(OUTBOX_PROVIDER.STATE.eq(RelayState.QUOTA_EXCEEDED.name()))
                .fetch()
                .stream()
                .filter(row -> row.value1().equals(StoreConventions.quotaReporter(row.value2())))
                .map(row -> new ExhaustedQuota(row.value2(), row.value3(), row.value4()))
                .toList();
    }

    /**
     * Deletes old reports, and old records whose emails are gone, whichever release or erasure removed those.
     *
     * @return how many records it deleted; at the limit there may be more
     */
    int forget(Instant before, int limit) {
        db.deleteFrom(OUTBOX_PROVIDER).where(OUTBOX_PROVIDER.SEEN_AT.lt(before)).execute();
        Condition hasEmail = DSL.exists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(DELIVERY.EMAIL_ID)));
        return db.deleteFrom(DELIVERY)
                .where(DELIVERY.ASSIGNED_AT.lt(before))
                .andNot(hasEmail)
                .limit(limit)
                .execute();
    }
}
