package dev.bookpost.application.outbox.origins;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.origins.Claimant;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.origins.OriginRule;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps one dispatcher to the emails that {@link OriginRule} gives it, and adds its origin to its heartbeats.
 *
 * <p>Usually all emails have this process's origin or none, and a claim needs no further statement. It looks for other origins with each
 * full heartbeat, and when two claims in a row have found nothing. While there are some, each claim first reads who is running. An idle
 * dispatcher does neither.
 */
@NullMarked
public final class OriginClaims implements OutboxTransactions, ClaimSource {

    /** An origin is registered again this often, in case a restore or a test's cleanup has deleted it. */
    private static final Duration REGISTER_EVERY = Duration.ofMinutes(10);

    private final OutboxTransactions store;
    private final ClaimSource source;
    private final Supplier<SenderSetup> setups;
    private final boolean isConsumer;
    private final InstantSource clock;
    private final HeartbeatGaps gaps;
    private final CountDownLatch firstHeartbeat = new CountDownLatch(1);

    private volatile @Nullable SenderSetup setup;
    private volatile @Nullable Claimant claimant;
    private volatile Set<Origin> others = Set.of();
    private volatile boolean hasAccepted;
    private boolean hasFoundNothing;
    private boolean isRegisteredAsProven;
    private @Nullable Instant registeredAt;

    /** @param setups may ask the database, so it is called outside any transaction, until it has answered */
    public OriginClaims(
            OutboxTransactions store,
            ClaimSource source,
            Supplier<SenderSetup> setups,
            boolean isConsumer,
            InstantSource clock) {
        this.store = store;
        this.source = source;
        this.setups = setups;
        this.isConsumer = isConsumer;
        this.clock = clock;
        gaps = new HeartbeatGaps(clock);
    }

    private Claimant claimant() {
        Claimant known = claimant;
        if (known == null) {
            SenderSetup found = setups.get();
            setup = found;
            known = new Claimant(found.origin(), isConsumer);
            claimant = known;
        }
        return known;
    }

    @Override
    public List<Mail> lockDue(OutboxRepository outbox, int limit) {
        if (isConsumer) {
            return source.lockDue(outbox, limit); // the publisher has chosen
        }
        List<Mail> due = lockClaimable(outbox, limit);
        if (due.isEmpty() && hasFoundNothing && lookForOthers(outbox.origins())) {
            due = lockClaimable(outbox, limit);
        }
        hasFoundNothing = due.isEmpty();
        return due;
    }

    private List<Mail> lockClaimable(OutboxRepository outbox, int limit) {
        return source.lockDue(outbox.ofOrigins(claimable(outbox.origins())), limit);
    }

    /** Looks for other origins, for a caller that writes no heartbeats. */
    public void lookForOthers() {
        call(outbox -> lookForOthers(outbox.origins()));
    }

    /** Returns whether it has found a new one. */
    private boolean lookForOthers(OriginRepository origins) {
        Set<Origin> before = others;
        others = origins.withEmailsBesides(claimant().origin());
        return !before.containsAll(others);
    }

    @Override
    public Optional<Mail> lockAbandoned(OutboxRepository outbox) {
        Set<Origin> abandoned = allowedAmong(outbox.origins().withAbandonedEmails(), outbox.origins());
        return abandoned.isEmpty() ? Optional.empty() : source.lockAbandoned(outbox.ofOrigins(abandoned));
    }

    private Set<Origin> claimable(OriginRepository origins) {
        Set<Origin> candidates = new HashSet<>(others);
        candidates.addAll(List.of(claimant().origin(), Origin.UNMARKED));
        return allowedAmong(candidates, origins);
    }

    /** Returns what chooses the origins whose emails this dispatcher may claim. Call this outside a transaction, and the result inside one. */
    public BiFunction<Set<Origin>, OriginRepository, Set<Origin>> rule() {
        claimant();
        return this::allowedAmong;
    }

    private Set<Origin> allowedAmong(Set<Origin> candidates, OriginRepository origins) {
        Origin own = claimant().origin();
        if (candidates.stream().allMatch(origin -> OriginRule.alwaysAllows(own, origin))) {
            return candidates;
        }
        OriginRule rule =
                new OriginRule(origins.running(gaps.toOverlook()), own.isLocal() ? origins.proven() : Set.of());
        return candidates.stream()
                .filter(origin -> rule.allows(claimant(), origin))
                .collect(Collectors.toSet());
    }

    /** Whether the only emails that are due soon are those of other origins, which this process leaves alone. Any thread may call it. */
    public boolean waitsOnlyForOthers() {
        return !others.isEmpty()
                && call(outbox -> claimable(outbox.origins()).stream()
                        .allMatch(origin -> outbox.origins().longestWait(origin).isEmpty()));
    }

    /** Waits until others can know that this dispatcher is running, or its first heartbeat has failed. */
    public void awaitFirstHeartbeat(Duration limit) {
        try {
            if (!firstHeartbeat.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                LoggerFactory.getLogger(OriginClaims.class).debug("Starting before the first heartbeat is written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public HeartbeatReply writeHeartbeat(
            UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
        try {
            Claimant own = claimant();
            Instant now = clock.instant();
            boolean isProven = hasAccepted && !own.origin().isLocal();
            boolean mustRegister = registeredAt == null
                    || now.isAfter(registeredAt.plus(REGISTER_EVERY))
                    || isProven != isRegisteredAsProven;
            HeartbeatReply reply = store.writeHeartbeat(dispatcher, report.by(own), outbox -> {
                otherWork.accept(outbox);
                if (mustRegister) {
                    register(outbox.origins(), isProven);
                }
                if (!isConsumer) {
                    lookForOthers(outbox.origins());
                }
            });
            if (mustRegister) {
                registeredAt = now;
                isRegisteredAsProven = isProven;
            }
            gaps.onHeartbeat(Duration.ZERO);
            return reply;
        } finally {
            firstHeartbeat.countDown();
        }
    }

    private void register(OriginRepository origins, boolean isProven) {
        if (registeredAt == null) {
            origins.deleteUnused(); // a test server on a random port leaves one with each start
        }
        origins.register(claimant().origin(), requireNonNull(setup).description(), isProven);
    }

    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, @Nullable Instant retryAt, Duration extraLifetime) {
        if (hasAccepted && !isRegisteredAsProven && !claimant().origin().isLocal()) {
            return Optional.empty();
        }
        Optional<HeartbeatReply> reply = store.renewHeartbeat(dispatcher, retryAt, extraLifetime);
        gaps.onHeartbeat(extraLifetime);
        return reply;
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        claimant();
        return store.call(work);
    }

    @Override
    public List<Mail> screen(OutboxRepository outbox, List<Mail> locked) {
        return store.screen(outbox, locked);
    }

    @Override
    public void beforeSave(OutboxRepository outbox, List<Mail> emails) {
        store.beforeSave(outbox, emails);
        hasAccepted = hasAccepted
                || emails.stream()
                        .map(email -> email.progress().state())
                        .anyMatch(state -> state == MailState.SENT || state == MailState.PUBLISHED);
    }

    @Override
    public void beforeSaveWithoutContents(OutboxRepository outbox, List<Mail> emails) {
        store.beforeSaveWithoutContents(outbox, emails);
    }
}
