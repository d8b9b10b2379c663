package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_ACT;
import static java.util.Objects.requireNonNull;
import static org.jooq.impl.DSL.currentInstant;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.FailureStart;
import dev.bookpost.domain.outbox.health.Heartbeat;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Record4;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.SelectField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** Finds recent problems in PostgreSQL. */
@NullMarked
record JooqProblems(DSLContext db) implements ProblemRepository {
    private static final DayToSecond DELAY = DayToSecond.valueOf(DelayedEmails.AFTER);

    @Override
    public Instant now() {
        return db.fetchValue(currentInstant());
    }

    @Override
    public List<Death> deadAfter(Instant time) {
        Condition isRolledBack = JooqProvisional.REASONS.isRolledBack();
        return latestDeaths(
                        EMAIL_OUTBOX.NEXT_ATTEMPT_AT,
                        time,
                        DSL.condition(EMAIL_OUTBOX.DEAD).andNot(isRolledBack))
                .unionAll(latestDeaths(EMAIL_OUTBOX.ROLLED_BACK_AT, time, isRolledBack))
                .collect(StoreConventions.deathsNotSetAside());
    }

    private Select<Record4<UUID, String, Instant, Boolean>> latestDeaths(
            Field<Instant> diedAt, Instant after, Condition which) {
        return db.select(
                        EMAIL_OUTBOX.ID,
                        JooqProvisional.REASONS.name(),
                        diedAt,
                        DSL.field(JooqRestoreRepository.IS_SET_ASIDE))
                .from(EMAIL_OUTBOX)
                .where(which, diedAt.gt(after))
                .orderBy(diedAt.desc())
                .limit(Overview.MOST_COUNTED);
    }

    @Override
    public List<Instant> expiredAfter(Instant time) {
        return finishedAfter(time, EMAIL_HISTORY.FINISHED_AT, EMAIL_HISTORY.STATE.eq(MailState.EXPIRED.name()));
    }

    @Override
    public int countQueuedButExpiredAfter(Instant time) {
        return db.fetchCount(queuedButExpiredAfter(time));
    }

    private Select<Record1<UUID>> queuedButExpiredAfter(Instant time) {
        return db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(JooqWaits.HAS_EXPIRED, EMAIL_OUTBOX.EXPIRES_AT.gt(time))
                .orderBy(EMAIL_OUTBOX.EXPIRES_AT)
                .limit(Overview.MOST_COUNTED);
    }

    @Override
    public List<UUID> idsExpiredAfter(Instant time) {
        List<UUID> ids = new ArrayList<>(db.fetchValues(queuedButExpiredAfter(time)));
        ids.addAll(finishedAfter(time, EMAIL_HISTORY.ID, EMAIL_HISTORY.STATE.eq(MailState.EXPIRED.name())));
        return ids;
    }

    @Override
    public int countResentOrDiscardedAfter(Instant time, LoggedAction kind) {
        return db.select(OUTBOX_ACT.MAILS)
                .from(OUTBOX_ACT)
                .where(OUTBOX_ACT.AT.gt(time), OUTBOX_ACT.KIND.eq(kind.name()))
                .limit(Overview.MOST_COUNTED)
                .collect(Collectors.summingInt(Record1::value1));
    }

    @Override
    public List<UUID> sentLate(Instant dueAfter, Instant sentAfter) {
        return finishedAfter(
                sentAfter,
                EMAIL_HISTORY.ID,
                EMAIL_HISTORY
                        .STATE
                        .eq(MailState.SENT.name())
                        .and(EMAIL_HISTORY.DUE_AT.gt(dueAfter))
                        .and(EMAIL_HISTORY.FINISHED_AT.gt(EMAIL_HISTORY.DUE_AT.add(DELAY))));
    }

    /** It reads only the index, unless the column is the id. */
    private <T> List<T> finishedAfter(Instant time, Field<T> column, Condition which) {
        Table<?> latest = DSL.select(new LinkedHashSet<>(List.<SelectField<?>>of(
                        column, EMAIL_HISTORY.FINISHED_AT, EMAIL_HISTORY.STATE, EMAIL_HISTORY.DUE_AT)))
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.FINISHED_AT.gt(time))
                .orderBy(EMAIL_HISTORY.FINISHED_AT.desc())
                .limit(MOST_SEARCHED)
                .asTable(EMAIL_HISTORY);
        return db.select(column)
                .from(latest)
                .where(which)
                .limit(Overview.MOST_COUNTED)
                .fetch(column);
    }

    @Override
    public DelayedEmails delayedAfter(Instant time) {
        Instant from = time.minus(DelayedEmails.AFTER);
        Instant to = now().minus(DelayedEmails.AFTER);
        // While nothing was being sent, emails counted as delayed even before they were marked.
        boolean wasSending = db.select(EMAIL_HISTORY.FINISHED_AT)
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.FINISHED_AT.between(from, time), EMAIL_HISTORY.STATE.eq(MailState.SENT.name()))
                .orderBy(EMAIL_HISTORY.FINISHED_AT)
                .limit(1)
                .fetch()
                .isNotEmpty();
        JooqWaits waits = new JooqWaits(db);
        List<DelayRule.Marked> marked = waits.marked(
                EMAIL_OUTBOX.WAITING_SINCE.between(from, to),
                wasSending ? DSL.noCondition() : EMAIL_OUTBOX.DUE_AT.ge(from).or(EMAIL_OUTBOX.ATTEMPT_COUNT.gt(0)));
        return DelayRule.applyToSome(waits, marked, () -> countOthersDue(from, to));
    }

    private int countOthersDue(Instant from, Instant to) {
        return new JooqWaits(db)
                .countUntried(
                        EMAIL_OUTBOX.NEXT_ATTEMPT_AT.ge(from),
                        EMAIL_OUTBOX.DUE_AT.between(from, to),
                        EMAIL_OUTBOX.WAITING_SINCE.gt(to));
    }

    @Override
    public List<List<Attempt>> logsOf(List<UUID> ids) {
        return db.select(EMAIL.LOG)
                .from(EMAIL)
                .where(EMAIL.ID.in(ids))
                .fetch(row -> StoredJson.readLog(row.value1().data()));
    }

    @Override
    public UndeliveredList undeliveredAfter(Instant time) {
        return new JooqLossRepository(db).openAfter(time, Overview.MOST_COUNTED);
    }

    @Override
    public ResendDeadlines deadlinesOfKept(List<UUID> ids) {
        return new JooqLossRepository(db).deadlinesOfKept(ids);
    }

    @Override
    public Set<UUID> possibleArrivalsAmongDead(List<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids))
                .and(DSL.condition(EMAIL_OUTBOX.UNCERTAIN)
                        .or(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.le(JooqResendRepository.RESTORED_AT)))
                .fetchSet(EMAIL_OUTBOX.ID);
    }

    @Override
    public Set<UUID> uncertainAmongDead(List<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids), DSL.condition(EMAIL_OUTBOX.UNCERTAIN))
                .fetchSet(EMAIL_OUTBOX.ID);
    }

    @Override
    public Map<UUID, String> recipientsOfDead(List<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.RECIPIENT)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids))
                .fetchMap(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.RECIPIENT);
    }

    @Override
    public int countDelivered(Instant from, Instant to, int limit) {
        Table<?> latest = lastFinished(EMAIL_HISTORY.FINISHED_AT.between(from, to), EMAIL_HISTORY.ID);
        Field<Integer> bounces = DSL.field(DSL.selectCount()
                .from(EMAIL_BOUNCE)
                .where(
                        EMAIL_BOUNCE.EMAIL_ID.eq(latest.field(EMAIL_HISTORY.ID)),
                        EMAIL_BOUNCE.TYPE.ne(BounceType.COMPLAINT.name())));
        return db.fetchCount(DSL.selectOne()
                .from(latest)
                .where(hasState(latest, MailState.SENT), bounces.eq(0))
                .limit(limit));
    }

    @Override
    public boolean hasSentAfter(Instant time) {
        Table<?> latest = lastFinished(EMAIL_HISTORY.FINISHED_AT.gt(time), EMAIL_HISTORY.FINISHED_AT);
        return db.fetchExists(latest, hasState(latest, MailState.SENT));
    }

    /** Selects the state and one other column of the emails that finished last in a period. */
    private Table<?> lastFinished(Condition period, Field<?> column) {
        return db.select(column, EMAIL_HISTORY.STATE)
                .from(EMAIL_HISTORY)
                .where(period)
                .orderBy(EMAIL_HISTORY.FINISHED_AT.desc())
                .limit(MOST_SEARCHED)
                .asTable("latest");
    }

    private static Condition hasState(Table<?> emails, MailState state) {
        return requireNonNull(emails.field(EMAIL_HISTORY.STATE)).eq(state.name());
    }

    @Override
    public List<FailureStart> failureStarts() {
        return db.select(DSL.coalesce(EMAIL_OUTBOX.FAILING_SINCE, EMAIL_OUTBOX.WAITING_SINCE), EMAIL_OUTBOX.WAIT_CAUSE)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.WAIT_PARTY.isNotNull(), JooqWaits.HAS_CURRENT_MARK)
                .andNot(EMAIL_OUTBOX.DEAD)
                .orderBy(EMAIL_OUTBOX.WAIT_PARTY.desc())
                .limit(Overview.MOST_COUNTED)
                .fetch(Records.mapping(FailureStart::new));
    }

    @Override
    public List<Heartbeat> heartbeats() {
        return DispatcherReports.heartbeats(db);
    }
}
