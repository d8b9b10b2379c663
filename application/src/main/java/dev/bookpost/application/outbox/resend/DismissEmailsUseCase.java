package dev.bookpost.application.outbox.resend;

import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.operations.RemovalLog;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Records that undelivered emails need no repair. They keep their state and contents, and can still be copied one by one, but no bulk
 * action takes them again.
 */
@NullMarked
public record DismissEmailsUseCase(OperatorTransactions transactions, Operator operator) {

    /** Keeps the action's transactions short. */
    private static final int BATCH = 100;

    private record Batch(List<UUID> dismissed, int found) {}

    /** Returns it for the same operator and outbox. */
    public static DismissEmailsUseCase of(Operations operations) {
        return new DismissEmailsUseCase(operations.transactions(), operations.operator());
    }

    /** Dismisses one email, or throws {@link ResendRefusedException}. */
    public void dismiss(UUID id) {
        EmailQuery query = EmailQuery.ANY.among(List.of(id));
        LossReport report = dismissAll(
                new LossSelection(query, null, LossFilter.ANY, transactions.manage(OperatorRepository::now)),
                BulkCursor.unlimited());
        ResendRefusal.ALREADY_SETTLED.throwIf(report.found() == 0);
        ResendRefusal.STILL_QUEUED.throwIf(report.done() == 0);
    }

    /** Works in short transactions, so calling it again after a crash finishes the job. */
    public LossReport dismissAll(LossSelection selection, BulkCursor cursor) {
        operator.requireMayChange();
        UUID entry = cursor.logEntry();
        List<LossReport> batches = new ArrayList<>();
        selection.forEachOldestFirst(transactions, cursor, BATCH, ids -> {
            Batch batch = transactions.manage(repository -> dismiss(repository, selection, ids, entry));
            RemovalLog.dismissed(batch.dismissed());
            batches.add(reportOf(batch.dismissed().size(), batch.found()));
        });
        int done = batches.stream().mapToInt(LossReport::done).sum();
        return reportOf(done, batches.stream().mapToInt(LossReport::found).sum());
    }

    /** The locks make an operator who is resending the same emails either wait, or finish first. */
    private Batch dismiss(OperatorRepository repository, LossSelection selection, List<UUID> ids, UUID entry) {
        ResendRepository store = repository.resends();
        Set<UUID> locked = store.lock(ids);
        List<LossSelection.Selected> open = selection.matching(repository, ids);
        List<UUID> finished = open.stream()
                .map(each -> each.email().id())
                .filter(locked::contains)
                .toList();
        if (!finished.isEmpty()) {
            repository.losses().dismiss(finished);
            store.log(entry, operator.name(), LoggedAction.DISMISSED, finished.size());
        }
        return new Batch(finished, open.size());
    }

    /** A bounce can arrive before its email has finished. */
    private static LossReport reportOf(int dismissed, int found) {
        return new LossReport(
                dismissed, found == dismissed ? Map.of() : Map.of(ResendRefusal.STILL_QUEUED, found - dismissed));
    }
}
