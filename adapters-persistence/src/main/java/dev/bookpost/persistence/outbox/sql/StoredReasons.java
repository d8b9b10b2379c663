package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Translates between a {@link Reason} and the columns of one table. Release 0.12 cannot read {@code ROLLED_BACK}, so that is
 * stored as {@link #OF_ROLLBACK} with the time of the rollback. A requeue makes the email due anew, which outdates that mark.
 */
@NullMarked
public record StoredReasons(
        Field<String> state, Field<String> stored, Field<Instant> rolledBackAt, Field<Instant> dueAt) {

    /** The bulk requeues of 0.12 skip it too. */
    public static final Reason OF_ROLLBACK = Reason.OPERATOR;

    public Condition isRolledBack() {
        return DSL.and(
                rolledBackAt.isNotNull(),
                rolledBackAt.ge(dueAt),
                state.eq(DSL.inline(MailState.DEAD.name())),
                stored.eq(DSL.inline(OF_ROLLBACK.name())));
    }

    /** Returns the name of the email's {@link Reason}, or null if it has none. */
    public Field<String> name() {
        return DSL.when(isRolledBack(), DSL.inline(Reason.ROLLED_BACK.name())).else_(stored);
    }

    /** Like {@link #name}, for a row that has been read with all four columns. */
    public @Nullable Reason of(Record row) {
        Reason reason = row.get(stored, Reason.class);
        Instant mark = row.get(rolledBackAt);
        boolean isRolledBack = reason == OF_ROLLBACK
                && MailState.DEAD.name().equals(row.get(state))
                && mark != null
                && !mark.isBefore(row.get(dueAt));
        return isRolledBack ? Reason.ROLLED_BACK : reason;
    }

    /** Matches the emails with this reason, or all if it is null. */
    public Condition matches(@Nullable Reason reason) {
        if (reason == null) {
            return DSL.noCondition();
        }
        if (reason == Reason.ROLLED_BACK) {
            return isRolledBack();
        }
        return stored.eq(reason.name()).and(reason == OF_ROLLBACK ? DSL.not(isRolledBack()) : DSL.noCondition());
    }
}
