package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.resend.LossRepository.Candidate;
import dev.bookpost.domain.outbox.resend.LossRepository.Order;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.domain.outbox.store.Portions;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The emails that match a search and may be open losses. Nothing is locked, so the caller checks the status of each. */
@NullMarked
public record LossCandidates(OperatorTransactions transactions, EmailQuery query) {

    private static final int LISTED_AT_ONCE = 20_000;

    /** Passes them on in batches, from the cursor's position until it stops. */
    public void forEach(Order order, BulkCursor cursor, int batchSize, Consumer<List<UUID>> work) {
        boolean mayHaveMore = true;
        while (mayHaveMore) {
            List<Candidate> listed = list(restAfter(cursor, order), order);
            mayHaveMore = listed.size() == LISTED_AT_ONCE;
            for (List<Candidate> batch : Portions.ofSize(listed, batchSize)) {
                work.accept(batch.stream().map(Candidate::id).toList());
                boolean isLast = !mayHaveMore && batch.getLast().equals(listed.getLast());
                if (isLast || !cursor.advanceTo(batch.getLast().seq())) {
                    return;
                }
            }
        }
    }

    private EmailQuery restAfter(BulkCursor cursor, Order order) {
        if (cursor.isAtStart()) {
            return query;
        }
        return order == Order.OLDEST_FIRST
                ? query.between(cursor.lastSeq(), query.upToSeq())
                : query.between(query.afterSeq(), cursor.lastSeq() - 1);
    }

    private List<Candidate> list(EmailQuery which, Order order) {
        return transactions.manage(repository -> repository.losses().candidates(which, order, LISTED_AT_ONCE));
    }
}
