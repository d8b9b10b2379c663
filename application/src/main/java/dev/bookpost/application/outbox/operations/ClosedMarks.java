package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.domain.outbox.store.Portions;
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
public record ClosedMarks(OperatorTransactions transactions) {

    private static final Logger log = LoggerFactory.getLogger(ClosedMarks.class);

    /** Marks closed losses that a page has read. The page must also work if the database cannot be written. */
    public static void addIfPossible(Operations operations, List<UUID> closed) {
        try {
            if (operations.operator().mayChange()) {
                new ClosedMarks(operations.transactions()).add(closed);
            }
        } catch (RuntimeException e) {
            log.debug("Could not mark closed losses. The cleanup will try again", e);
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
                        ids -> add(closedAmong(transactions.manage(
                                repository -> repository.losses().statusOf(ids)))));
    }

    private static List<UUID> closedAmong(Map<UUID, LossStatus> statuses) {
        return statuses.entrySet().stream()
                .filter(each -> each.getValue().isClosed())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void add(List<UUID> closed) {
        for (List<UUID> batch : Portions.ofSize(closed, Operations.BATCH)) {
            transactions.manage(repository -> {
                repository.losses().markClosed(batch);
                return batch;
            });
        }
    }
}
