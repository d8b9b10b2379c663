package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Wait;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Record3;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The marks of waiting emails in MySQL, MariaDB and H2. */
@NullMarked
record MysqlWaits(DSLContext db) implements WaitRepository, DelayRule.Source {
    /** A requeue makes the email due anew, which outdates its mark. */
    static final Condition HAS_CURRENT_MARK = EMAIL.WAITING_SINCE.ge(EMAIL.DUE_AT);

    private static final Condition IS_AWAY =
            EMAIL.STATE.eq(MailState.PENDING.name()).andNot(Lane.IS_DUE);
    private static final Condition HAS_EXPIRED = DSL.and(
            EMAIL.LANE.in(Lane.URGENT.name(), Lane.BULK.name(), Lane.SENDING.name()),
            EMAIL.EXPIRES_AT.lt(Sql.NOW),
            EMAIL.LEASE.isNull());

    private static final Field<Instant> LONG_AGO = Sql.ago(DelayedEmails.AFTER);

    /** Returns the assignments that write a mark, or none for null. */
    static Map<Field<?>, Field<?>> columns(@Nullable Wait wait) {
        if (wait == null) {
            return Map.of();
        }
        if (wait.equals(Wait.NONE)) {
            return Map.of(
                    EMAIL.WAIT_CAUSE,
                    DSL.inline(null, EMAIL.WAIT_CAUSE),
                    EMAIL.WAIT_PARTY,
                    DSL.inline(null, EMAIL.WAIT_PARTY),
                    EMAIL.WAITING_SINCE,
                    DSL.inline(null, EMAIL.WAITING_SINCE));
        }
        return Map.of(
                EMAIL.WAIT_CAUSE,
                DSL.val(wait.cause()),
                EMAIL.WAIT_PARTY,
                DSL.val(wait.party()),
                EMAIL.WAITING_SINCE,
                DSL.when(HAS_CURRENT_MARK, EMAIL.WAITING_SINCE).else_(Sql.NOW));
    }

    @Override
    public void save(Collection<Mail> mails, Wait wait) {
        new EmailWrites(db).save(mails, wait);
    }

    @Override
    public Map<UUID, Position> positionsOf(Collection<UUID> ids) {
        return db.select(EMAIL.ID, EMAIL.BULK, EMAIL.SEQ)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .fetchMap(Record3::value1, row -> new Position(row.value2(), row.value3()));
    }

    @Override
    public int wake(int firstParty, int lastParty, int limit) {
        Condition isOfParty = EMAIL.WAIT_PARTY.between(firstParty, lastParty);
        return wake(
                db.select(EMAIL.ID)
                        .from(index())
                        .where(isOfParty, IS_AWAY)
                        .orderBy(EMAIL.WAIT_PARTY, EMAIL.WAITING_SINCE)
                        .limit(limit)
                        .fetch(EMAIL.ID),
                isOfParty);
    }

    private int wake(List<UUID> ids, Condition condition) {
        List<UUID> locked = Sql.lockAvailable(db, EMAIL.ID, ids, condition.and(IS_AWAY));
        return locked.isEmpty()
                ? 0
                : db.update(Sql.byKey(db, EMAIL))
                        .set(EMAIL.NEXT_ATTEMPT_AT, Sql.NOW)
                        .set(EMAIL.WAIT_PARTY, Wait.NOT_HELD)
                        .where(EMAIL.ID.in(locked))
                        .execute();
    }

    private Table<?> index() {
        return Sql.forceIndex(db, EMAIL, "by_wait");
    }

    @Override
    public List<Mail> lockExpired(int limit) {
        List<UUID> ids = findExpired(Claims.HAS_KNOWN_VERSION, limit);
        return ids.isEmpty()
                ? List.of()
                : Claims.select(db)
                        .where(EMAIL.ID.in(ids), HAS_EXPIRED)
                        .forUpdate()
                        .skipLocked()
                        .fetch(row -> Claims.toMail(row, ""));
    }

    List<UUID> findExpired(Condition which, int limit) {
        return db.select(EMAIL.ID)
                .from(Sql.forceIndex(db, EMAIL, "by_expiry"))
                .where(HAS_EXPIRED, which)
                .limit(limit)
                .fetch(EMAIL.ID);
    }

    DelayedEmails delayed() {
        return DelayRule.apply(this);
    }

    @Override
    public List<DelayRule.Marked> marked() {
        return marked(EMAIL.WAIT_PARTY.ge(Wait.NOT_HELD).and(EMAIL.WAITING_SINCE.lt(LONG_AGO)), DSL.noCondition());
    }

    /** Returns the live emails with a current mark in this range of the index that also meet the other condition. */
    List<DelayRule.Marked> marked(Condition range, Condition also) {
        return db.select(EMAIL.ID, EMAIL.WAIT_CAUSE)
                .from(index())
                .where(range, HAS_CURRENT_MARK, EMAIL.LANE.notIn(Lane.DEAD.name(), Lane.FINISHED.name()), also)
                .orderBy(EMAIL.WAIT_PARTY.desc())
                .limit(Overview.MOST_COUNTED)
                .fetch(Records.mapping(DelayRule.Marked::new));
    }

    @Override
    public boolean isSending() {
        return db.fetchExists(Lane.index(db), OverviewQuery.IS_SENT, EMAIL.NEXT_ATTEMPT_AT.gt(LONG_AGO));
    }

    @Override
    public int countOthersDue() {
        return countUntried(DSL.noCondition(), EMAIL.DUE_AT.lt(LONG_AGO), EMAIL.WAITING_SINCE.ge(LONG_AGO));
    }

    /** Counts the due emails at the front of this part of each lane that have used no attempt, and have no mark or a recent one. */
    int countUntried(Condition part, Condition isDue, Condition hasRecentMark) {
        Field<Boolean> isOther = DSL.field(DSL.and(
                isDue, EMAIL.ATTEMPT_COUNT.eq(0), EMAIL.WAITING_SINCE.isNull().or(hasRecentMark)));
        return Stream.of(Lane.URGENT, Lane.BULK)
                .map(lane -> db.select(isOther)
                        .from(Lane.index(db))
                        .where(lane.hasEmail(), part)
                        .orderBy(EMAIL.NEXT_ATTEMPT_AT)
                        .limit(Overview.MOST_COUNTED)
                        .fetch(Record1::value1))
                .mapToInt(front -> Collections.frequency(front, true))
                .sum();
    }

    @Override
    public List<List<Attempt>> logsOf(List<UUID> ids) {
        return db.select(EMAIL.LOG)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .fetch(row -> StoredJson.readLog(row.value1()));
    }
}
