package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jooq.DSLContext;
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

    /** A place in the index of due emails. */
    record Position(OffsetDateTime time, long seq) {

        /** The driver sends this time as minus infinity. */
        static final Position START = new Position(OffsetDateTime.MIN, Long.MIN_VALUE);

        static Position of(ResultRow row) {
            Instant time = row.get(EMAIL_OUTBOX.NEXT_ATTEMPT_AT);
            return time.isBefore(Instant.EPOCH)
                    ? START
                    : new Position(time.atOffset(ZoneOffset.UTC), row.get(EMAIL_OUTBOX.SEQ));
        }
    }

    /** A locked email. If it is large, its contents are still empty. */
    record Found(Mail mail, int bytes, Position position) {}

    private record Scan(Position reached, long startedAt) {}

    /** Urgent and bulk emails have separate queries. */
    private final Map<SqlTemplate, Scan> scans = new ConcurrentHashMap<>();

    private final LongSupplier clock;
    private final ParkedGroups parkedGroups;

    public ClaimCursor() {
        this(System::nanoTime);
    }

    /** Takes a monotonic clock in nanoseconds. */
    public ClaimCursor(LongSupplier clock) {
        this.clock = clock;
        parkedGroups = new ParkedGroups(clock);
    }

    /** Brings back the parked emails whose turn is near. They appear behind the cursor, so it starts again. */
    void unpark(DSLContext db) {
        if (parkedGroups.unparkNext(db, !scans.isEmpty())) {
            scans.clear();
        }
    }

    /** Continues the scan of a query. The function runs it, and locks up to {@code limit} emails after a position. */
    List<Found> next(SqlTemplate query, int limit, Function<Position, List<Found>> lockAfter) {
        Scan scan = scans.remove(query);
        List<Found> found = List.of();
        if (scan != null && limit > 1 && clock.getAsLong() - scan.startedAt() < RESTART_AFTER) {
            found = lockAfter.apply(scan.reached());
        }
        if (scan == null || found.size() < limit) {
            found = lockAfter.apply(Position.START);
            scan = new Scan(Position.START, clock.getAsLong());
        }
        // A claim of one follows a failed claim, which was rolled back, and must find the same email every time.
        if (limit > 1 && found.size() == limit) {
            scans.put(query, new Scan(found.getLast().position(), scan.startedAt()));
        }
        return found;
    }
}
