package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Discards many queued emails: those that are waiting, and those whose lease has ended because their process crashed.
 * They are read from the newest to the oldest in short transactions, so a discard ends even while a bug keeps enqueueing.
 *
 * <p>The console, the API, the command and Actuator all take two steps: they show the operator a {@link #count}, and
 * pass it to {@link #discard(Count)} once it is confirmed.
 *
 * <p>Only the number of emails is compared with what the operator confirmed. If 100 were counted, and then one is sent while
 * an older one joins the queue, all 100 are discarded. If one joins during the discard, one of the 101 stays queued.
 *
 * @param subject null for any
 */
@NullMarked
public record QueuedEmails(
        Operations operations, EmailQuery query, @Nullable SubjectFilter subject) {
    /**
     * How many emails an operator is asked to confirm.
     *
     * @param upTo leaves out emails with a higher sequence number, which were enqueued after the count
     */
    public record Count(int emails, long upTo) {}

    /** Counts the emails that exist now. */
    public Count count() {
        return countUpTo(operations.emails().upToNow(query).upToSeq());
    }

    /** Repeats an earlier count. */
    public Count countUpTo(long seq) {
        return new Count(upTo(seq).size(), seq);
    }

    /** Leaves out the emails with a higher sequence number. */
    public QueuedEmails upTo(long seq) {
        return new QueuedEmails(operations, query.between(0, seq), subject);
    }

    /**
     * Discards the emails, but never more than an operator has confirmed. {@link Count#upTo} alone cannot ensure that: an
     * email with a lower sequence number joins the queue when its transaction commits late, or when it is resent.
     *
     * @throws StaleCountException if more emails match now
     */
    public BulkResult discard(Count confirmed) {
        return discard(confirmed, BulkCursor.unlimited());
    }

    /** The same, from the cursor's position until it stops. Only the first request compares the count. */
    public BulkResult discard(Count confirmed, BulkCursor cursor) {
        operations.operator().requireMayChange();
        if (!cursor.isAtStart()) {
            return upTo(Math.min(confirmed.upTo(), cursor.lastSeq() - 1))
                    .discardAtMost(confirmed.emails() - cursor.emailsLogged(operations), cursor);
        }
        QueuedEmails counted = upTo(confirmed.upTo());
        if (counted.size() > confirmed.emails()) {
            throw new StaleCountException();
        }
        return counted.discardAtMost(confirmed.emails(), cursor);
    }

    /** Discards all the emails, for an application that asks nobody. */
    public BulkResult discardUnconfirmed(boolean dryRun) {
        operations.operator().requireMayChange();
        if (dryRun) {
            int emails = size();
            return new BulkResult(emails, emails, Map.of());
        }
        return discardAtMost(Integer.MAX_VALUE, BulkCursor.unlimited());
    }

    private BulkResult discardAtMost(int limit, BulkCursor cursor) {
        UUID act = cursor.logEntry();
        AtomicInteger done = new AtomicInteger();
        int matched = forEachBatch(limit, cursor, batch -> done.addAndGet(discardBatch(batch, act)));
        int skipped = matched - done.get();
        return new BulkResult(matched, done.get(), skipped == 0 ? Map.of() : Map.of(ActionResult.WRONG_STATE, skipped));
    }

    private int discardBatch(List<TrackedMail> batch, UUID act) {
        List<UUID> ids = batch.stream().map(TrackedMail::id).toList();
        return operations
                .control()
                .discard(
                        ids,
                        (repository, portion) -> repository.discard(
                                portion, act, operations.operator().name()));
    }

    private int size() {
        return subject == null
                ? queries().stream()
                        .mapToInt(part -> operations.emails().count(part, Integer.MAX_VALUE))
                        .sum()
                : forEachBatch(Integer.MAX_VALUE, batch -> {});
    }

    /** Passes on at most {@code limit} emails, newest first, and returns how many there were. */
    public int forEachBatch(int limit, Consumer<List<TrackedMail>> work) {
        return forEachBatch(limit, BulkCursor.unlimited(), work);
    }

    private int forEachBatch(int limit, BulkCursor cursor, Consumer<List<TrackedMail>> work) {
        int size = subject == null ? Math.min(limit, Operations.BATCH) : Operations.BATCH;
        int matched = 0;
        List<EmailQuery> parts = queries();
        for (EmailQuery part : parts) {
            boolean mayStop = part.equals(parts.getLast()); // each part has its own order
            String nextPage = null;
            boolean hasMore = true;
            while (hasMore && matched < limit) {
                Page<TrackedMail> page = operations.emails().search(part, new Page.Request(nextPage, size));
                List<TrackedMail> matches = subject == null ? page.items() : subject.apply(operations, page.items());
                List<TrackedMail> batch = matches.subList(0, Math.min(matches.size(), limit - matched));
                work.accept(batch);
                matched += batch.size();
                nextPage = page.next();
                hasMore = nextPage != null
                        && (!mayStop || cursor.advanceTo(page.items().getLast().seq()));
            }
        }
        return matched;
    }

    /** Returns a query for the emails whose lease has ended, if there are any, and one for the waiting emails. */
    private List<EmailQuery> queries() {
        EmailQuery waiting = query.in(Set.of(MailState.PENDING, MailState.PUBLISHED));
        Set<UUID> abandoned = new HashSet<>(operations.transactions().manage(repository -> repository.findAbandoned()));
        if (query.ids() != null) {
            abandoned.retainAll(query.ids());
        }
        return abandoned.isEmpty()
                ? List.of(waiting)
                : List.of(query.in(Set.of(MailState.SENDING)).among(abandoned), waiting);
    }
}
