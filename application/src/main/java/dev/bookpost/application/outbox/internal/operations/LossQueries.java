package dev.bookpost.application.outbox.internal.operations;

import dev.bookpost.domain.outbox.DeskTransactions;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.ProblemRepository;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.health.Headline;
import dev.bookpost.domain.outbox.internal.health.Losses;
import dev.bookpost.domain.outbox.internal.health.OpenLosses;
import dev.bookpost.domain.outbox.internal.health.UndeliveredList;
import dev.bookpost.domain.outbox.internal.resend.LossStatus;
import dev.bookpost.domain.outbox.internal.restore.DetectedRestore;
import dev.bookpost.domain.outbox.internal.restore.RestoreRepository;
import dev.bookpost.domain.outbox.internal.rules.RequeueRule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Finds the emails that were lost. The console's counts and lists read the same queries, so each count leads to its emails. */
@NullMarked
public record LossQueries(DeskTransactions transactions) {

    /**
     * What the overview says about losses.
     *
     * @param dayStart the time from which losses are recent
     */
    public record Summary(Instant dayStart, Losses recent, OpenLosses open) {}

    /** Returns the losses of the last 24 hours, and all that are open. */
    public Summary summary() {
        return transactions.manage(desk -> {
            Instant dayStart = desk.now().minus(Headline.PERIOD);
            return desk.problems()
                    .map(problems -> new Summary(
                            dayStart, Losses.since(problems, dayStart), OpenLosses.read(problems, dayStart)))
                    .orElseGet(() -> new Summary(dayStart, Losses.NONE, OpenLosses.NONE));
        });
    }

    /** Returns the open undelivered emails that were lost after this time. */
    public UndeliveredList undelivered(Instant after) {
        return read(problems -> problems.undeliveredAfter(after), UndeliveredList.EMPTY);
    }

    /** Returns the emails that died after this time, and are still dead. */
    public List<UUID> died(Instant after) {
        return read(
                problems -> problems.deadAfter(after).stream()
                        .map(ProblemRepository.Death::id)
                        .toList(),
                List.of());
    }

    /** Returns the latest restore, if there has been one. */
    public Optional<RestoreRepository.SetAside> latestRestore() {
        return transactions.manage(desk -> desk.internal().restores().setAside());
    }

    /** Returns the latest restore, if any emails are still set aside. */
    public Optional<RestoreRepository.SetAside> setAside() {
        return latestRestore().filter(restore -> restore.emails() > 0);
    }

    /** Returns those of the emails that a restore has set aside. */
    public Set<UUID> setAsideAmong(List<TrackedMail> emails) {
        List<UUID> ids = emails.stream()
                .filter(email -> email.reason() == DetectedRestore.REASON)
                .map(TrackedMail::id)
                .toList();
        return ids.isEmpty()
                ? Set.of()
                : transactions.manage(desk -> desk.internal().restores().setAsideAmong(ids));
    }

    /** Returns those of the dead emails that may have arrived. */
    public Set<UUID> possibleArrivalsAmong(List<TrackedMail> dead) {
        List<UUID> ids = dead.stream().map(TrackedMail::id).toList();
        return ids.isEmpty() ? Set.of() : read(problems -> problems.possibleArrivalsAmongDead(ids), Set.of());
    }

    /** Returns why the email cannot be requeued, if it is dead and cannot. */
    public Optional<MailDesk.Objection> objectionToRequeue(UUID id) {
        return transactions.manage(desk -> RequeueRule.objectionTo(desk, id));
    }

    /** Returns the emails that expired after this time. Some may still be queued, because no process has ended them yet. */
    public List<UUID> expired(Instant after) {
        return read(problems -> problems.idsExpiredAfter(after), List.of());
    }

    /** Returns the status of those of the emails that exist. */
    public Map<UUID, LossStatus> statusOf(List<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : transactions.manage(desk -> desk.internal().losses().statusOf(ids));
    }

    /** Returns those of the emails whose recipient has a later one with the same reference, which no group keeps in order. */
    public Set<UUID> withLaterOfSameReference(List<TrackedMail> emails) {
        return transactions.manage(desk -> desk.internal().losses().withLaterOfSameReference(emails));
    }

    private <R> R read(Function<ProblemRepository, R> query, R ifUnknown) {
        return transactions.manage(desk -> desk.problems().map(query).orElse(ifUnknown));
    }
}
