package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.store.Idleness;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Adds the look for free events to the statement of an idle poll, unless the database user turns out not to have that right. */
@NullMarked
public final class FreeEventsProbe {

    private final Condition hasFreeEvents;
    private volatile boolean isDenied;

    public FreeEventsProbe(SqlEventRepository.Events events) {
        hasFreeEvents = events.hasFree();
    }

    /** Takes what runs the statement with a condition for free events, outside any transaction. */
    public Idleness check(Function<Condition, Idleness> statement) {
        if (!isDenied) {
            try {
                return statement.apply(hasFreeEvents);
            } catch (DataAccessException e) {
                if (!Savepoints.isDenied(e)) {
                    throw e;
                }
            }
        }
        Idleness found = statement.apply(DSL.falseCondition());
        isDenied = true; // only now is it clear which table was refused
        return found;
    }
}
