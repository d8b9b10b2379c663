package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Wait;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record3;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** The marks of waiting emails in PostgreSQL. */
@NullMarked
record JooqWaits(DSLContext db) implements WaitRepository, DelayRule.Source {
    /** A requeue makes the email due anew, which outdates its mark. */
    static final Condition HAS_CURRENT_MARK = EMAIL_OUTBOX.WAITING_SINCE.ge(EMAIL_OUTBOX.DUE_AT);

    /** Only the index of expiries may serve it. */
    static final Condition HAS_EXPIRED = EMAIL_OUTBOX
            .EXPIRES_AT
            .lt(currentInstant())
            .andNot(EMAIL_OUTBOX.DEAD)
            .and(ClaimQueries.hiddenFromPlanner(EMAIL_OUTBOX.LEASE.isNull()));

    private static final Field<Instant> LONG_AGO = ago(DelayedEmails.AFTER);

    private static Field<Instant> ago(Duration time) {
        return currentInstant().sub(DayToSecond.valueOf(time));
    }

    @Override
    public void save(Collection<Mail> mails, Wait wait) {
        JooqOutboxRepository.save(db, mails, wait);
    }

    @Override
    public Map<UUID, Position> positionsOf(Collection<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.BULK, EMAIL_OUTBOX.SEQ)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids))
                .fetchMap(Record3::value1, row -> new Position(row.value2(), row.value3()));
    }

    @Override
    public int wake(int firstParty, int lastParty, int limit) {
        return wake(EMAIL_OUTBOX.WAIT_PARTY.between(firstParty, lastParty), limit);
    }

    private int wake(Condition which, int limit) {
        Condition isAway = EMAIL_OUTBOX.STATE.eq(MailState.PENDING.name()).andNot(ClaimQueries.IS_DUE);
        return db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant())
                .set(EMAIL_OUTBOX.WAIT_PARTY, Wait.NOT_HELD)
                .where(EMAIL_OUTBOX.ID.eq(DSL.any(DSL.array(DSL.select(EMAIL_OUTBOX.ID)
                        .from(EMAIL_OUTBOX)
                        .where(which, ClaimQueries.hiddenFromPlanner(isAway))
                        .orderBy(EMAIL_OUTBOX.WAIT_PARTY, EMAIL_OUTBOX.WAITING_SINCE)
                        .limit(limit)
                        .forUpdate()
                        .skipLocked()))))
                .execute();
    }

    @Override
    public List<Mail> lockExpired(int limit) {
        return db.select(MailRows.COLUMNS)
                .select(ClaimQueries.READ_AT)
                .from(EMAIL_OUTBOX)
                .where(HAS_EXPIRED, ClaimQueries.HAS_KNOWN_VERSION)
                .orderBy(EMAIL_OUTBOX.EXPIRES_AT)
                .limit(limit)
                .forUpdate()
                .skipLocked()
                .fetch(row -> MailRows.toMail(row::get, "", row.get(ClaimQueries.READ_AT), false));
    }

    DelayedEmails delayed() {
        return DelayRule.apply(this);
    }

    @Override
    public List<DelayRule.Marked> marked() {
        return marked(EMAIL_OUTBOX.WAITING_SINCE.lt(LONG_AGO), DSL.noCondition());
    }

    /** Returns the live emails with a current mark from this period that also meet the other condition. */
    List<DelayRule.Marked> marked(Condition period, Condition also) {
        return db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.WAIT_CAUSE)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.WAIT_PARTY.isNotNull(), period, HAS_CURRENT_MARK)
                .andNot(EMAIL_OUTBOX.DEAD)
                .and(also)
                .orderBy(EMAIL_OUTBOX.WAIT_PARTY.desc())
                .limit(Overview.MOST_COUNTED)
                .fetch(Records.mapping(DelayRule.Marked::new));
    }

    @Override
    public boolean isSending() {
        return db.select(EMAIL_HISTORY.FINISHED_AT)
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.FINISHED_AT.gt(LONG_AGO), EMAIL_HISTORY.STATE.eq(MailState.SENT.name()))
                .orderBy(EMAIL_HISTORY.FINISHED_AT.desc())
                .limit(1)
                .fetch()
                .isNotEmpty();
    }

    @Override
    public int countOthersDue() {
        return countUntried(
                DSL.noCondition(), EMAIL_OUTBOX.DUE_AT.lt(LONG_AGO), EMAIL_OUTBOX.WAITING_SINCE.ge(LONG_AGO));
    }

    /** Counts the due emails at the front of this part of the queue that have used no attempt, and have no mark or a recent one. */
    int countUntried(Condition part, Condition isDue, Condition hasRecentMark) {
        Table<?> front = DSL.select(EMAIL_OUTBOX.DUE_AT, EMAIL_OUTBOX.WAITING_SINCE, EMAIL_OUTBOX.ATTEMPT_COUNT)
                .from(EMAIL_OUTBOX)
                .where(ClaimQueries.IS_WAITING, part)
                .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT)
                .limit(Overview.MOST_COUNTED)
                .asTable(EMAIL_OUTBOX);
        return db.fetchCount(
                front,
                isDue,
                EMAIL_OUTBOX.ATTEMPT_COUNT.eq(0),
                EMAIL_OUTBOX.WAITING_SINCE.isNull().or(hasRecentMark));
    }

    @Override
    public List<List<Attempt>> logsOf(List<UUID> ids) {
        return db.select(EMAIL_OUTBOX.LOG)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids))
                .fetch(row -> StoredJson.readLog(row.value1().data()));
    }
}
