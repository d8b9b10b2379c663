package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.bounces.SuppressedAddress;
import dev.bookpost.domain.outbox.bounces.SuppressionRepository;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Unblocks the addresses that were suppressed during an incident, except for those that may have complained.
 *
 * @param upTo when the operator was shown the count. Addresses that are suppressed later stay blocked
 */
@NullMarked
public record BulkUnblock(Operations operations, Instant since, Instant upTo) {
    /** Counts the addresses that {@link #apply} would unblock. */
    public int count() {
        return inBatches(addresses -> {});
    }

    /** Unblocks the addresses, and returns how many there were. */
    public int apply() {
        operations.operator().requireMayChange();
        int unblocked = inBatches(this::unblock);
        if (unblocked > 0) {
            operations.log().add(LoggedAction.BULK_LIFTED);
        }
        return unblocked;
    }

    private void unblock(List<String> addresses) {
        RemovalLog.unblocked(operations.transactions().manage(repository -> {
            SuppressionRepository suppressions = repository.suppressions();
            List<SuppressedAddress> before = suppressions.among(addresses);
            suppressions.lift(addresses);
            return before;
        }));
    }

    private int inBatches(Consumer<List<String>> action) {
        int total = 0;
        List<String> batch = List.of();
        do {
            String after = batch.isEmpty() ? "" : batch.getLast();
            batch = operations
                    .transactions()
                    .manage(repository -> repository.suppressions().unblockable(since, upTo, after, Operations.BATCH));
            if (!batch.isEmpty()) {
                action.accept(batch);
            }
            total += batch.size();
        } while (batch.size() == Operations.BATCH);
        return total;
    }
}
