package dev.bookpost.application.outbox.resend;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.application.outbox.operations.ClosedMarks;
import dev.bookpost.application.outbox.operations.LossCandidates;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.SubjectFilter;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The open losses that an operator has chosen for listing, resending or dismissing.
 *
 * @param subject what the kept subject must match, or null for any
 * @param shownAt when the operator was asked to confirm. Emails that became open later are left out, whenever they were enqueued
 */
@NullMarked
public record LossSelection(EmailQuery query, @Nullable SubjectFilter subject, LossFilter filter, Instant shownAt) {

    private static final int READ_AT_ONCE = 2_000;
    private static final int BATCH = 500;

    /** One of the chosen emails. */
    record Selected(TrackedMail email, boolean mayHaveArrived) {}

    /**
     * Passes on the chosen losses in batches, newest first, until there have been {@code limit} of them.
     *
     * @return whether it reached the limit, so that an action may take older emails too
     */
    public boolean list(Operations operations, int limit, Consumer<List<LossRepository.OutlineWithStatus>> work) {
        AtomicInteger found = new AtomicInteger();
        BulkCursor cursor = BulkCursor.until(() -> found.get() == limit);
        new LossCandidates(operations.transactions(), query)
                .forEach(LossRepository.Order.NEWEST_FIRST, cursor, READ_AT_ONCE, ids -> {
                    List<LossRepository.OutlineWithStatus> batch = readChosen(operations, ids).stream()
                            .sorted(Comparator.comparingLong(
                                    each -> -each.email().seq()))
                            .limit(limit - found.get())
                            .toList();
                    Portions.ofSize(batch, BATCH).forEach(work);
                    found.addAndGet(batch.size());
                });
        return found.get() == limit;
    }

    /** Returns the losses of the emails that {@link #list} passes on, in the same order. In a large incident, it reads much less. */
    public List<UndeliveredEmail> losses(Operations operations, int limit) {
        List<UndeliveredEmail> found = new ArrayList<>();
        Map<UUID, UndeliveredEmail> plain = new HashMap<>();
        BulkCursor cursor = BulkCursor.until(() -> found.size() == limit);
        new LossCandidates(operations.transactions(), query)
                .forEach(LossRepository.Order.NEWEST_FIRST, cursor, READ_AT_ONCE, ids -> {
                    // Only a full first batch makes it worth reading the whole incident.
                    // Plain losses have no subject, so a search by subject cannot use them.
                    if (cursor.isAtStart() && ids.size() == READ_AT_ONCE && subject == null) {
                        plain.putAll(operations
                                .transactions()
                                .manage(repository -> repository.losses().latestPlainLosses(filter.after(), limit)));
                    }
                    chosenAmong(operations, ids, plain).stream()
                            .limit(limit - found.size())
                            .forEach(found::add);
                });
        return found;
    }

    private List<UndeliveredEmail> chosenAmong(
            Operations operations, List<UUID> ids, Map<UUID, UndeliveredEmail> plain) {
        Map<UUID, UndeliveredEmail> chosen = new HashMap<>();
        List<UUID> others = new ArrayList<>();
        for (UUID id : ids) {
            UndeliveredEmail loss = plain.get(id);
            if (loss == null) {
                others.add(id);
            } else if (isChosen(loss)) {
                chosen.put(id, loss);
            }
        }
        readChosen(operations, others)
                .forEach(each -> chosen.put(
                        each.email().id(), requireNonNull(each.status().loss())));
        return ids.stream().filter(chosen::containsKey).map(chosen::get).toList();
    }

    /** Also marks the closed losses among the emails. */
    private List<LossRepository.OutlineWithStatus> readChosen(Operations operations, List<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        Collection<LossRepository.OutlineWithStatus> read = operations
                .transactions()
                .manage(repository -> repository.losses().outlinesOf(ids))
                .values();
        ClosedMarks.addIfPossible(
                operations,
                read.stream()
                        .filter(each -> each.status().isClosed())
                        .map(each -> each.email().id())
                        .toList());
        return read.stream().filter(this::isChosen).toList();
    }

    /** Passes on the emails that may be chosen, in the order of enqueueing. Check each batch with {@link #matching}. */
    void forEachOldestFirst(OperatorTransactions transactions, BulkCursor cursor, int size, Consumer<List<UUID>> work) {
        new LossCandidates(transactions, query).forEach(LossRepository.Order.OLDEST_FIRST, cursor, size, work);
    }

    /** Returns those of the emails that are chosen and still open, newest first. */
    List<Selected> matching(OperatorRepository repository, Collection<UUID> ids) {
        Map<UUID, LossRepository.OutlineWithStatus> chosen =
                new HashMap<>(repository.losses().outlinesOf(ids));
        chosen.values().removeIf(each -> !isChosen(each));
        if (query.ids() != null) {
            chosen.keySet().retainAll(Set.copyOf(query.ids()));
        }
        return find(repository, query, chosen.keySet()).stream()
                .map(email -> new Selected(
                        email, requireNonNull(chosen.get(email.id())).status().mayHaveArrived(email)))
                .toList();
    }

    /** Applies the conditions that the database cannot. */
    private boolean isChosen(LossRepository.OutlineWithStatus loss) {
        return loss.status().isOpenSince(shownAt)
                && isChosen(requireNonNull(loss.status().loss()))
                && (subject == null || subject.matches(loss.email().keptSubject()));
    }

    private boolean isChosen(UndeliveredEmail openLoss) {
        return !openLoss.at().isAfter(shownAt) && filter.matches(openLoss);
    }

    static List<TrackedMail> find(OperatorRepository repository, EmailQuery query, Collection<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : repository
                        .search(query.among(ids), new Page.Request(null, ids.size()))
                        .items();
    }
}
