package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.store.Idleness;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;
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
    private final InstantSource clock;
    private volatile Instant deniedAt = Instant.EPOCH;

    public FreeEventsProbe(Condition hasFreeEvents, InstantSource clock) {
        this.hasFreeEvents = hasFreeEvents;
        this.clock = clock;
    }

    /** Takes what runs the statement with a condition for free events, outside any transaction. */
    public Idleness check(Function<Condition, Idleness> statement) {
        Instant now = clock.instant();
        if (Duration.between(deniedAt, now).abs().compareTo(RETRY_AFTER) < 0) { // the clock may have been set back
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
        deniedAt = now; // only now is it clear which table was refused
        return found;
    }
}
