package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.ACT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DISPATCHER;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.FailureStart;
import dev.bookpost.domain.outbox.health.Heartbeat;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Record4;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Finds recent problems in MySQL, MariaDB and H2, where {@code next_attempt_at} is the time at which an email ended. */
@NullMarked
record MysqlProblems(DSLContext db) implements ProblemRepository {
    @Override
    public Instant now() {
        return db.fetchValue(Sql.NOW);
    }

    @Override
    public List<Death> deadAfter(Instant time) {
        Condition isRolledBack = MysqlProvisional.REASONS.isRolledBack();
        return latestDeaths(
                        Lane.index(db),
                        EMAIL.NEXT_ATTEMPT_AT,
                        time,
                        Lane.DEAD.hasEmail().andNot(isRolledBack))
                .unionAll(latestDeaths(MysqlProvisional.rollbackIndex(db), EMAIL.ROLLED_BACK_AT, time, isRolledBack))
                .collect(StoreConventions.deathsNotSetAside());
    }

    private Select<Record4<UUID, String, Instant, Boolean>> latestDeaths(
            Table<?> index, Field<Instant> diedAt, Instant after, Condition which) {
        return db.select(
                        EMAIL.ID,
                        MysqlProvisional.REASONS.name(),
                        diedAt,
                        DSL.field(MysqlRestoreRepository.IS_SET_ASIDE))
                .from(index)
                .where(which, diedAt.gt(after))
                .orderBy(diedAt.desc())
                .limit(Overview.MOST_COUNTED);
    }

    @Override
    public List<Instant> expiredAfter(Instant time) {
        return finishedAfter(time, EMAIL.NEXT_ATTEMPT_AT, EMAIL.STATE.eq(MailState.EXPIRED.name()));
    }

    @Override
    public int countQueuedButExpiredAfter(Instant time) {
        return queuedButExpiredAfter(time).size();
    }

    private List<UUID> queuedButExpiredAfter(Instant time) {
        return new MysqlWaits(db).findExpired(EMAIL.EXPIRES_AT.gt(time), Overview.MOST_COUNTED);
    }

    @Override
    public List<UUID> idsExpiredAfter(Instant time) {
        List<UUID> ids = new ArrayList<>(queuedButExpiredAfter(time));
        ids.addAll(finishedAfter(time, EMAIL.ID, EMAIL.STATE.eq(MailState.EXPIRED.name())));
        return ids;
    }

    @Override
    public int countResentOrDiscardedAfter(Instant time, LoggedAction kind) {
        return db.select(ACT.MAILS)
                .from(ACT)
                .where(ACT.ACTED_AT.gt(time), ACT.KIND.eq(kind.name()))
                .limit(Overview.MOST_COUNTED)
                .collect(Collectors.summingInt(Record1::value1));
    }

    @Override
    public List<UUID> sentLate(Instant dueAfter, Instant sentAfter) {
        Field<Long> micros = EMAIL.NEXT_ATTEMPT_AT.coerce(Long.class).minus(EMAIL.DUE_AT.coerce(Long.class));
        return finishedAfter(
                sentAfter,
                EMAIL.ID,
                OverviewQuery.IS_SENT
                        .and(EMAIL.DUE_AT.gt(dueAfter))
                        .and(micros.gt(TimeUnit.MICROSECONDS.convert(DelayedEmails.AFTER))));
    }

    private <T> List<T> finishedAfter(Instant time, Field<T> column, Condition which) {
        Field<T> value = DSL.field(DSL.name("found"), column.getDataType());
        Field<Boolean> matches = DSL.field(DSL.name("is_match"), Boolean.class);
        return db.select(value)
                .from(DSL.select(column.as(value), DSL.field(which).as(matches))
                        .from(Lane.index(db))
                        .where(Lane.FINISHED.hasEmail(), EMAIL.NEXT_ATTEMPT_AT.gt(time))
                        .orderBy(EMAIL.NEXT_ATTEMPT_AT.desc())
                        .limit(MOST_SEARCHED)
                        .asTable("latest"))
                .where(matches)
                .limit(Overview.MOST_COUNTED)
                .fetch(value);
    }

    @Override
    public DelayedEmails delayedAfter(Instant time) {
        Instant from = time.minus(DelayedEmails.AFTER);
        Instant to = now().minus(DelayedEmails.AFTER);
        // While nothing was being sent, emails counted as delayed even before they were marked.
        boolean wasSending =
                db.fetchExists(Lane.index(db), OverviewQuery.IS_SENT, EMAIL.NEXT_ATTEMPT_AT.between(from, time));
        MysqlWaits waits = new MysqlWaits(db);
        List<DelayRule.Marked> marked = waits.marked(
                EMAIL.WAIT_PARTY.isNotNull().and(EMAIL.WAITING_SINCE.between(from, to)),
                wasSending ? DSL.noCondition() : EMAIL.DUE_AT.ge(from).or(EMAIL.ATTEMPT_COUNT.gt(0)));
        return DelayRule.applyToSome(waits, marked, () -> countOthersDue(from, to));
    }

    private int countOthersDue(Instant from, Instant to) {
        return new MysqlWaits(db)
                .countUntried(
                        EMAIL.NEXT_ATTEMPT_AT.ge(from), EMAIL.DUE_AT.between(from, to), EMAIL.WAITING_SINCE.gt(to));
    }

    @Override
    public List<List<Attempt>> logsOf(List<UUID> ids) {
        return new MysqlWaits(db).logsOf(ids);
    }

    @Override
    public UndeliveredList undeliveredAfter(Instant time) {
        return new MysqlLossRepository(db).openAfter(time, Overview.MOST_COUNTED);
    }

    @Override
    public ResendDeadlines deadlinesOfKept(List<UUID> ids) {
        return new MysqlLossRepository(db).deadlinesOfKept(ids);
    }

    /** Returns the times at which any email was discarded. The index has the state, but not the reason. */
    List<Instant> timesOfDiscardsAfter(Instant time) {
        Table<?> latest = lastFinished(EMAIL.NEXT_ATTEMPT_AT.gt(time), EMAIL.NEXT_ATTEMPT_AT);
        Field<Instant> at = latest.field(EMAIL.NEXT_ATTEMPT_AT);
        return db.selectDistinct(at)
                .from(latest)
                .where(hasState(latest, MailState.DISCARDED))
                .orderBy(at.desc())
                .limit(Overview.MOST_COUNTED)
                .fetch(at);
    }

    @Override
    public Set<UUID> possibleArrivalsAmongDead(List<UUID> ids) {
        return db.select(EMAIL.ID)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .and(EMAIL.UNCERTAIN
                        .eq(true)
                        .or(MysqlResendRepository.TABLES.attempts().endedBeforeRestore()))
                .fetchSet(EMAIL.ID);
    }

    @Override
    public Set<UUID> uncertainAmongDead(List<UUID> ids) {
        return db.select(EMAIL.ID)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids), EMAIL.UNCERTAIN.eq(true))
                .fetchSet(EMAIL.ID);
    }

    @Override
    public Map<UUID, String> recipientsOfDead(List<UUID> ids) {
        return db.select(EMAIL.ID, EMAIL.RECIPIENT)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(ids))
                .fetchMap(EMAIL.ID, EMAIL.RECIPIENT);
    }

    @Override
    public int countDelivered(Instant from, Instant to, int limit) {
        Table<?> latest = lastFinished(EMAIL.NEXT_ATTEMPT_AT.between(from, to), EMAIL.ID);
        Field<Integer> bounces = DSL.field(DSL.selectCount()
                .from(BOUNCE)
                .where(BOUNCE.EMAIL_ID.eq(latest.field(EMAIL.ID)), BOUNCE.TYPE.ne(BounceType.COMPLAINT.name())));
        return db.fetchCount(DSL.selectOne()
                .from(latest)
                .where(hasState(latest, MailState.SENT), bounces.eq(0))
                .limit(limit));
    }

    @Override
    public boolean hasSentAfter(Instant time) {
        Table<?> latest = lastFinished(EMAIL.NEXT_ATTEMPT_AT.gt(time), EMAIL.NEXT_ATTEMPT_AT);
        return db.fetchExists(latest, hasState(latest, MailState.SENT));
    }

    /** Selects the state and one other column of the emails that finished last in a period. */
    private Table<?> lastFinished(Condition period, Field<?> column) {
        return db.select(column, EMAIL.STATE)
                .from(Lane.index(db))
                .where(Lane.FINISHED.hasEmail(), period)
                .orderBy(EMAIL.NEXT_ATTEMPT_AT.desc())
                .limit(MOST_SEARCHED)
                .asTable("latest");
    }

    private static Condition hasState(Table<?> emails, MailState state) {
        return requireNonNull(emails.field(EMAIL.STATE)).eq(state.name());
    }

    @Override
    public List<FailureStart> failureStarts() {
        return db.select(DSL.coalesce(EMAIL.FAILING_SINCE, EMAIL.WAITING_SINCE), EMAIL.WAIT_CAUSE)
                .from(Sql.forceIndex(db, EMAIL, "by_wait"))
                .where(EMAIL.WAIT_PARTY.isNotNull(), MysqlWaits.HAS_CURRENT_MARK)
                .and(EMAIL.LANE.notIn(Lane.DEAD.name(), Lane.FINISHED.name()))
                .orderBy(EMAIL.WAIT_PARTY.desc())
                .limit(Overview.MOST_COUNTED)
                .fetch(Records.mapping(FailureStart::new));
    }

    @Override
    public List<Heartbeat> heartbeats() {
        return db.select(
                        DISPATCHER.RELAY_STATE.convertFrom(RelayState::valueOf),
                        DSL.field(DISPATCHER.SEEN_AT.gt(Sql.NOW)))
                .from(DISPATCHER)
                .where(Statistics.IS_RUNNING)
                .fetch(Records.mapping(Heartbeat::new));
    }
}
