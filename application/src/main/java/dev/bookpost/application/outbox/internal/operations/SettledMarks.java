package dev.bookpost.application.outbox.internal.operations;

import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.OperatorTransactions;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.LossStatus;
import dev.bookpost.domain.outbox.internal.storage.Portions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the losses that can never open again, so that no page has to read them. Sending a copy sets no mark, because that would cost
 * every batch a statement. The next page that reads the loss sets it, or else the hourly cleanup.
 */
@NullMarked
public record SettledMarks(OperatorTransactions transactions) {

    private static final Logger log = LoggerFactory.getLogger(SettledMarks.class);

    /** Marks settled losses that a page has read. The page must also work if the database cannot be written. */
    public static void addIfPossible(Operations operations, List<UUID> settled) {
        try {
            if (operations.operator().mayChange()) {
                new SettledMarks(operations.transactions()).add(settled);
            }
        } catch (RuntimeException e) {
            log.debug("Could not mark settled losses. The cleanup will try again", e);
        }
    }

    /** Adds every missing mark, unless the thread is interrupted. */
    public void addMissing() {
        BulkCursor cursor = BulkCursor.until(Thread.currentThread()::isInterrupted);
        new LossCandidates(transactions, EmailQuery.ANY)
                .forEach(
                        LossRepository.Order.OLDEST_FIRST,
                        cursor,
                        Operations.BATCH,
                        ids -> add(settledAmong(
                                transactions.manage(desk -> desk.losses().statusOf(ids)))));
    }

    private static List<UUID> settledAmong(Map<UUID, LossStatus> statuses) {
        return statuses.entrySet().stream()
                .filter(each -> each.getValue().isSettled())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void add(List<UUID> settled) {
        for (List<UUID> batch : Portions.ofSize(settled, Operations.BATCH)) {
            transactions.manage(desk -> {
                desk.losses().markSettled(batch);
                return batch;
            });
        }
    }
}
