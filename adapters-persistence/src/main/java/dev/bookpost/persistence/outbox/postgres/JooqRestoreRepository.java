package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.tables.OutboxControl.OUTBOX_CONTROL;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.persistence.outbox.sql.RestoreTables;
import dev.bookpost.persistence.outbox.sql.Savepoints;
import dev.bookpost.persistence.outbox.sql.SqlRestoreRepository;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.SelectConditionStep;
import org.jooq.Table;
import org.jooq.UpdateSetMoreStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Recognises and records restores in PostgreSQL. */
@NullMarked
final class JooqRestoreRepository extends SqlRestoreRepository {

    static final Condition IS_SET_ASIDE = RestoreTables.isSetAside(
            EMAIL_OUTBOX.STATE, EMAIL_OUTBOX.REASON, EMAIL_OUTBOX.SET_ASIDE_AT, EMAIL_OUTBOX.DUE_AT);

    /** The same for the view of all emails, which lacks the mark. The planner cannot turn a count into a join that reads the queue. */
    private static final Condition IS_SET_ASIDE_IN_VIEW = EMAIL.STATE
            .eq(DSL.inline(MailState.DEAD.name()))
            .and(DSL.field(DSL.selectCount().from(EMAIL_OUTBOX).where(EMAIL_OUTBOX.ID.eq(EMAIL.ID), IS_SET_ASIDE))
                    .gt(0));

    private static final RestoreTables TABLES = new RestoreTables(
            new RestoreTables.Queue(
                    EMAIL_OUTBOX.ID,
                    EMAIL_OUTBOX.SEQ,
                    EMAIL_OUTBOX.STATE,
                    EMAIL_OUTBOX.ENQUEUED_AT,
                    EMAIL_OUTBOX.DUE_AT,
                    EMAIL_OUTBOX.NEXT_ATTEMPT_AT,
                    IS_SET_ASIDE),
            DispatcherReports.HEARTBEATS,
            JooqResendRepository.TABLES);

    JooqRestoreRepository(DSLContext db) {
        super(db, TABLES);
    }

    /** Returns the filter's condition for the view of all emails. */
    static Condition matches(EmailQuery.Restored filter) {
        return RestoreTables.matches(filter, IS_SET_ASIDE_IN_VIEW);
    }

    @Override
    public boolean isPausedByRestore() {
        return Savepoints.readIfPermitted(
                db, () -> db.fetchExists(OUTBOX_CONTROL, OUTBOX_CONTROL.PAUSE_REASON.eq(PAUSED_BY_RESTORE)), false);
    }

    @Override
    public int countStillQueued() {
        return db.fetchCount(DSL.selectOne()
                .from(EMAIL_OUTBOX)
                .where(
                        DSL.condition(EMAIL_OUTBOX.UNCERTAIN),
                        DSL.condition(EMAIL_OUTBOX.DEAD).not())
                .and(DSL.least(EMAIL_OUTBOX.DUE_AT, EMAIL_OUTBOX.NEXT_ATTEMPT_AT)
                        .le(JooqResendRepository.RESTORED_AT)) // a requeue makes an email due anew
                .limit(Overview.MOST_COUNTED));
    }

    @Override
    protected Table<?> queueInOrder() {
        return EMAIL_OUTBOX;
    }

    @Override
    protected Table<?> queueById() {
        return EMAIL_OUTBOX;
    }

    @Override
    protected SelectConditionStep<?> selectDeadUpTo(Instant time) {
        return DSL.selectOne()
                .from(EMAIL_OUTBOX)
                .where(DSL.condition(EMAIL_OUTBOX.DEAD), EMAIL_OUTBOX.NEXT_ATTEMPT_AT.le(time));
    }

    @Override
    protected UpdateSetMoreStep<?> startSettingAside(Instant time) {
        return db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.DEAD, true)
                .set(EMAIL_OUTBOX.REASON, DetectedRestore.REASON.name())
                .set(EMAIL_OUTBOX.UNCERTAIN, true)
                .set(EMAIL_OUTBOX.SET_ASIDE_AT, time)
                .setNull(EMAIL_OUTBOX.LEASE)
                .setNull(EMAIL_OUTBOX.PUBLISHED_AT)
                .setNull(EMAIL_OUTBOX.PUBLISHED_POSITION)
                .set(EMAIL_OUTBOX.REPUBLISH_COUNT, 0)
                .setNull(EMAIL_OUTBOX.WAIT_CAUSE)
                .setNull(EMAIL_OUTBOX.WAIT_PARTY)
                .setNull(EMAIL_OUTBOX.WAITING_SINCE);
    }

    @Override
    protected Condition isSetAsideAmongAll() {
        return IS_SET_ASIDE_IN_VIEW;
    }
}
