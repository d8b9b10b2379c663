package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.resend.DeadRetention;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds the emails that were lost. The console's counts and lists read the same queries, so each count leads to its emails. */
@NullMarked
public record LossQueries(OperatorTransactions transactions) {

    /** How many emails a page examines for the count of the Undelivered tab, while it shows another tab. */
    private static final int MOST_EXAMINED = 100;

    /** A number of emails. If it is not exact, there are at least so many. */
    public record Count(int emails, boolean isExact) {}

    /** The dead emails that the overview shows in one row. */
    public record DeadCause(Reason reason, boolean isSetAside) {
        public static DeadCause of(LossRepository.DeadEmail email) {
            return new DeadCause(email.reason(), email.isSetAside());
        }
    }

    /**
     * Counts the open losses among the results of a search, at a cost that does not grow with an incident. It examines all results if
     * they are few, and otherwise the latest losses.
     *
     * @param results how many emails the search has found
     */
    public Count countUndelivered(EmailQuery query, int results) {
        if (results == 0) {
            return new Count(0, true);
        }
        return transactions.manage(repository -> {
            LossRepository losses = repository.losses();
            List<UUID> found = results <= MOST_EXAMINED
                    ? repository.search(query, new Page.Request(null, MOST_EXAMINED)).items().stream()
                            .map(TrackedMail::id)
                            .toList()
                    : losses.latestCandidates(MOST_EXAMINED + 1);
            List<UUID> open = losses
                    .statusOf(found.stream().limit(MOST_EXAMINED).toList())
                    .entrySet()
                    .stream()
                    .filter(each -> each.getValue().isOpen())
                    .map(Map.Entry::getKey)
                    .filter(id -> query.ids() == null || query.ids().contains(id))
                    .toList();
            return new Count(
                    open.isEmpty() ? 0 : repository.count(query.among(open), MOST_EXAMINED),
                    found.size() <= MOST_EXAMINED);
        });
    }

    /** Returns until when dead emails can be requeued, or nothing if there are too many to tell. Takes those that cannot be at all. */
    public Map<DeadCause, ResendDeadlines> deadlinesOfDead(DeadRetention retention, Set<UUID> outdated) {
        return transactions.manage(repository -> {
            Instant now = repository.now();
            List<LossRepository.DeadEmail> dead = repository.losses().latestDead(Overview.MOST_COUNTED);
            return dead.size() == Overview.MOST_COUNTED
                    ? Map.of()
                    : dead.stream()
                            .collect(Collectors.toMap(
                                    DeadCause::of,
                                    email -> outdated.contains(email.id())
                                            ? ResendDeadlines.NONE
                                            : ResendDeadlines.of(retention.deadlineOf(email), now),
                                    ResendDeadlines::plus));
        });
    }

    /** Returns the emails that died after this time, and are still dead. */
    public List<UUID> died(Instant after) {
        return read(problems -> problems.deadAfter(after).stream()
                .filter(ProblemRepository.Death::isLoss)
                .map(ProblemRepository.Death::id)
                .toList());
    }

    /** Returns the latest restore, if there has been one. */
    public Optional<RestoreRepository.SetAside> latestRestore() {
        return transactions.manage(repository -> repository.restores().setAside());
    }

    /** Returns the latest restore, if any emails are still set aside. */
    public Optional<RestoreRepository.SetAside> setAside() {
        return latestRestore().filter(RestoreRepository.SetAside::hasEmails);
    }

    /** Returns those of the emails that a restore has set aside. */
    public Set<UUID> setAsideAmong(List<TrackedMail> emails) {
        List<UUID> ids = emails.stream()
                .filter(email -> email.reason() == DetectedRestore.REASON)
                .map(TrackedMail::id)
                .toList();
        return ids.isEmpty()
                ? Set.of()
                : transactions.manage(repository -> repository.restores().setAsideAmong(ids));
    }

    /** Returns those of the dead emails that may have arrived. */
    public Set<UUID> possibleArrivalsAmong(List<TrackedMail> dead) {
        List<UUID> ids = dead.stream().map(TrackedMail::id).toList();
        return ids.isEmpty() ? Set.of() : read(problems -> problems.possibleArrivalsAmongDead(ids));
    }

    /** Returns why the email cannot be requeued, if it is dead and cannot. */
    public Optional<OperatorRepository.Objection> objectionToRequeue(UUID id) {
        return transactions.manage(repository -> RequeueRule.objectionTo(repository, id));
    }

    /** Returns the emails that expired after this time. Some may still be queued, because no process has ended them yet. */
    public List<UUID> expired(Instant after) {
        return read(problems -> problems.idsExpiredAfter(after));
    }

    /** If a restore has paused sending, returns how many of its emails may have been sent and are still queued. */
    public OptionalInt stillQueuedInPauseAfterRestore() {
        return transactions.manage(repository -> {
            RestoreRepository restores = repository.restores();
            return restores.isPausedByRestore() ? OptionalInt.of(restores.countStillQueued()) : OptionalInt.empty();
        });
    }

    /** Returns the outlines of these emails, in the same order. */
    public List<EmailOutline> outlinesOf(List<TrackedMail> emails) {
        Map<UUID, String> subjects = transactions.manage(repository ->
                repository.subjects(emails.stream().map(TrackedMail::id).toList()));
        return emails.stream()
                .map(email -> EmailOutline.of(email, subjects.get(email.id())))
                .toList();
    }

    /** Returns the status of those of the emails that exist. */
    public Map<UUID, LossStatus> statusOf(List<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : transactions.manage(repository -> repository.losses().statusOf(ids));
    }

    /** Returns those of the emails whose recipient has a later one with the same reference, which no group keeps in order. */
    public Set<UUID> withLaterOfSameReference(List<EmailOutline> emails) {
        return transactions.manage(repository -> repository.losses().withLaterOfSameReference(emails));
    }

    private <R> R read(Function<ProblemRepository, R> query) {
        return transactions.manage(repository -> query.apply(repository.problems()));
    }
}
