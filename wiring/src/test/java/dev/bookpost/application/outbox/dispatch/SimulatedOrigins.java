package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.origins.RunningSender;
import dev.bookpost.domain.outbox.restore.CleanStop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The origins in a {@link SimulatedStore}. */
final class SimulatedOrigins implements OriginRepository {

    private record Beat(RunningSender sender, Instant seenAt) {}

    private final SimulatedStore store;
    private final Map<Origin, Integer> waiting = new HashMap<>();
    private final Map<UUID, Beat> beats = new HashMap<>();
    private final Map<Origin, String> descriptions = new HashMap<>();
    private final Set<Origin> proven = new HashSet<>();

    SimulatedOrigins(SimulatedStore store) {
        this.store = store;
    }

    /** Counts an email that enters the queue, or with -1 one that leaves it. */
    void count(SimulatedEmail email, int change) {
        waiting.merge(email.origin, change, (before, added) -> before + added == 0 ? null : before + added);
    }

    void onReport(UUID dispatcher, DispatcherReport report) {
        beats.put(dispatcher, new Beat(new RunningSender(report.claimant(), report.state()), store.now()));
        beats.values().removeIf(beat -> beat.sender().state() == CleanStop.STATE);
    }

    void onRenewal(UUID dispatcher, Instant seenAt) {
        beats.computeIfPresent(dispatcher, (id, beat) -> new Beat(beat.sender(), seenAt));
    }

    @Override
    public Set<Origin> withEmailsBesides(Origin origin) {
        Set<Origin> others = new HashSet<>(waiting.keySet());
        others.removeAll(List.of(origin, Origin.UNMARKED));
        return others;
    }

    @Override
    public Set<Origin> withAbandonedEmails() {
        return store.abandoned().map(email -> email.origin).collect(Collectors.toSet());
    }

    @Override
    public List<RunningSender> running(Duration ago) {
        Instant since = store.now().minus(ago).minusSeconds(30);
        return beats.values().stream()
                .filter(beat -> beat.seenAt().isAfter(since))
                .map(Beat::sender)
                .toList();
    }

    @Override
    public Set<Origin> proven() {
        return proven;
    }

    @Override
    public Map<Origin, String> descriptions() {
        return descriptions;
    }

    @Override
    public void register(Origin origin, String description, boolean isProven) {
        descriptions.put(origin, description);
        if (isProven) {
            proven.add(origin);
        }
    }

    /** Unused origins do no harm here. */
    @Override
    public void deleteUnused() {}

    @Override
    public Optional<Duration> longestWait(Origin origin) {
        return store.nextAttemptOf(origin)
                .map(time -> Duration.between(time, store.now()))
                .filter(wait -> !wait.plus(SOON).isNegative());
    }

    @Override
    public int countQueued(Origin origin, int limit) {
        return Math.min(limit, waiting.getOrDefault(origin, 0));
    }

    @Override
    public int moveQueued(Origin from, Origin to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int moveDead(Origin from, Origin to) {
        throw new UnsupportedOperationException();
    }
}
