package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.store.Idleness;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jooq.Condition;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the look for free events to the statement of an idle poll. If the database user lacks that right, it is tried only once a minute,
 * because each refusal costs a statement and a line in the database's log.
 */
@NullMarked
public final class FreeEventsProbe {

    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final Condition hasFreeEvents;
    private final LongSupplier nanoTime;
    private volatile long retryAt;

    public FreeEventsProbe(Condition hasFreeEvents, LongSupplier nanoTime) {
        this.hasFreeEvents = hasFreeEvents;
        this.nanoTime = nanoTime;
        retryAt = nanoTime.getAsLong();
    }

    /** Takes what runs the statement with a condition for free events, outside any transaction. */
    public Idleness check(Function<Condition, Idleness> statement) {
        long now = nanoTime.getAsLong();
        if (now - retryAt < 0) {
            return statement.apply(DSL.falseCondition());
        }
        try {
            return statement.apply(hasFreeEvents);
        } catch (DataAccessException e) {
            if (!Savepoints.isDenied(e)) {
                throw e;
            }
        }
        Idleness found = statement.apply(DSL.falseCondition());
        retryAt = now + RETRY_AFTER.toNanos(); // only now is it clear which table was refused
        return found;
    }
}
