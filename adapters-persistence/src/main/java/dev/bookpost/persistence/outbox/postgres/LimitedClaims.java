package dev.bookpost.persistence.outbox.postgres;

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
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jooq.JSONB;
import org.jspecify.annotations.NullMarked;

/** The claims of a {@link JooqOutboxRepository}, within limits. Everything else is passed on to it. */
@NullMarked
record LimitedClaims(JooqOutboxRepository repository, ClaimLimits limits) implements OutboxRepository {

    @Override
    public List<Mail> lockDue(int limit) {
        repository.cursor().unpark(repository.db());
        String[] origins = claimable(origins()::withEmails);
        List<Mail> mails = lockNext(ClaimQueries.LOCK_URGENT, origins, limit);
        if (mails.size() < limit) {
            mails.addAll(lockNext(ClaimQueries.LOCK_BULK, origins, limit - mails.size()));
        }
        return mails;
    }

    private String[] claimable(Supplier<Set<Origin>> all) {
        return Objects.requireNonNullElseGet(repository.claimable(), all).stream()
                .map(Origin::id)
                .toArray(String[]::new);
    }

    private List<Mail> lockNext(SqlTemplate query, String[] origins, int limit) {
        return load(repository
                .cursor()
                .next(
                        query,
                        limit,
                        after -> lock(query, limit)
                                .bind(
                                        ClaimQueries.SKIPPED_DOMAINS,
                                        repository.skippedDomains().toArray(String[]::new))
                                .bind(ClaimQueries.ORIGINS, origins)
                                .bind(ClaimQueries.AFTER_TIME, after.time())
                                .bind(ClaimQueries.AFTER_SEQ, after.seq())
                                .fetch(LimitedClaims::read)));
    }

    @Override
    public Optional<Mail> lockAbandoned() {
        return load(lock(ClaimQueries.LOCK_ABANDONED, 1)
                        .bind(ClaimQueries.ORIGINS, claimable(origins()::withAbandonedEmails))
                        .fetch(LimitedClaims::read))
                .stream()
                .findFirst();
    }

    @Override
    public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return load(JooqOutboxRepository.bindLeases(lock(ClaimQueries.LOCK_PUBLISHED, limit), leases)
                .fetch(LimitedClaims::read));
    }

    private SqlTemplate.Call lock(SqlTemplate query, int limit) {
        return query.on(repository.db())
                .bind(ClaimQueries.LIMIT, limit)
                .bind(ClaimQueries.SKIPPED_IDS, limits.skippedIds().toArray(UUID[]::new))
                .bind(ClaimQueries.MAX_BYTES, limits.maxBytes());
    }

    private static ClaimCursor.Found read(ResultRow row) {
        JSONB payload = row.getOrNull(ClaimQueries.SMALL_PAYLOAD);
        Mail mail = MailRows.toMail(
                row::getOrNull,
                payload == null ? "" : payload.data(),
                row.get(ClaimQueries.READ_AT),
                row.get(ClaimQueries.SUPPRESSED));
        return new ClaimCursor.Found(mail, row.get(ClaimQueries.BYTES), ClaimCursor.Position.of(row));
    }

    private List<Mail> load(List<ClaimCursor.Found> found) {
        return LargePayloads.load(repository.db(), found, limits);
    }

    @Override
    public OutboxRepository within(ClaimLimits newLimits) {
        return repository.within(newLimits);
    }

    @Override
    public OutboxRepository skippingDomains(Set<String> domains) {
        return repository.skippingDomains(domains).within(limits);
    }

    @Override
    public OutboxRepository ofOrigins(Set<Origin> origins) {
        return repository.ofOrigins(origins).within(limits);
    }

    @Override
    public OriginRepository origins() {
        return repository.origins();
    }

    @Override
    public Set<UUID> findPublished(Map<UUID, UUID> leases) {
        return repository.findPublished(leases);
    }

    @Override
    public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
        return repository.lockLeased(ids);
    }

    @Override
    public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        return repository.findRevoked(leases);
    }

    @Override
    public void save(Collection<Mail> mails) {
        repository.save(mails);
    }

    @Override
    public void keepPublished(Collection<Mail> mails, Duration delay) {
        repository.keepPublished(mails, delay);
    }

    @Override
    public boolean isOnlyRefused(String recipient) {
        return repository.isOnlyRefused(recipient);
    }

    @Override
    public ProvisionalRepository provisional() {
        return repository.provisional();
    }

    @Override
    public RecipientTally tally() {
        return repository.tally();
    }

    @Override
    public DeliveryRepository deliveries() {
        return repository.deliveries();
    }

    @Override
    public boolean deleteWithoutHistory(UUID id) {
        return repository.deleteWithoutHistory(id);
    }

    @Override
    public HeartbeatReply report(UUID dispatcher, DispatcherReport report) {
        return repository.report(dispatcher, report);
    }

    @Override
    public WaitRepository waits() {
        return repository.waits();
    }

    @Override
    public ResendRepository resends() {
        return repository.resends();
    }

    @Override
    public Optional<Duration> timeUntilNextDue() {
        return repository.timeUntilNextDue();
    }

    @Override
    public EventRepository events() {
        return repository.events();
    }
}
