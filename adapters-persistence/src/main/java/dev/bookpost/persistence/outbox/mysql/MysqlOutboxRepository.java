package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import dev.bookpost.domain.outbox.store.RecipientTally;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Record2;
import org.jooq.SelectConditionStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** What dispatchers do with the outbox, inside one open transaction. */
@NullMarked
record MysqlOutboxRepository(DSLContext db, Claims claims) implements OutboxRepository {

    MysqlOutboxRepository(DSLContext db) {
        this(db, new Claims(db, StoreConventions.NO_LIMITS, Set.of(), null));
    }

    @Override
    public OutboxRepository within(ClaimLimits limits) {
        return new MysqlOutboxRepository(db, new Claims(db, limits, claims.skippedDomains(), claims.claimable()));
    }

    @Override
    public OutboxRepository skippingDomains(Set<String> domains) {
        return new MysqlOutboxRepository(db, new Claims(db, claims.limits(), domains, claims.claimable()));
    }

    @Override
    public OutboxRepository ofOrigins(Set<Origin> origins) {
        return new MysqlOutboxRepository(db, new Claims(db, claims.limits(), claims.skippedDomains(), origins));
    }

    @Override
    public OriginRepository origins() {
        return new MysqlOrigins(db);
    }

    @Override
    public List<Mail> lockDue(int limit) {
        return claims.lockDue(limit);
    }

    @Override
    public Optional<Mail> lockAbandoned() {
        return claims.lockAbandoned();
    }

    @Override
    public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return claims.lockPublished(leases, limit);
    }

    @Override
    public Set<UUID> findPublished(Map<UUID, UUID> leases) {
        return db.select(EMAIL.ID)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(leases.keySet()), Claims.isPublished(leases), Claims.HAS_KNOWN_VERSION)
                .fetchSet(EMAIL.ID);
    }

    @Override
    public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
        return leased(ids).forUpdate().skipLocked().fetchMap(EMAIL.ID, EMAIL.LEASE);
    }

    @Override
    public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        Map<UUID, UUID> revoked = new HashMap<>(leases);
        leased(leases.keySet()).forEach(row -> revoked.remove(row.value1(), row.value2()));
        return revoked.keySet();
    }

    private SelectConditionStep<Record2<UUID, UUID>> leased(Collection<UUID> ids) {
        return db.select(EMAIL.ID, EMAIL.LEASE)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids), EMAIL.LEASE.isNotNull());
    }

    @Override
    public void save(Collection<Mail> mails) {
        new EmailWrites(db).save(mails, null);
    }

    @Override
    public WaitRepository waits() {
        return new MysqlWaits(db);
    }

    @Override
    public void keepPublished(Collection<Mail> mails, Duration delay) {
        Sql.batches(mails.stream().map(Mail::id).toList())
                .forEach(ids -> db.update(Sql.byKey(db, EMAIL))
                        .set(EMAIL.NEXT_ATTEMPT_AT, Sql.after(delay))
                        .where(EMAIL.ID.in(ids))
                        .execute());
    }

    /** The deduplication key stays, because the email may have been sent. */
    @Override
    public boolean deleteWithoutHistory(UUID id) {
        new EmailWrites(db).delete(List.of(id));
        return true;
    }

    @Override
    public Optional<Duration> timeUntilNextDue() {
        return Stream.of(Lane.URGENT, Lane.BULK, Lane.SENDING)
                .flatMap(lane -> db
                        .select(Sql.NOW, EMAIL.NEXT_ATTEMPT_AT)
                        .from(Lane.index(db))
                        .where(lane.hasEmail(), EMAIL.NEXT_ATTEMPT_AT.gt(Sql.NOW))
                        .orderBy(EMAIL.NEXT_ATTEMPT_AT)
                        .limit(DSL.inline(1))
                        .fetchOptional(times -> Duration.between(times.value1(), times.value2()))
                        .stream())
                .min(Duration::compareTo);
    }

    @Override
    public boolean isOnlyRefused(String recipient) {
        return new MysqlSuppressions(db).isOnlyRefused(recipient);
    }

    @Override
    public ProvisionalRepository provisional() {
        return new MysqlProvisional(db);
    }

    @Override
    public RecipientTally tally() {
        return MysqlOutboxStore.tally(db);
    }

    @Override
    public ResendRepository resends() {
        return new MysqlResendRepository(db);
    }

    @Override
    public DeliveryRepository deliveries() {
        return new MysqlDeliveries(db);
    }

    @Override
    public HeartbeatReply report(UUID dispatcher, DispatcherReport report) {
        return MysqlHeartbeats.write(db, dispatcher, report);
    }

    @Override
    public EventRepository events() {
        return new MysqlEvents(db);
    }
}
