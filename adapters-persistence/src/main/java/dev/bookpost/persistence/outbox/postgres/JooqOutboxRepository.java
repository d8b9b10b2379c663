package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static java.util.stream.Collectors.groupingBy;
import static org.jooq.impl.DSL.*;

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
import dev.bookpost.persistence.generated.tables.EmailOutbox;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.SelectLimitStep;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jooq.types.DayToSecond;

/** @param claimable null for every origin */
public record JooqOutboxRepository(
        DSLContext db, ClaimCursor cursor, Set<String> skippedDomains, Set<Origin> claimable)
        implements OutboxRepository {

    @Override
    public OutboxRepository skippingDomains(Set<String> domains) {
        return new JooqOutboxRepository(db, cursor, domains, claimable);
    }

    @Override
    public OutboxRepository ofOrigins(Set<Origin> origins) {
        return new JooqOutboxRepository(db, cursor, skippedDomains, origins);
    }

    @Override
    public OriginRepository origins() {
        return new JooqOrigins(db);
    }

    @Override
    public OutboxRepository within(ClaimLimits limits) {
        return new LimitedClaims(this, limits);
    }

    @Override
    public List<Mail> lockDue(int limit) {
        return within(StoreConventions.NO_LIMITS).lockDue(limit);
    }

    @Override
    public Optional<Mail> lockAbandoned() {
        return within(StoreConventions.NO_LIMITS).lockAbandoned();
    }

    @Override
    public Set<UUID> findPublished(Map<UUID, UUID> leases) {
        return new HashSet<>(
                bindLeases(ClaimQueries.FIND_PUBLISHED.on(db), leases).fetch(row -> row.get(EMAIL_OUTBOX.ID)));
    }

    @Override
    public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return within(StoreConventions.NO_LIMITS).lockPublished(leases, limit);
    }

    static SqlTemplate.Call bindLeases(SqlTemplate.Call call, Map<UUID, UUID> leases) {
        return call.bind(ClaimQueries.IDS, leases.keySet().toArray(UUID[]::new))
                .bind(ClaimQueries.LEASES, leases.values().toArray(UUID[]::new));
    }

    /** Takes one lookup for each email, however long its group is. */
    static Condition isFirstOfItsGroup() {
        EmailOutbox first = EMAIL_OUTBOX.as("first_email");
        return EMAIL_OUTBOX.GROUP_KEY.isNull().or(EMAIL_OUTBOX.SEQ.le(
                inGroupOrder(first, EMAIL_OUTBOX.GROUP_KEY, first.SEQ).limit(DSL.inline(1))));
    }

    /**
     * Selects a column of the emails that hold the group. With a range instead of an equality, only the group index has
     * this order, whatever the statistics say.
     */
    static <T> SelectLimitStep<Record1<T>> inGroupOrder(EmailOutbox email, Field<String> group, Field<T> column) {
        return DSL.select(column)
                .from(email)
                .where(email.GROUP_KEY.between(group, group))
                .and(not(email.DEAD))
                .orderBy(email.GROUP_KEY, email.SEQ);
    }

    @Override
    public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
        return ProgressWriter.lockLeased(db, ids);
    }

    @Override
    public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        Map<UUID, UUID> stored = db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE)
                .from(EMAIL_OUTBOX)
                .where(isOneOf(leases.keySet()))
                .fetchMap(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.LEASE);
        return leases.keySet().stream().filter(id -> !leases.get(id).equals(stored.get(id))).collect(Collectors.toSet());
    }

    @Override
    public void keepPublished(Collection<Mail> mails, Duration delay) {
        db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant().add(DayToSecond.valueOf(delay)))
                .where(isOneOf(mails.stream().map(Mail::id).toList()))
                .execute();
    }

    /** Runs one statement for all mails with the same progress: usually one for the whole batch. */
    @Override
    public void save(Collection<Mail> mails) {
        save(db, mails, null);
    }

    @Override
    public WaitRepository waits() {
        return new JooqWaits(db);
    }

    /** @param wait null keeps their marks */
    static void save(DSLContext db, Collection<Mail> mails, WaitRepository.Wait wait) {
        mails.stream().collect(groupingBy(Mail::progress)).forEach((progress, alike) -> {
            ProgressWriter.write(db, progress, alike, wait);
            alike.forEach(new JooqSuppressions(db)::updateAfter);
        });
    }

    @Override
    public boolean isOnlyRefused(String recipient) {
        return new JooqSuppressions(db).isOnlyRefused(recipient);
    }

    @Override
    public ProvisionalRepository provisional() {
        return new JooqProvisional(db);
    }

    @Override
    public RecipientTally tally() {
        return JooqOutboxStore.tally(db);
    }

    @Override
    public ResendRepository resends() {
        return new JooqResendRepository(db);
    }

    @Override
    public DeliveryRepository deliveries() {
        return new JooqDeliveries(db);
    }

    @Override
    public boolean deleteWithoutHistory(UUID id) {
        return db.deleteFrom(EMAIL_OUTBOX).where(EMAIL_OUTBOX.ID.eq(id)).execute() == 1;
    }

    @Override
    public HeartbeatReply report(UUID dispatcher, DispatcherReport report) {
        return DispatcherReports.write(db, dispatcher, report);
    }

    @Override
    public Optional<Duration> timeUntilNextDue() {
        return IdleCheck.timeUntilNextDue(db);
    }

    /** Not by jOOQ's method of this name: it is an hour ahead while the clocks of the session are set back. */
    static Field<Instant> currentInstant() {
        return currentOffsetDateTime().coerce(SQLDataType.INSTANT);
    }

    static Condition isOneOf(Collection<UUID> ids) {
        return EMAIL_OUTBOX.ID.eq(any(ids.toArray(UUID[]::new)));
    }

    @Override
    public EventRepository events() {
        return new JooqEvents(db);
    }
}
