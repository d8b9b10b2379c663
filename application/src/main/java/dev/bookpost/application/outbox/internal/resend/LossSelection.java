package dev.bookpost.application.outbox.internal.resend;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.application.outbox.internal.operations.SubjectFilter;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.DeskTransactions;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.health.LossCause;
import dev.bookpost.domain.outbox.internal.health.UndeliveredList;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.LossStatus;
import dev.bookpost.domain.outbox.internal.storage.Portions;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The open losses that an operator has chosen for resending or dismissing.
 *
 * @param subject what the kept subject must match, or null for any
 * @param shownAt when the operator was asked to confirm. Emails that became open later are left out, whenever they were enqueued
 */
@NullMarked
public record LossSelection(EmailQuery query, @Nullable SubjectFilter subject, LossFilter filter, Instant shownAt) {

    static final int BATCH = 500;

    /** One of the chosen emails. */
    public record Selected(TrackedMail email, LossCause cause, boolean mayHaveArrived, boolean isListed) {}

    private record Listed(List<UUID> ids, boolean isCut) {}

    /**
     * Passes on the chosen emails in batches, as far as the console can list them.
     *
     * @return whether that list was cut, so that an action may take older emails too
     */
    public boolean preview(Operations operations, Consumer<List<Selected>> work) {
        DeskTransactions transactions = operations.transactions();

        Listed listed = transactions.manage(this::list);
        forEachBatch(transactions, listed.ids(), work);
        return listed.isCut();
    }

    private Listed list(MailDesk desk) {
        if (query.ids() != null) {
            return new Listed(query.ids().stream().distinct().toList(), false);
        }
        UndeliveredList open = desk.problems()
                .map(problems -> problems.undeliveredAfter(filter.after()))
                .orElse(UndeliveredList.EMPTY);
        return new Listed(filter.idsIn(open), open.isCut());
    }

    private void forEachBatch(DeskTransactions transactions, List<UUID> ids, Consumer<List<Selected>> work) {
        Portions.ofSize(ids, BATCH).forEach(batch -> work.accept(transactions.manage(desk -> matching(desk, batch))));
    }

    /**
     * Passes on the ids of all chosen emails, in the order of enqueueing and in batches of this size. If there are more than can be
     * listed, that means reading the whole history. Nothing is locked, so check each batch again with {@link #matching}.
     */
    void forEachOldestFirst(DeskTransactions transactions, int size, Consumer<List<UUID>> work) {
        Listed listed = transactions.manage(this::list);
        if (!listed.isCut()) {
            Portions.ofSize(oldestFirst(transactions, listed.ids()), size).forEach(work);
            return;
        }
        long lastSeq = 0;
        while (lastSeq < query.upToSeq()) {
            long afterSeq = lastSeq;
            LossRepository.Window window =
                    transactions.manage(desk -> desk.internal().losses().nextUndelivered(afterSeq, query.upToSeq()));
            Portions.ofSize(oldestFirst(transactions, window.ids()), size).forEach(work);
            lastSeq = window.lastSeq();
        }
    }

    private List<UUID> oldestFirst(DeskTransactions transactions, List<UUID> ids) {
        Map<Long, UUID> bySeq = new TreeMap<>();
        forEachBatch(
                transactions,
                ids,
                batch -> batch.forEach(
                        each -> bySeq.put(each.email().seq(), each.email().id())));
        return List.copyOf(bySeq.values());
    }

    /** Returns those of the emails that are chosen and still open, newest first. */
    List<Selected> matching(MailDesk desk, Collection<UUID> ids) {
        Map<UUID, LossStatus> statuses = new HashMap<>(desk.internal().losses().statusOf(ids));
        statuses.values()
                .removeIf(status -> !status.isOpenSince(shownAt) || !filter.matches(requireNonNull(status.loss())));
        if (query.ids() != null) {
            statuses.keySet().retainAll(Set.copyOf(query.ids()));
        }
        if (subject != null && !statuses.isEmpty()) {
            statuses.keySet().retainAll(subject.matching(desk, statuses.keySet()));
        }
        return find(desk, query, statuses.keySet()).stream()
                .map(email -> {
                    LossStatus status = requireNonNull(statuses.get(email.id()));
                    return new Selected(
                            email,
                            requireNonNull(status.loss()).cause(),
                            status.mayHaveArrived(email),
                            status.isListed());
                })
                .toList();
    }

    static List<TrackedMail> find(MailDesk desk, EmailQuery query, Collection<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : desk.search(query.among(ids), new Page.Request(null, ids.size()))
                        .items();
    }
}
