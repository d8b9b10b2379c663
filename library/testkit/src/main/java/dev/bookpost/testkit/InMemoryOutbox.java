package dev.bookpost.testkit;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import dev.bookpost.domain.outbox.store.RecipientTally;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An outbox for tests, whose clock moves only when it is told to. One transaction at a time. */
public final class InMemoryOutbox implements OutboxTransactions, OutboxRepository {

    private static final Set<MailState> LIVE = EnumSet.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED);

    private record Row(long seq, String group, boolean bulk, Instant nextAttemptAt, Mail mail) {

        boolean isLive() {
            return LIVE.contains(mail.progress().state());
        }
    }

    private Map<UUID, Row> rows = new HashMap<>();
    private Instant now = Instant.parse("2026-12-17T10:00:00Z");
    private boolean away;
    private RelayState relay;
    private Instant retryAt;
    private final WaitRepository waits = new InMemoryWaits(this, new LinkedHashMap<>());
    private final DeliveryRepository deliveries = new InMemoryDeliveries(this);

    public InMemoryOutbox() {}

    InMemoryOutbox(Instant now) {
        this.now = now;
    }

    synchronized Instant now() {
        return now;
    }

    synchronized Instant nextAttemptAt(UUID id) {
        return rows.get(id).nextAttemptAt();
    }

    synchronized WaitRepository.Position positionOf(UUID id) {
        return new WaitRepository.Position(rows.get(id).bulk(), rows.get(id).seq());
    }

    synchronized Stream<Mail> unfinished() {
        return rows.values().stream()
                .filter(row -> row.isLive() || row.mail().progress().state() == MailState.DEAD)
                .map(this::read);
    }

    public synchronized UUID add(NewMail mail) {
        return add(mail, mail.contents().toString());
    }

    synchronized UUID add(NewMail mail, String payload) {
        UUID id = UUID.randomUUID();
        Instant dueAt = mail.dueAt() == null ? now : mail.dueAt();
        MailProgress progress = new MailProgress(MailState.PENDING, null, null, Duration.ZERO, 0, null, false);
        rows.put(
                id,
                new Row(
                        rows.size(),
                        mail.group(),
                        mail.bulk(),
                        dueAt,
                        new Mail(
                                id,
                                mail.kind(),
                                mail.reference(),
                                mail.recipient().value(),
                                mail.locale(),
                                payload,
                                dueAt,
                                mail.expiresAt(),
                                false,
                                now,
                                progress,
                                List.of())));
        return id;
    }

    public synchronized void advance(Duration time) {
        now = now.plus(time);
    }

    /** Whether every transaction fails. */
    public synchronized void setAway(boolean away) {
        this.away = away;
    }

    /** As an operator does. */
    public synchronized void askToRetry() {
        retryAt = now;
    }

    public synchronized RelayState relay() {
        return relay;
    }

    /** As it is now, finished or not. */
    public synchronized Mail get(UUID id) {
        return rows.get(id).mail();
    }

    @Override
    public synchronized <R> R call(Function<OutboxRepository, R> work) {
        if (away) {
            throw new IllegalStateException("The database is away");
        }
        Map<UUID, Row> before = new HashMap<>(rows);
        try {
            return work.apply(this);
        } catch (RuntimeException e) {
            rows = before;
            throw e;
        }
    }

    @Override
    public List<Mail> lockDue(int limit) {
        return due().filter(row -> !row.mail().isLeased() && isFirstOfItsGroup(row))
                .sorted(Comparator.comparing(Row::bulk))
                .limit(limit)
                .map(this::read)
                .toList();
    }

    @Override
    public Optional<Mail> lockAbandoned() {
        return due().filter(row -> row.mail().isLeased()).findFirst().map(this::read);
    }

    @Override
    public Set<UUID> findPublished(Map<UUID, UUID> leases) {
        return published(leases).map(row -> row.mail().id()).collect(Collectors.toSet());
    }

    @Override
    public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return published(leases).limit(limit).map(this::read).toList();
    }

    private Stream<Row> published(Map<UUID, UUID> leases) {
        return leases.keySet().stream()
                .map(rows::get)
                .filter(Objects::nonNull)
                .filter(row -> row.mail().progress().state() == MailState.PUBLISHED
                        || row.mail().isLeased()
                                && leases.containsValue(row.mail().progress().lease()));
    }

    private Stream<Row> due() {
        return rows.values().stream()
                .filter(row -> row.isLive() && !row.nextAttemptAt().isAfter(now))
                .sorted(Comparator.comparing(Row::nextAttemptAt).thenComparing(Row::seq));
    }

    private boolean isFirstOfItsGroup(Row row) {
        return row.group() == null
                || rows.values().stream()
                        .noneMatch(other ->
                                other.isLive() && row.group().equals(other.group()) && other.seq() < row.seq());
    }

    private Mail read(Row row) {
        Mail mail = row.mail();
        return new Mail(
                mail.id(),
                mail.kind(),
                mail.reference(),
                mail.recipient(),
                mail.locale(),
                mail.contents(),
                mail.dueAt(),
                mail.expiresAt(),
                isSuppressed(mail.recipient()),
                now,
                mail.progress(),
                mail.log());
    }

    synchronized boolean isSuppressed(String recipient) {
        return rows.values().stream()
                .map(Row::mail)
                .anyMatch(mail ->
                        mail.recipient().equals(recipient) && mail.progress().reason() == Reason.NO_SUCH_ADDRESS);
    }

    @Override
    public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
        return ids.stream()
                .distinct()
                .map(rows::get)
                .filter(row -> row != null && row.mail().isLeased())
                .collect(Collectors.toMap(
                        row -> row.mail().id(), row -> row.mail().progress().lease()));
    }

    @Override
    public void save(Collection<Mail> mails) {
        for (Mail mail : mails) {
            rows.computeIfPresent(
                    mail.id(),
                    (id, row) -> new Row(
                            row.seq(),
                            row.group(),
                            row.bulk(),
                            now.plus(mail.progress().delay()),
                            mail));
        }
    }

    @Override
    public HeartbeatReply report(UUID dispatcher, DispatcherReport report) {
        relay = report.state();
        return HeartbeatReply.of(retryAt);
    }

    /** It always asks for a full report, which costs nothing here. */
    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant lastRetryAt, Duration extraLifetime) {
        return Optional.empty();
    }

    /** No email becomes due by waiting, because the clock stands still. */
    @Override
    public Optional<Duration> timeUntilNextDue() {
        return Optional.empty();
    }

    @Override
    public OutboxRepository skippingDomains(Set<String> domains) {
        return this;
    }

    /** Only one process uses it. */
    @Override
    public OutboxRepository ofOrigins(Set<Origin> origins) {
        return this;
    }

    @Override
    public OriginRepository origins() {
        throw new UnsupportedOperationException("An outbox in memory has no origins");
    }

    /** All contents are already in memory. */
    @Override
    public OutboxRepository within(ClaimLimits limits) {
        return this;
    }

    @Override
    public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        Map<UUID, UUID> stored = lockLeased(leases.keySet());
        return leases.keySet().stream()
                .filter(id -> !leases.get(id).equals(stored.get(id)))
                .collect(Collectors.toSet());
    }

    @Override
    public void keepPublished(Collection<Mail> mails, Duration delay) {
        mails.forEach(mail -> rows.computeIfPresent(
                mail.id(), (id, row) -> new Row(row.seq(), row.group(), row.bulk(), now.plus(delay), row.mail())));
    }

    /** Saving never fails here, so nothing has to be deleted instead. */
    @Override
    public boolean deleteWithoutHistory(UUID id) {
        return false;
    }

    /** A suppression is never lifted here. */
    @Override
    public boolean isOnlyRefused(String recipient) {
        return false;
    }

    @Override
    public WaitRepository waits() {
        return waits;
    }

    @Override
    public DeliveryRepository deliveries() {
        return deliveries;
    }

    @Override
    public ProvisionalRepository provisional() {
        throw new UnsupportedOperationException("An outbox in memory has no provisional emails");
    }

    @Override
    public RecipientTally tally() {
        throw new UnsupportedOperationException("An outbox in memory has no limit per recipient");
    }

    @Override
    public ResendRepository resends() {
        throw new UnsupportedOperationException("An outbox in memory keeps no contents");
    }

    @Override
    public EventRepository events() {
        throw new UnsupportedOperationException("An outbox in memory has no listeners");
    }
}
