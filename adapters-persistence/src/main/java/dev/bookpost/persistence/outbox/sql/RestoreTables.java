package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Instant;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * One store's columns, for {@link SqlRestoreRepository}.
 *
 * @param all the queued and the finished emails
 */
@NullMarked
public record RestoreTables(Queue queue, Heartbeats heartbeats, ResendTables all) {

    /** The table that holds the unfinished emails. */
    public record Queue(
            TableField<?, UUID> id,
            Field<Long> seq,
            Field<String> state,
            Field<Instant> enqueuedAt,
            Field<Instant> dueAt,
            Field<Instant> nextAttemptAt,
            Condition isSetAside) {}

    /**
     * Returns the condition for an email that is set aside, which is never null. A requeue makes the email due anew, which outdates
     * its mark, so it does not matter which release requeues it.
     */
    public static Condition isSetAside(
            Field<String> state, Field<String> reason, Field<Instant> setAsideAt, Field<Instant> dueAt) {
        return DSL.and(
                state.eq(DSL.inline(MailState.DEAD.name())),
                reason.eq(DSL.inline(DetectedRestore.REASON.name())),
                setAsideAt.isNotNull(),
                setAsideAt.ge(dueAt));
    }

    /** Takes the condition for an email that is set aside. */
    public static Condition matches(EmailQuery.Restored filter, Condition isSetAside) {
        return switch (filter) {
            case ANY -> DSL.noCondition();
            case SET_ASIDE -> isSetAside;
            case OTHERS -> DSL.not(isSetAside);
        };
    }
}
