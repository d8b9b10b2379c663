package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;
import static org.jooq.impl.DSL.*;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.persistence.generated.tables.EmailOutbox;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Query;

/** Where mails go when they are finished, without their contents. */
final class History {

    /** The mail as it leaves the outbox. */
    static final EmailOutbox FINISHED = EMAIL_OUTBOX.as("finished");

    private History() {}

    /** Leaves out the marks of a loss, so that a process that starts before their migrations still writes the history. */
    private static final Field<?>[] FROM_THE_OUTBOX = EMAIL_HISTORY.fieldStream()
            .filter(field -> !field.equals(EMAIL_HISTORY.DISMISSED_AT) && !field.equals(EMAIL_HISTORY.SETTLED))
            .toArray(Field<?>[]::new);

    /** Leaves out the marks of a restore and a rollback, for the same reason. */
    private static final Field<?>[] RETURNED = EMAIL_OUTBOX.fieldStream()
            .filter(field -> !field.equals(EMAIL_OUTBOX.SET_ASIDE_AT) && !field.equals(EMAIL_OUTBOX.ROLLED_BACK_AT))
            .toArray(Field<?>[]::new);

    /** For mails that end while they may be in somebody's hands. */
    static int receive(DSLContext db, Condition which, MailState state, Reason reason) {
        Field<Boolean> mayHaveArrived = field(condition(FINISHED.UNCERTAIN).or(FINISHED.LEASE.isNotNull()));
        return moveQuery(
                        db, which, val(state.name()), val(reason == null ? null : reason.name()),
                        FINISHED.ATTEMPT_COUNT, mayHaveArrived, FINISHED.LOG)
                .execute();
    }

    /** @param attempts may refer, as the two behind it, to the columns of {@link #FINISHED} */
    static Query moveQuery(
            DSLContext db, Condition which, Field<String> state, Field<String> reason,
            Field<Integer> attempts, Field<Boolean> uncertain, Field<JSONB> log) {
        return db.with(name("finished").as(db.deleteFrom(EMAIL_OUTBOX).where(which).returningResult(RETURNED)))
                .insertInto(EMAIL_HISTORY)
                .columns(FROM_THE_OUTBOX)
                .select(select(
                                FINISHED.ID, FINISHED.SEQ, FINISHED.KIND, FINISHED.REFERENCE, FINISHED.GROUP_KEY,
                                FINISHED.RECIPIENT, FINISHED.LOCALE, FINISHED.ENQUEUED_AT, FINISHED.DUE_AT,
                                currentInstant(), attempts, uncertain, state, reason, log, FINISHED.ACT, FINISHED.TRACKING_ID,
                                FINISHED.REFERENCE_TEXT, FINISHED.SUBJECT)
                        .from("finished")); // as plain SQL, or a schema mapping would qualify it
    }
}
