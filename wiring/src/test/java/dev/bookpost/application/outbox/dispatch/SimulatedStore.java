package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.alerts.MemoryAlerts;
import dev.bookpost.application.outbox.writefailures.IsolatedWrites;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.Heartbeat;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository.ExhaustedQuota;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An outbox for one thread, with indexes that keep a simulation of thousands of emails fast. */
final class SimulatedStore extends UnsimulatedPorts {

    private record Row(SimulatedEmail email, Instant nextAttemptAt) {}

    private static final Comparator<Row> ORDER =
            Comparator.comparing(Row::nextAttemptAt).thenComparingInt(row -> row.email().number);

    private final Supplier<Instant> clock;
    private final Map<UUID, Row> rows = new HashMap<>();
    private final Map<UUID, SimulatedEmail> expiring = new LinkedHashMap<>();
    private final NavigableSet<Row> urgent = new TreeSet<>(ORDER);
    private final NavigableSet<Row> bulk = new TreeSet<>(ORDER);
    private final NavigableSet<Row> leased = new TreeSet<>(ORDER);
    private final Map<UUID, Assignment> assignments = new HashMap<>();
    private final Map<Integer, Deque<SimulatedEmail>> groups = new HashMap<>();
    private final Map<UUID, Relay> relays = new HashMap<>();
    private final Map<UUID, Instant> seenAt = new LinkedHashMap<>();
    private final AlertRepository alerts = new MemoryAlerts(this::now);
    private final SimulatedWaits waits = new SimulatedWaits(this);
    private final SimulatedOrigins origins = new SimulatedOrigins(this);
    private Predicate<Origin> isClaimable = origin -> true;
    final SimulatedProblems problems = new SimulatedProblems(this, waits);

    Instant lastSent = Instant.EPOCH;
    private Instant lastDeath;
    private Set<String> skippedDomains = Set.of();
    private final Map<String, Instant> quotas = new HashMap<>();

    /** Each change of the state that operators see. */
    final List<RelayState> states = new ArrayList<>();

    /** What each dispatcher last said about its providers. */
    final Map<UUID, List<ProviderStatus>> providerReports = new HashMap<>();

    /** How many rows were updated. */
    long writes;

    /** Runs at each step of a round at which a worker's thread could act: a transaction, a query or a hold. */
    Runnable atEachStep = () -> {};

    Instant pausedSince;
    boolean isDown;
    boolean refusesWrites;
    boolean hasHangingHeartbeats;
    boolean isLockedByAnother;
    Instant retryAskedAt;

    SimulatedStore(Supplier<Instant> clock) {
        this.clock = clock;
    }

    void add(SimulatedEmail email) {
        MailProgress fresh = new MailProgress(MailState.PENDING, null, null, Duration.ZERO, 0, null, false);
        Instant now = clock.get();
        email.stored = new Mail(
                email.id,
                "test",
                email.id,
                email.recipient(),
                Locale.ENGLISH,
                email.contents(),
                now,
                email.lifetime == null ? null : now.plus(email.lifetime),
                false,
                now,
                fresh,
                List.of());
        if (email.lifetime != null) {
            expiring.put(email.id, email);
        }
        if (email.group != null) {
            groups.computeIfAbsent(email.group, group -> new ArrayDeque<>()).add(email);
        }
        if (email.group == null || groups.get(email.group).size() == 1) {
            index(email);
        }
    }

    @Override
    public boolean isIdle() {
        return call(outbox -> nextDue().filter(due -> !due.isAfter(clock.get())).isEmpty());
    }

    @Override
    public Optional<Duration> timeUntilNextDue() {
        return Stream.of(urgent, bulk, leased)
                .flatMap(Set::stream)
                .map(row -> Duration.between(now(), row.nextAttemptAt()))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder());
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns when the next email is due, or its lease ends. */
    Optional<Instant> nextDue() {
        return Stream.of(urgent, bulk, leased)
                .filter(index -> !index.isEmpty())
                .map(index -> index.first().nextAttemptAt())
                .min(Comparator.naturalOrder());
    }

    private void index(SimulatedEmail email) {
        MailProgress progress = email.stored.progress();
        if (progress.state() == MailState.DEAD || IsolatedWrites.isFinished(email.stored)) {
            waits.forget(email.id);
            expiring.remove(email.id);
            email.endedAt = Simulation.timeOf(clock.get());
            problems.onEnd(email);
            lastSent = progress.state() == MailState.SENT ? now() : lastSent;
            lastDeath = progress.state() == MailState.DEAD ? now() : lastDeath;
            if (email.group != null) {
                groups.get(email.group).remove(email);
                Optional.ofNullable(groups.get(email.group).peek())
                        .filter(first -> !rows.containsKey(first.id))
                        .ifPresent(this::index);
            }
            return;
        }
        Row row = new Row(email, clock.get().plus(progress.delay()));
        rows.put(email.id, row);
        indexOf(email).add(row);
        origins.count(email, 1);
    }

    private NavigableSet<Row> indexOf(SimulatedEmail email) {
        if (email.stored.isLeased()) {
            return leased;
        }
        return email.isBulk ? bulk : urgent;
    }

    private Mail read(Row row) {
        Mail mail = row.email().stored;
        return new Mail(
                mail.id(),
                mail.kind(),
                mail.reference(),
                mail.recipient(),
                mail.locale(),
                mail.contents(),
                mail.dueAt(),
                mail.expiresAt(),
                row.email().isSuppressed,
                clock.get(),
                mail.progress(),
                mail.log());
    }

    private Stream<Mail> due(NavigableSet<Row> index, int limit) {
        Instant now = clock.get();
        return index.stream()
                .takeWhile(row -> !row.nextAttemptAt().isAfter(now))
                .filter(row -> isClaimable.test(row.email().origin))
                .map(this::read)
                .filter(mail -> mail.isLeased() || !skippedDomains.contains(mail.recipientDomain()))
                .limit(limit);
    }

    private Stream<Mail> unfinished(Collection<UUID> ids) {
        return ids.stream().filter(rows::containsKey).map(id -> read(rows.get(id)));
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        if (isDown) {
            throw new IllegalStateException("The database is unavailable");
        }
        atEachStep.run();
        skippedDomains = Set.of();
        try {
            return work.apply(this);
        } finally {
            isClaimable = origin -> true;
        }
    }

    @Override
    public OutboxRepository ofOrigins(Set<Origin> claimable) {
        isClaimable = claimable::contains;
        return this;
    }

    @Override
    public OriginRepository origins() {
        return origins;
    }

    @Override
    public QueueByOrigin queueByOrigin() {
        return call(outbox -> new QueueByOrigin(origins));
    }

    Stream<SimulatedEmail> abandoned() {
        return leased.stream()
                .takeWhile(row -> !row.nextAttemptAt().isAfter(now()))
                .map(Row::email);
    }

    Optional<Instant> nextAttemptOf(Origin origin) {
        return Stream.of(urgent, bulk, leased)
                .filter(any -> origins.countQueued(origin, 1) > 0)
                .flatMap(index -> index.stream()
                        .filter(row -> row.email().origin.equals(origin))
                        .limit(1))
                .map(Row::nextAttemptAt)
                .min(Comparator.naturalOrder());
    }

    @Override
    public OutboxRepository skippingDomains(Set<String> domains) {
        skippedDomains = domains;
        return this;
    }

    @Override
    public List<Mail> lockDue(int limit) {
        atEachStep.run();
        if (isLockedByAnother || pausedSince != null) {
            return List.of();
        }
        List<Mail> first = due(urgent, limit).toList();
        return Stream.concat(first.stream(), due(bulk, limit - first.size())).toList();
    }

    @Override
    public Optional<Mail> lockAbandoned() {
        return due(leased, 1).findFirst();
    }

    @Override
    public Set<UUID> findPublished(Map<UUID, UUID> leases) {
        return lockPublished(leases, leases.size()).stream().map(Mail::id).collect(Collectors.toSet());
    }

    @Override
    public List<Mail> lockPublished(Map<UUID, UUID> leases, int limit) {
        return unfinished(leases.keySet())
                .filter(mail -> mail.progress().state() == MailState.PUBLISHED
                        || leases.get(mail.id()).equals(mail.progress().lease()))
                .limit(limit)
                .toList();
    }

    @Override
    public Map<UUID, UUID> lockLeased(Collection<UUID> ids) {
        Map<UUID, UUID> leases = new HashMap<>();
        unfinished(ids)
                .filter(Mail::isLeased)
                .forEach(mail -> leases.put(mail.id(), mail.progress().lease()));
        return leases;
    }

    @Override
    public Set<UUID> findRevoked(Map<UUID, UUID> leases) {
        Map<UUID, UUID> stored = lockLeased(leases.keySet());
        return leases.keySet().stream()
                .filter(id -> !leases.get(id).equals(stored.get(id)))
                .collect(Collectors.toSet());
    }

    @Override
    public void save(Collection<Mail> mails) {
        if (refusesWrites && !mails.isEmpty()) {
            throw new IllegalStateException("The disk is full");
        }
        for (Mail mail : mails) {
            writes++;
            Row row = rows.remove(mail.id());
            SimulatedEmail email =
                    row == null ? expiring.get(mail.id()) : row.email(); // behind its group, it has no row
            if (row != null) {
                indexOf(email).remove(row);
                origins.count(email, -1);
            }
            email.stored = mail;
            index(email);
        }
    }

    @Override
    public HeartbeatReply report(UUID dispatcher, DispatcherReport report) {
        RelayState state = report.state();
        if (states.isEmpty() || states.getLast() != state) {
            states.add(state);
        }
        Relay last = relays.get(dispatcher);
        relays.put(
                dispatcher,
                new Relay(state, last != null && last.state() == state ? last.since() : now(), report.lastError()));
        seenAt.put(dispatcher, now());
        origins.onReport(dispatcher, report);
        return HeartbeatReply.of(retryAskedAt);
    }

    /** Unless heartbeats hang, it asks for a full report, which is safe. */
    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
        call(outbox -> seenAt.replace(dispatcher, now().plus(extraLifetime)));
        origins.onRenewal(dispatcher, now().plus(extraLifetime));
        return hasHangingHeartbeats ? Optional.of(HeartbeatReply.of(retryAt).markedAsHung()) : Optional.empty();
    }

    List<Heartbeat> heartbeats() {
        return running()
                .map(id -> new Heartbeat(relays.get(id).state(), seenAt.get(id).isAfter(now())))
                .toList();
    }

    private Stream<UUID> running() {
        seenAt.values().removeIf(now().minusSeconds(30)::isAfter);
        return seenAt.keySet().stream();
    }

    @Override
    public Stats stats() {
        Relay worst = running()
                .map(relays::get)
                .max(Comparator.comparingInt(relay -> relay.state().severity()))
                .orElse(new Relay(RelayState.UNKNOWN, null, null));
        List<Mail> due = Stream.concat(due(urgent, 100), due(bulk, 100)).toList();
        return new Stats(
                rows.size(),
                due.size(),
                leased.size(),
                0,
                lastDeath == null ? 0 : 1,
                oldestSeconds(due.stream()),
                pausedSince != null,
                worst,
                pausedSince);
    }

    private int oldestSeconds(Stream<Mail> emails) {
        return emails.mapToInt(
                        mail -> (int) Duration.between(mail.dueAt(), now()).toSeconds())
                .max()
                .orElse(0);
    }

    @Override
    public OutboxActivity activitySince(Instant since) {
        int oldest = oldestSeconds(rows.values().stream().limit(100).map(row -> row.email().stored));
        return call(outbox -> new OutboxActivity(stats(), rows.size(), oldest, lastSent.isBefore(since) ? 0 : 1));
    }

    @Override
    public <R> R readProblems(Function<ProblemRepository, R> work) {
        return call(outbox -> work.apply(problems));
    }

    @Override
    public DelayedEmails delayed() {
        return call(outbox -> waits().delayed());
    }

    @Override
    public AlertRepository alerts() {
        return alerts;
    }

    @Override
    public SimulatedWaits waits() {
        atEachStep.run();
        return waits;
    }

    /** Returns when an unfinished email is next due, or its lease ends. */
    Instant nextAttemptOf(UUID id) {
        return rows.get(id).nextAttemptAt();
    }

    SimulatedEmail emailOf(UUID id) {
        return rows.get(id).email();
    }

    Mail stored(UUID id) {
        return emailOf(id).stored;
    }

    /** Returns the queued emails whose time has run out. */
    Stream<Mail> expired() {
        return expiring.values().stream()
                .map(email -> email.stored)
                .filter(mail -> !mail.isLeased() && mail.expiresAt().isBefore(now()));
    }

    Stream<Mail> queued() {
        return rows.keySet().stream().map(this::stored);
    }

    @Override
    public DeliveryRepository deliveries() {
        return this;
    }

    @Override
    public Map<UUID, Assignment> findAssignments(Collection<UUID> ids) {
        return ids.stream().filter(assignments::containsKey).collect(Collectors.toMap(id -> id, assignments::get));
    }

    @Override
    public void assign(Map<UUID, Assignment> changed) {
        assignments.putAll(changed);
    }

    @Override
    public List<Mail> lockUnfinished(Collection<UUID> ids) {
        return unfinished(List.copyOf(ids)).toList();
    }

    Instant now() {
        return clock.get();
    }

    @Override
    public void reportExhaustedQuota(String provider, Instant at) {
        quotas.put(provider, at);
    }

    @Override
    public List<ExhaustedQuota> exhaustedQuotas() {
        return quotas.entrySet().stream()
                .map(quota -> new ExhaustedQuota(quota.getKey(), quota.getValue(), now()))
                .toList();
    }

    @Override
    public void report(UUID dispatcher, List<ProviderStatus> providers) {
        providerReports.put(dispatcher, providers);
    }
}
