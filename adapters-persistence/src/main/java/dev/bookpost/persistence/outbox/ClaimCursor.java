package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a claim continue where the previous one ended. While another transaction holds an old snapshot, as a backup
 * does, the index entries of sent emails cannot be removed, and starting at the beginning would read all of them.
 *
 * <p>An email can appear behind the cursor, for example through a late commit. So the search starts again from the
 * beginning twice a second, and whenever the cursor does not fill a batch.
 */
@NullMarked
public final class ClaimCursor {

    private static final long RESTART_AFTER = TimeUnit.MILLISECONDS.toNanos(500);

    private record Position(Condition after, long startedAt) {}

    /** Urgent and bulk emails are searched separately. */
    private final Map<Boolean, Position> byBulk = new ConcurrentHashMap<>();

    /** Runs the query, which locks up to {@code limit} rows that match a condition, in the order of the due index. */
    List<Record> next(boolean bulk, int limit, Function<Condition, List<Record>> query) {
        Condition ofPriority = bulk
                ? DSL.condition(EMAIL_OUTBOX.BULK)
                : DSL.condition(EMAIL_OUTBOX.BULK).not();
        Position position = byBulk.remove(bulk);
        long now = System.nanoTime();
        if (position != null && now - position.startedAt() < RESTART_AFTER) {
            List<Record> rows = query.apply(ofPriority.and(position.after()));
            if (rows.size() == limit) {
                return remember(bulk, rows, position.startedAt());
            }
        }
        List<Record> rows = query.apply(ofPriority);
        return rows.size() == limit ? remember(bulk, rows, System.nanoTime()) : rows;
    }

    private List<Record> remember(boolean bulk, List<Record> rows, long startedAt) {
        if (!rows.isEmpty()) {
            Record last = rows.getLast();
            Condition after = DSL.row(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.SEQ)
                    .gt(last.get(EMAIL_OUTBOX.NEXT_ATTEMPT_AT), last.get(EMAIL_OUTBOX.SEQ));
            byBulk.put(bulk, new Position(after, startedAt));
        }
        return rows;
    }
}
