package dev.bookpost.application.outbox.dispatch;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.FailureStart;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marks of a {@link SimulatedStore}. */
final class SimulatedWaits implements WaitRepository, DelayRule.Source {
    private record Mark(String cause, int party, Instant since) {}

    private final SimulatedStore store;
    private final Map<UUID, Mark> marks = new LinkedHashMap<>();
    private final NavigableMap<Integer, Set<UUID>> byParty = new TreeMap<>();

    SimulatedWaits(SimulatedStore store) {
        this.store = store;
    }

    Optional<Instant> markedAt(UUID id) {
        return Optional.ofNullable(marks.get(id)).map(Mark::since);
    }

    Stream<FailureStart> failureStarts() {
        return marks.entrySet().stream()
                .map(mark -> new FailureStart(
                        requireNonNullElse(
                                store.stored(mark.getKey()).progress().failingSince(),
                                mark.getValue().since()),
                        mark.getValue().cause()));
    }

    void forget(UUID id) {
        Optional.ofNullable(marks.remove(id))
                .ifPresent(mark -> byParty.get(mark.party()).remove(id));
    }

    @Override
    public void save(Collection<Mail> mails, Wait wait) {
        store.save(mails);
        for (Mail mail : mails) {
            Instant since = marks.containsKey(mail.id()) ? marks.get(mail.id()).since() : store.now();
            forget(mail.id());
            if (!wait.equals(Wait.NONE)) {
                marks.put(mail.id(), new Mark(wait.cause(), wait.party(), since));
                byParty.computeIfAbsent(wait.party(), party -> new TreeSet<>()).add(mail.id());
            }
        }
    }

    @Override
    public Map<UUID, Position> positionsOf(Collection<UUID> ids) {
        return ids.stream()
                .map(store::emailOf)
                .collect(Collectors.toMap(email -> email.id, email -> new Position(email.isBulk, email.number)));
    }

    @Override
    public int wake(int firstParty, int lastParty, int limit) {
        List<UUID> ids = new ArrayList<>();
        byParty.subMap(firstParty, true, lastParty, true)
                .values()
                .forEach(party -> party.stream()
                        .filter(this::canBeWoken)
                        .limit(limit - ids.size())
                        .forEach(ids::add));
        ids.forEach(this::makeDue);
        return ids.size();
    }

    /** Makes one held email due. */
    void wake(UUID id) {
        if (marks.containsKey(id) && marks.get(id).party() != Wait.NOT_HELD && canBeWoken(id)) {
            makeDue(id);
        }
    }

    private boolean canBeWoken(UUID id) {
        return store.stored(id).progress().state() == MailState.PENDING
                && store.nextAttemptOf(id).isAfter(store.now());
    }

    private void makeDue(UUID id) {
        Mail mail = store.stored(id);
        save(
                List.of(mail.with(mail.progress().waitingFor(Duration.ZERO))),
                new Wait(marks.get(id).cause(), Wait.NOT_HELD));
    }

    @Override
    public List<Mail> lockExpired(int limit) {
        return store.expired().limit(store.isLockedByAnother ? 0 : limit).toList();
    }

    DelayedEmails delayed() {
        return DelayRule.apply(this);
    }

    @Override
    public List<DelayRule.Marked> marked() {
        Instant longAgo = longAgo();

        return marks.entrySet().stream()
                .filter(mark -> mark.getValue().since().isBefore(longAgo))
                .map(mark -> new DelayRule.Marked(mark.getKey(), mark.getValue().cause()))
                .toList();
    }

    @Override
    public boolean isSending() {
        return store.lastSent.isAfter(longAgo());
    }

    @Override
    public int countOthersDue() {
        return (int) store.queued()
                .filter(mail -> mail.log().isEmpty() && mail.dueAt().isBefore(longAgo()))
                .count();
    }

    @Override
    public List<List<Attempt>> logsOf(List<UUID> ids) {
        return ids.stream().limit(3).map(id -> store.stored(id).log()).toList();
    }

    private Instant longAgo() {
        return store.now().minus(DelayedEmails.AFTER);
    }
}
