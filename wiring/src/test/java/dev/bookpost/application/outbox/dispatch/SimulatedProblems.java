package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.FailureStart;
import dev.bookpost.domain.outbox.health.Heartbeat;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recent problems of a {@link SimulatedStore}. */
final class SimulatedProblems implements ProblemRepository {
    private record End(SimulatedEmail email, Instant at) {}

    private final SimulatedStore store;
    private final SimulatedWaits waits;
    private final SequencedMap<UUID, End> ends = new LinkedHashMap<>();
    private final Map<UUID, UndeliveredEmail> bounces = new LinkedHashMap<>();

    SimulatedProblems(SimulatedStore store, SimulatedWaits waits) {
        this.store = store;
        this.waits = waits;
    }

    void onEnd(SimulatedEmail email) {
        ends.put(email.id, new End(email, now()));
    }

    private Stream<End> endedAfter(Instant time, MailState state) {
        return ends.sequencedValues().reversed().stream()
                .takeWhile(end -> end.at().isAfter(time))
                .filter(end -> end.email().state() == state);
    }

    @Override
    public Instant now() {
        return store.now();
    }

    @Override
    public List<Death> deadAfter(Instant time) {
        return endedAfter(time, MailState.DEAD)
                .map(end ->
                        new Death(end.email().id, end.email().stored.progress().reason(), end.at()))
                .toList();
    }

    @Override
    public List<Instant> expiredAfter(Instant time) {
        return endedAfter(time, MailState.EXPIRED).map(End::at).toList();
    }

    @Override
    public int countQueuedButExpiredAfter(Instant time) {
        return (int)
                store.expired().filter(mail -> mail.expiresAt().isAfter(time)).count();
    }

    /** The simulation has no operator. */
    @Override
    public int countResentOrDiscardedAfter(Instant time, LoggedAction kind) {
        return 0;
    }

    @Override
    public List<UUID> sentLate(Instant dueAfter, Instant sentAfter) {
        return endedAfter(sentAfter, MailState.SENT)
                .filter(end -> end.email().stored.dueAt().isAfter(dueAfter))
                .filter(end -> end.at().isAfter(end.email().stored.dueAt().plus(DelayedEmails.AFTER)))
                .map(end -> end.email().id)
                .toList();
    }

    @Override
    public DelayedEmails delayedAfter(Instant time) {
        Instant from = time.minus(DelayedEmails.AFTER);
        Instant to = now().minus(DelayedEmails.AFTER);
        boolean wasSending =
                endedAfter(from, MailState.SENT).anyMatch(end -> !end.at().isAfter(time));
        return DelayRule.applyToSome(
                waits,
                waits.marked().stream()
                        .filter(mark -> !waits.markedAt(mark.id()).orElseThrow().isBefore(from))
                        .filter(mark -> wasSending
                                || !store.stored(mark.id()).dueAt().isBefore(from)
                                || store.stored(mark.id()).progress().attempts() > 0)
                        .toList(),
                () -> (int) store.queued()
                        .filter(mail -> mail.log().isEmpty()
                                && !mail.dueAt().isBefore(from)
                                && mail.dueAt().isBefore(to))
                        .count());
    }

    @Override
    public List<List<Attempt>> logsOf(List<UUID> ids) {
        return ids.stream().map(id -> ends.get(id).email().stored.log()).toList();
    }

    void bounce(SimulatedEmail email, BounceType type, String status) {
        bounces.put(
                email.id,
                UndeliveredEmail.bounced(
                        email.id,
                        email.recipient(),
                        new Bounce(type, status, now(), null),
                        BounceDetails.NONE,
                        null,
                        ends.get(email.id).at()));
    }

    @Override
    public UndeliveredList undeliveredAfter(Instant time) {
        Stream<UndeliveredEmail> skipped = endedAfter(time, MailState.DISCARDED)
                .map(end ->
                        UndeliveredEmail.suppressed(end.email().id, end.email().recipient(), end.at()));
        return new UndeliveredList(
                Stream.concat(
                                bounces.values().stream()
                                        .filter(email -> email.at().isAfter(time)),
                                skipped)
                        .toList(),
                false,
                List.of());
    }

    @Override
    public Map<UUID, String> recipientsOfDead(List<UUID> ids) {
        return ids.stream()
                .collect(Collectors.toMap(id -> id, id -> ends.get(id).email().recipient()));
    }

    @Override
    public int countDelivered(Instant from, Instant to, int limit) {
        return (int) endedAfter(from, MailState.SENT)
                .filter(end -> !end.at().isAfter(to) && !bounces.containsKey(end.email().id))
                .limit(limit)
                .count();
    }

    @Override
    public List<Heartbeat> heartbeats() {
        return store.heartbeats();
    }

    @Override
    public boolean hasSentAfter(Instant time) {
        return store.lastSent.isAfter(time);
    }

    @Override
    public List<FailureStart> failureStarts() {
        return waits.failureStarts().toList();
    }

    // The simulation keeps no contents, and its reports name no expired or uncertain emails.

    @Override
    public ResendDeadlines deadlinesOfKept(List<UUID> ids) {
        return ResendDeadlines.NONE;
    }

    @Override
    public List<UUID> idsExpiredAfter(Instant time) {
        return List.of();
    }

    @Override
    public Set<UUID> possibleArrivalsAmongDead(List<UUID> ids) {
        return Set.of();
    }

    @Override
    public Set<UUID> uncertainAmongDead(List<UUID> ids) {
        return Set.of();
    }
}
