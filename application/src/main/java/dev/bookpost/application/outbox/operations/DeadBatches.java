package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadMail;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Requeues or discards many dead emails. They are read in short transactions, so that a million of them are neither locked for
 * long nor held in memory.
 *
 * @param isPicked whether an operator chose each email. Ids alone do not show that, because a command's limit sets them too
 * @param subject null for any
 * @param leftOut only the console leaves any out, until the operator ticks a box
 */
@NullMarked
public record DeadBatches(
        DeadFilter filter, boolean isPicked, @Nullable SubjectFilter subject, LeftOut leftOut) {

    /** The emails for which an action is likely to be a mistake. */
    public enum LeftOut {
        NONE,
        /** Resending them can cause duplicates. */
        POSSIBLE_ARRIVALS,
        /** A restore has set them aside, and they have bounced. Discarding them would hide that they were lost. */
        BOUNCED_SINCE_BACKUP
    }

    /** Selects emails by their conditions. */
    public DeadBatches(DeadFilter filter) {
        this(filter, false, null, LeftOut.NONE);
    }

    /**
     * What a bulk action would do.
     *
     * @param skipped why it would skip some of the emails that it starts with
     */
    public record Plan(BulkResult result, Map<UUID, ActionResult> skipped) {}

    /** Counts what retrying or discarding the emails would do. */
    public Plan plan(Operations operations, boolean requeues) {
        Map<UUID, ActionResult> first = new LinkedHashMap<>();
        forEachBatch(operations.transactions(), BulkCursor.unlimited(), Operations.MOST_SHOWN, requeues, first::putAll);
        first.values().removeIf(ActionResult.DONE::equals);
        return new Plan(
                inBatches(operations.transactions(), BulkCursor.unlimited(), Integer.MAX_VALUE, requeues, List::size),
                first);
    }

    /** Retries at most {@code limit} of the emails, oldest first. */
    public BulkResult requeue(Operations operations, boolean dryRun, int limit) {
        return requeue(operations, dryRun, limit, BulkCursor.unlimited());
    }

    /** The same, from the cursor's position until it stops. */
    public BulkResult requeue(Operations operations, boolean dryRun, int limit, BulkCursor cursor) {
        operations.operator().requireMayChange();
        if (!dryRun && cursor.isAtStart() && liftRefusalsOfSkipped(operations, limit) > 0) {
            operations.log().add(LoggedAction.BULK_LIFTED);
        }
        UUID act = cursor.logEntry();
        String operator = operations.operator().name();
        ToIntFunction<List<UUID>> requeue = ids -> loggingUnblocked(
                operations, ids, () -> operations.change(repository -> repository.requeue(ids, act, operator)));
        return inBatches(operations.transactions(), cursor, limit, true, dryRun ? List::size : requeue);
    }

    /** Discards at most {@code limit} of the emails, oldest first. */
    public BulkResult discard(Operations operations, boolean dryRun, int limit) {
        return discard(operations, dryRun, limit, BulkCursor.unlimited());
    }

    /** The same, from the cursor's position until it stops. */
    public BulkResult discard(Operations operations, boolean dryRun, int limit, BulkCursor cursor) {
        operations.operator().requireMayChange();
        UUID act = cursor.logEntry();
        String operator = operations.operator().name();
        ToIntFunction<List<UUID>> discard = ids -> operations
                .control()
                .discard(ids, (repository, portion) -> repository.discardDead(portion, act, operator));
        return inBatches(operations.transactions(), cursor, limit, false, dryRun ? List::size : discard);
    }

    /** Passes on at most {@code limit} of the emails in batches, oldest first. */
    public void forEach(Operations operations, int limit, Consumer<List<TrackedMail>> work) {
        forEachBatch(operations.transactions(), BulkCursor.unlimited(), limit, false, batch -> {
            if (!batch.isEmpty()) {
                EmailQuery query = EmailQuery.ANY.among(batch.keySet());
                work.accept(operations
                        .emails()
                        .search(query, new Page.Request(null, batch.size()))
                        .items()
                        .reversed());
            }
        });
    }

    /**
     * Unblocks the recipients of the emails that a resend for {@code NO_SUCH_ADDRESS} will skip, and returns how many. For example,
     * Ann's password reset has expired, but her next one must be sent. Resending unblocks the other recipients.
     */
    private int liftRefusalsOfSkipped(Operations operations, int limit) {
        if (filter.query().reason() != Reason.NO_SUCH_ADDRESS) {
            return 0;
        }
        AtomicInteger lifted = new AtomicInteger();
        forEachBatch(operations.transactions(), BulkCursor.unlimited(), limit, true, batch -> {
            batch.values().removeIf(ActionResult.DONE::equals);
            List<UUID> skipped = List.copyOf(batch.keySet());
            lifted.addAndGet(loggingUnblocked(
                    operations,
                    skipped,
                    () -> operations
                            .transactions()
                            .manage(repository -> repository.suppressions().liftRefusals(skipped))));
        });
        return lifted.get();
    }

    /** A resend for any other reason skips the emails to suppressed addresses. */
    private int loggingUnblocked(Operations operations, List<UUID> ids, Supplier<Integer> action) {
        return filter.query().reason() == Reason.NO_SUCH_ADDRESS && !ids.isEmpty()
                ? operations.suppressed().loggingUnblocked(ids, action)
                : action.get();
    }

    /** Applies an action, which returns how many emails it changed, to those that are not skipped. */
    private BulkResult inBatches(
            OperatorTransactions transactions,
            BulkCursor cursor,
            int limit,
            boolean requeues,
            ToIntFunction<List<UUID>> action) {
        Map<ActionResult, Integer> counts = new EnumMap<>(ActionResult.class);
        int matched = forEachBatch(transactions, cursor, limit, requeues, batch -> {
            List<UUID> ids = new ArrayList<>();
            batch.forEach((id, result) -> {
                if (result == ActionResult.DONE) {
                    ids.add(id);
                } else {
                    counts.merge(result, 1, Integer::sum);
                }
            });
            int changed = ids.isEmpty() ? 0 : action.applyAsInt(ids);
            if (changed < ids.size()) { // someone else was faster
                counts.merge(ActionResult.WRONG_STATE, ids.size() - changed, Integer::sum);
            }
        });
        int skipped = counts.values().stream().mapToInt(Integer::intValue).sum();
        return new BulkResult(matched, matched - skipped, Collections.unmodifiableMap(counts));
    }

    /** Passes on what would become of each email, oldest first, and returns how many there were. */
    private int forEachBatch(
            OperatorTransactions transactions,
            BulkCursor cursor,
            int limit,
            boolean requeues,
            Consumer<Map<UUID, ActionResult>> work) {
        int matched = 0;
        while (matched < limit) {
            long after = cursor.lastSeq();
            boolean dropsSome =
                    subject != null || leftOut != LeftOut.NONE || filter.query().restored() != EmailQuery.Restored.ANY;
            int size = dropsSome ? Operations.BATCH : Math.min(Operations.BATCH, limit - matched);
            List<DeadMail> batch = transactions.manage(repository -> repository.findDead(candidates(), after, size));
            SequencedMap<UUID, ActionResult> results =
                    transactions.manage(repository -> judge(repository, batch, requeues));
            while (results.size() > limit - matched) {
                results.pollLastEntry();
            }
            matched += results.size();
            work.accept(results);
            if (batch.size() < size || !cursor.advanceTo(batch.getLast().seq())) {
                break;
            }
        }
        return matched;
    }

    /** Leaves to {@link #judge} the conditions that could make one query read all dead emails to fill a batch. */
    private DeadFilter candidates() {
        return new DeadFilter(
                filter.query()
                        .withRestored(EmailQuery.Restored.ANY)
                        .enqueuedBefore(null)
                        .between(0, Long.MAX_VALUE),
                filter.deadBefore());
    }

    private SequencedMap<UUID, ActionResult> judge(
            OperatorRepository repository, List<DeadMail> batch, boolean requeues) {
        EmailQuery query = filter.query();
        List<DeadMail> emails =
                batch.stream().filter(mail -> mail.seq() <= query.upToSeq()).toList();
        SequencedMap<UUID, ActionResult> results = new LinkedHashMap<>();
        emails.forEach(mail -> results.put(mail.id(), ActionResult.DONE));
        List<UUID> ids = List.copyOf(results.keySet());
        if (requeues) {
            results.putAll(RequeueRule.skippedInBulk(repository, emails, filter, isPicked));
        }
        if (query.restored() != EmailQuery.Restored.ANY) {
            Set<UUID> setAside = repository.restores().setAsideAmong(ids);
            results.keySet().removeIf(id -> !query.restored().matches(setAside.contains(id)));
        }
        if (query.before() != null) {
            EmailQuery tooLate = EmailQuery.ANY.among(ids).enqueuedSince(query.before());
            repository
                    .findDead(new DeadFilter(tooLate, null), 0, Operations.BATCH)
                    .forEach(mail -> results.remove(mail.id()));
        }
        if (!ids.isEmpty()) {
            results.keySet().removeAll(leftOutAmong(repository, ids));
        }
        if (subject != null) {
            results.keySet().retainAll(subject.matching(repository, ids));
        }
        return results;
    }

    private Set<UUID> leftOutAmong(OperatorRepository repository, List<UUID> ids) {
        return switch (leftOut) {
            case NONE -> Set.of();
            case POSSIBLE_ARRIVALS -> repository.problems().possibleArrivalsAmongDead(ids);
            case BOUNCED_SINCE_BACKUP ->
                bouncedAmong(repository, repository.restores().setAsideAmong(ids));
        };
    }

    private static Set<UUID> bouncedAmong(OperatorRepository repository, Set<UUID> ids) {
        return ids.isEmpty()
                ? Set.of()
                : repository.search(EmailQuery.ANY.among(ids), new Page.Request(null, ids.size())).items().stream()
                        .filter(TrackedMail::bounced)
                        .map(TrackedMail::id)
                        .collect(Collectors.toSet());
    }
}
