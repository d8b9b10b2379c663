package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.domain.outbox.health.Overview.MOST_COUNTED;
import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.generated.Tables.EMAIL_CAPTURE;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;
import static org.jooq.Records.mapping;
import static org.jooq.impl.DSL.*;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.bounces.SuppressionRepository;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.health.BusyRecipient;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.Overview.DeadGroup;
import dev.bookpost.domain.outbox.health.Overview.Minute;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.search.RecipientPatterns;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadMail;
import dev.bookpost.persistence.outbox.sql.JooqCaptures;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import dev.bookpost.persistence.outbox.sql.RestoreTables;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.DatePart;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Select;
import org.jooq.SelectField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jooq.types.DayToSecond;

/** @param origin the mark for copies of unmarked emails */
public record JooqOperatorRepository(DSLContext db, Origin origin) implements OperatorRepository {

    private static final Condition IS_DEAD = EMAIL_OUTBOX.STATE.eq(nameOf(MailState.DEAD));
    private static final Condition WAITS = ClaimQueries.IS_WAITING;
    private static final Condition IS_DUE = WAITS.and(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.le(currentInstant()));
    private static final Condition IS_RETRIED = EMAIL_OUTBOX.FAILING_SINCE.isNotNull().and(not(EMAIL_OUTBOX.DEAD));
    private static final DayToSecond HOUR = DayToSecond.valueOf(Duration.ofHours(1));
    /** Those too that wait after a rejection. The second condition has an index; only retry-for waits for longer. */
    private static final Condition HAS_BEEN_DUE = WAITS.and(EMAIL_OUTBOX.DUE_AT.le(currentInstant()))
            .and(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.lt(currentInstant().add(HOUR)));

    public JooqOperatorRepository(DSLContext db) {
        this(db, Origin.UNMARKED);
    }

    @Override
    public Page<TrackedMail> search(EmailQuery query,  Page.Request page) {
        Long after = page.after() == null ? null : StoreConventions.parseCursor(page.after());
        List<TrackedMail> mails = JooqOutbox.selectTracked(db)
                .where(matches(query))
                .and(isNullOr(after, EMAIL.SEQ::lt))
                .orderBy(EMAIL.SEQ.desc())
                .limit(page.limit() + 1)
                .fetch(JooqOutbox::toTrackedMail);
        return Page.of(mails, page, mail -> String.valueOf(mail.seq()));
    }

    @Override
    public int count(EmailQuery query,  int limit) {
        return db.fetchValue(countUpTo(EMAIL, matches(query), limit));
    }

    private static Condition isOneOf(Set<MailState> states) {
        return isNullOr(states, any -> EMAIL.STATE.in(any.stream().map(JooqOperatorRepository::nameOf).toList()));
    }

    static Condition matches(EmailQuery query) {
        return isOneOf(query.states())
                .and(matches(query, EMAIL))
                .and(JooqRestoreRepository.matches(query.restored()));
    }

    /** @param mails a table with the columns of {@code EMAIL} */
    private static Condition matches(EmailQuery query, Table<?> mails) {
        return isNullOr(query.kind(), mails.field(EMAIL.KIND)::eq)
                .and(isNullOr(query.recipients(), any -> isOneOf(any, mails.field(EMAIL.RECIPIENT))))
                .and(isNullOr(query.reference(), mails.field(EMAIL.REFERENCE)::eq))
                .and(isNullOr(query.since(), mails.field(EMAIL.ENQUEUED_AT)::ge))
                .and(StoreConventions.otherConditions(
                        query, mails.field(EMAIL.ID), mails.field(EMAIL.SEQ), mails.field(EMAIL.ENQUEUED_AT),
                        JooqProvisional.reasonsIn(mails)));
    }

    /** As a pattern and not by "starts with": only that uses the index. */
    private static Condition isOneOf(Collection<String> recipients, Field<String> recipient) {
        return or(recipients.stream()
                        .filter(beginning -> beginning.endsWith("*"))
                        .map(beginning -> recipient.like(beginning.replaceAll("[!%_]", "!$0").replace('*', '%'), '!'))
                        .toList())
                .or(or(recipients.stream().filter(RecipientPatterns::isDomain).map(recipient::endsWith).toList()))
                .or(recipient.eq(any(recipients.toArray(String[]::new))));
    }

    private static Field<Integer> countUpTo(Table<?> table, Condition which, int limit) {
        return field(selectCount().from(selectOne().from(table).where(which).limit(limit)));
    }

    private static <T> Condition isNullOr(T value, Function<T, Condition> condition) {
        return value == null ? noCondition() : condition.apply(value);
    }

    /** Not as a bind value: PostgreSQL must know the state to choose the right index. */
    private static Field<String> nameOf(MailState state) {
        return inline(state.name());
    }

    @Override
    public Optional<TrackedMail> find(UUID id) {
        return JooqOutbox.selectTracked(db).where(EMAIL.ID.eq(id)).fetchOptional(JooqOutbox::toTrackedMail);
    }

    @Override
    public Optional<Mail> findUnfinished(UUID id) {
        return db.select(MailRows.COLUMNS).select(SharedContents.PAYLOAD).from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.eq(id))
                .fetchOptional(row -> MailRows.toMail(
                        row::get, row.get(SharedContents.PAYLOAD).data(), row.get(EMAIL_OUTBOX.DUE_AT), false));
    }

    @Override
    public Instant now() {
        return db.fetchValue(currentInstant());
    }

    @Override
    public List<DeadMail> findDead(DeadFilter filter, long afterSeq, int limit) {
        // The history has no contents, so a sibling is recognised by the start time of the transaction that enqueued it.
        Condition isSibling = EMAIL_OUTBOX.CONTENT_ID.isNotNull()
                .and(EMAIL.ENQUEUED_AT.eq(EMAIL_OUTBOX.ENQUEUED_AT))
                .and(EMAIL.RECIPIENT.ne(EMAIL_OUTBOX.RECIPIENT))
                .and(EMAIL.KIND.eq(EMAIL_OUTBOX.KIND))
                .and(EMAIL.REFERENCE_TEXT.isNotDistinctFrom(EMAIL_OUTBOX.REFERENCE_TEXT));
        Condition isSuperseded = exists(selectOne()
                .from(EMAIL)
                .where(EMAIL.GROUP_KEY.eq(EMAIL_OUTBOX.GROUP_KEY))
                .and(EMAIL.SEQ.gt(EMAIL_OUTBOX.SEQ))
                .andNot(isSibling));
        Condition isSuppressed = exists(selectOne()
                .from(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.eq(EMAIL_OUTBOX.RECIPIENT)));
        List<RequeueRule.Facts> found = db.select(
                        EMAIL_OUTBOX.ID, EMAIL_OUTBOX.SEQ, EMAIL_OUTBOX.EXPIRES_AT, currentInstant(), EMAIL_OUTBOX.GROUP_KEY,
                        field(EMAIL_OUTBOX.GROUP_KEY.isNotNull().and(isSuperseded)), field(isSuppressed))
                .from(EMAIL_OUTBOX)
                .where(IS_DEAD)
                .and(matches(filter.query().among(null), EMAIL_OUTBOX))
                .and(isNullOr(filter.query().ids(), JooqOutboxRepository::isOneOf)) // an array can hold any number
                .and(RestoreTables.matches(filter.query().restored(), JooqRestoreRepository.IS_SET_ASIDE))
                .and(isNullOr(filter.deadBefore(), EMAIL_OUTBOX.NEXT_ATTEMPT_AT::lt))
                .and(EMAIL_OUTBOX.SEQ.gt(afterSeq))
                .orderBy(EMAIL_OUTBOX.SEQ)
                .limit(limit)
                .fetch(mapping(RequeueRule.Facts::new));
        return RequeueRule.judge(found, filter, this,
                ids -> JooqOutboxStore.FLOODS.followedOnlyByStopped(db, ids, EMAIL_OUTBOX, isSibling));
    }

    @Override
    public int requeue(Collection<UUID> ids, UUID act, String operator) {
        db.deleteFrom(EMAIL_SUPPRESSION)
                .where(EMAIL_SUPPRESSION.RECIPIENT.in(select(EMAIL_OUTBOX.RECIPIENT)
                        .from(EMAIL_OUTBOX)
                        .where(JooqOutboxRepository.isOneOf(ids))
                        .and(IS_DEAD)))
                .execute();
        int mails = db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.DEAD, false)
                .set(EMAIL_OUTBOX.TRACKING_ID, coalesce( // one that may have arrived keeps its Message-ID
                        EMAIL_OUTBOX.TRACKING_ID, when(not(EMAIL_OUTBOX.UNCERTAIN), DSL.uuid())))
                .setNull(EMAIL_OUTBOX.REASON)
                .set(EMAIL_OUTBOX.ATTEMPT_COUNT, 0)
                .setNull(EMAIL_OUTBOX.FAILING_SINCE)
                .set(EMAIL_OUTBOX.DUE_AT, currentInstant())
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, currentInstant())
                .set(EMAIL_OUTBOX.ACT, act)
                .where(JooqOutboxRepository.isOneOf(ids))
                .and(IS_DEAD)
                .execute();
        return note(act, operator, LoggedAction.REQUEUED, mails);
    }

    @Override
    public int discard(Collection<UUID> ids, UUID act, String operator) {
        Condition isInNoHands = EMAIL_OUTBOX.LEASE.isNull().or(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.lt(currentInstant()));
        return discard(JooqOutboxRepository.isOneOf(ids).and(isInNoHands), act, operator);
    }

    @Override
    public int discardDead(Collection<UUID> ids, UUID act, String operator) {
        return discard(JooqOutboxRepository.isOneOf(ids).and(IS_DEAD), act, operator);
    }

    private int discard(Condition which, UUID act, String operator) {
        db.update(EMAIL_OUTBOX).set(EMAIL_OUTBOX.ACT, act).where(which).execute();
        int mails = History.receive(db, which, MailState.DISCARDED, Reason.OPERATOR);
        return note(act, operator, LoggedAction.DISCARDED, mails);
    }

    /** Once for an act that goes on with more mails; not at all if it changed nothing. */
    private int note(UUID act, String operator, LoggedAction action, int mails) {
        if (mails > 0) {
            new JooqActionLog(db).add(act, operator, action, mails);
        }
        return mails;
    }

    @Override
    public void log(String operator, LoggedAction action) {
        new JooqActionLog(db).add(operator, action);
    }

    @Override
    public List<LogEntry> latestLogEntries(int limit) {
        return new JooqActionLog(db).latest(limit);
    }

    @Override
    public Map<UUID, String> subjects(Collection<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.SUBJECT)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.in(ids), EMAIL_OUTBOX.SUBJECT.isNotNull())
                .unionAll(select(EMAIL_HISTORY.ID, EMAIL_HISTORY.SUBJECT)
                        .from(EMAIL_HISTORY)
                        .where(EMAIL_HISTORY.ID.in(ids), EMAIL_HISTORY.SUBJECT.isNotNull(), EMAIL_HISTORY.RECIPIENT.ne("")))
                .fetchMap(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.SUBJECT);
    }

    @Override
    public Optional<LogEntry> latestLogEntry(UUID mailId) {
        return new JooqActionLog(db).latestAbout(mailId);
    }

    @Override
    public int emailCountOfLogEntry(UUID entry) {
        return new JooqActionLog(db).emailsIn(entry);
    }

    @Override
    public boolean isPaused() {
        return db.fetchExists(OUTBOX_CONTROL, OUTBOX_CONTROL.PAUSED_SINCE.isNotNull());
    }

    @Override
    public void setPaused(boolean paused, String operator) {
        boolean before = isPaused();
        LoggedAction kind = paused ? LoggedAction.PAUSED : before ? LoggedAction.RESUMED : LoggedAction.RETRIED;
        log(operator, kind);
        requestRetry();
        db.update(OUTBOX_CONTROL)
                .set(OUTBOX_CONTROL.PAUSED_SINCE, paused ? currentInstant() : val((Instant) null))
                .execute();
    }

    @Override
    public Stats stats() {
        return db.select(stats(Integer.MAX_VALUE)).fetchSingle().value1();
    }

    /** Each count reads an index alone, however many mails are dead. */
    private static SelectField<Stats> stats(int most) {
        // After a long outage very many are due, but the oldest is among those that leave next.
        Table<?> next = waiting(IS_DUE.and(JooqOutboxRepository.isFirstOfItsGroup()), 1_000);
        Table<?> published = select(EMAIL_OUTBOX.DUE_AT)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.PUBLISHED_AT.isNotNull())
                .orderBy(EMAIL_OUTBOX.PUBLISHED_AT)
                .limit(1_000)
                .asTable(EMAIL_OUTBOX);
        return row(
                        field(selectCount().from(waiting(EMAIL_OUTBOX.STATE.eq(nameOf(MailState.PENDING)), most))),
                        DSL.least(val(most), field(selectCount().from(waiting(IS_DUE, most)))
                                .plus(countUpTo(EMAIL_OUTBOX, ParkedGroups.IS_PARKED.andNot(ClaimQueries.IS_DUE), most))),
                        countUpTo(EMAIL_OUTBOX, EMAIL_OUTBOX.LEASE.isNotNull(), most),
                        countUpTo(EMAIL_OUTBOX, EMAIL_OUTBOX.PUBLISHED_AT.isNotNull(), most),
                        countFailed(most),
                        DSL.greatest(
                        secondsSinceFirst(EMAIL_OUTBOX.DUE_AT, next),
                        secondsSinceFirst(EMAIL_OUTBOX.DUE_AT, published)),
                        field(exists(selectOne().from(OUTBOX_CONTROL).where(OUTBOX_CONTROL.PAUSED_SINCE.isNotNull()))),
                        DispatcherReports.worstState(),
                        field(select(OUTBOX_CONTROL.PAUSED_SINCE).from(OUTBOX_CONTROL)))
                .mapping(Stats::new);
    }

    /** Counts the dead emails that were not rolled back. It subtracts, so that it need not read the rows of the others. */
    private static Field<Integer> countFailed(int most) {
        Field<Integer> rolledBack = field(selectCount().from(EMAIL_OUTBOX).where(JooqProvisional.REASONS.isRolledBack()));
        Field<Long> limit = rolledBack.cast(Long.class).plus(most);
        return field(selectCount().from(selectOne().from(EMAIL_OUTBOX).where(IS_DEAD).limit(limit))).minus(rolledBack);
    }

    private static Field<Integer> secondsSinceFirst(Field<Instant> time, Table<?> mails) {
        return field(select(seconds(currentInstant().minus(min(time)))).from(mails));
    }

    /** 0 if there is no such time. */
    private static Field<Integer> seconds(Field<?> interval) {
        return coalesce(extract(interval, DatePart.EPOCH).cast(SQLDataType.INTEGER), 0); // it has decimals
    }

    /** One statement, for many people may watch. */
    @Override
    public Overview overview(Instant since) {
        Condition isSent = EMAIL_HISTORY.STATE.eq(nameOf(MailState.SENT));
        Table<?> latest = select(EMAIL_HISTORY.DUE_AT, EMAIL_HISTORY.FINISHED_AT)
                .from(EMAIL_HISTORY)
                .where(isSent.and(EMAIL_HISTORY.FINISHED_AT.ge(since)))
                .orderBy(EMAIL_HISTORY.FINISHED_AT.desc())
                .limit(MOST_COUNTED)
                .asTable(EMAIL_HISTORY);
        Table<?> next = waiting(IS_DUE.and(JooqOutboxRepository.isFirstOfItsGroup()), 1);
        Table<?> waiting = select(EMAIL_OUTBOX.DUE_AT)
                .from(waiting(HAS_BEEN_DUE, MOST_COUNTED))
                .unionAll(select(EMAIL_OUTBOX.DUE_AT).from(EMAIL_OUTBOX).where(EMAIL_OUTBOX.LEASE.isNotNull()))
                .unionAll(select(EMAIL_OUTBOX.DUE_AT).from(EMAIL_OUTBOX)
                        .where(IS_RETRIED, EMAIL_OUTBOX.NEXT_ATTEMPT_AT.ge(currentInstant().add(HOUR)))
                        .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT)
                        .limit(MOST_COUNTED))
                .asTable(EMAIL_OUTBOX);
        Field<?> slowest = max(EMAIL_HISTORY.FINISHED_AT.minus(EMAIL_HISTORY.DUE_AT));
        return db.select(
                        stats(MOST_COUNTED), secondsSinceFirst(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, next),
                        secondsSinceFirst(EMAIL_OUTBOX.PUBLISHED_AT, EMAIL_OUTBOX),
                        field(selectCount().from(waiting)), secondsSinceFirst(EMAIL_OUTBOX.DUE_AT, waiting),
                        countUpTo(EMAIL_OUTBOX, IS_RETRIED, MOST_COUNTED),
                        field(selectCount().from(latest)), field(select(seconds(slowest)).from(latest)),
                        minutes(currentInstant().sub(HOUR), isSent), deadGroups(),
                        DispatcherReports.figures())
                .fetchSingle(row -> new Overview(
                        row.value1(), row.value2(), row.value3(), row.value4(), row.value5(), row.value6(),
                        row.value7(), row.value8(), row.value9(), row.value10(), row.value11()));
    }

    @Override
    public List<BusyRecipient> busyRecipients(int emails, Duration period) {
        Instant now = now();
        return JooqOutboxStore.FLOODS.busyRecipients(db, emails, now.minus(period), now);
    }

    @Override
    public DelayedEmails delayed() {
        return new JooqWaits(db).delayed();
    }

    @Override
    public List<UUID> findAbandoned() {
        return db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.LEASE.isNotNull(), EMAIL_OUTBOX.NEXT_ATTEMPT_AT.lt(currentInstant()))
                .limit(MOST_COUNTED)
                .fetch(EMAIL_OUTBOX.ID);
    }

    /** PostgreSQL deletes large values without reading them, so one part is enough. */
    @Override
    public List<List<UUID>> inPortions(List<UUID> ids) {
        return List.of(ids);
    }

    @Override
    public void requestRetry() {
        db.insertInto(OUTBOX_CONTROL).defaultValues().onConflictDoNothing().execute(); // a test cleaner may have removed it
        db.update(OUTBOX_CONTROL).set(OUTBOX_CONTROL.RETRY_AT, currentInstant()).execute();
    }

    @Override
    public OriginRepository origins() {
        return new JooqOrigins(db);
    }

    @Override
    public ProblemRepository problems() {
        return new JooqProblems(db);
    }

    @Override
    public SuppressionRepository suppressions() {
        return new JooqSuppressions(db);
    }

    @Override
    public LossRepository losses() {
        return new JooqLossRepository(db);
    }

    @Override
    public ResendRepository resends() {
        return new JooqResendRepository(db, origin);
    }

    @Override
    public RestoreRepository restores() {
        return new JooqRestoreRepository(db);
    }

    @Override
    public DeliveryRepository deliveries() {
        return new JooqDeliveries(db);
    }

    @Override
    public CaptureRepository captures() {
        return new JooqCaptures(KeyRanges.within(db), JooqOutboxStore.CAPTURES);
    }

    @Override
    public Optional<MailboxStatus.Failure> mailboxFailure() {
        return JooqMailboxStatus.currentFailure(db);
    }

    /** In the order of their index, or PostgreSQL may read all mails to find a few. */
    private static Table<?> waiting(Condition which, int most) {
        return select(EMAIL_OUTBOX.DUE_AT, EMAIL_OUTBOX.NEXT_ATTEMPT_AT)
                .from(EMAIL_OUTBOX)
                .where(WAITS.and(which))
                .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT)
                .limit(most)
                .asTable(EMAIL_OUTBOX);
    }

    private static Field<List<Minute>> minutes(Field<Instant> since, Condition isSent) {
        Field<Instant> at = field(name("at"), SQLDataType.INSTANT);
        Field<Boolean> sent = field(name("sent"), SQLDataType.BOOLEAN);
        Table<?> mails = select(trunc(EMAIL_HISTORY.FINISHED_AT, DatePart.MINUTE).as(at), inline(true).as(sent))
                .from(EMAIL_HISTORY)
                .where(isSent.and(EMAIL_HISTORY.FINISHED_AT.ge(since)))
                .limit(10 * MOST_COUNTED)
                .unionAll(select(trunc(EMAIL_OUTBOX.DUE_AT, DatePart.MINUTE), inline(false))
                        .from(waiting(HAS_BEEN_DUE.and(EMAIL_OUTBOX.DUE_AT.ge(since)), MOST_COUNTED)))
                .asTable("mails");
        return multiset(select(at, DSL.count().filterWhere(sent), DSL.count().filterWhere(not(sent)))
                        .from(mails)
                        .groupBy(at)
                        .orderBy(at))
                .convertFrom(minutes -> minutes.map(mapping(Minute::new)));
    }

    private static Field<List<DeadGroup>> deadGroups() {
        Field<Boolean> isSetAside = field(JooqRestoreRepository.IS_SET_ASIDE).as("is_set_aside");
        Field<String> reason = JooqProvisional.REASONS.name().as(EMAIL_OUTBOX.REASON);
        Function<Condition, Select<Record>> latest = kind -> select(List.of(reason, EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.LOG, isSetAside))
                .from(EMAIL_OUTBOX)
                .where(IS_DEAD, kind)
                .orderBy(EMAIL_OUTBOX.SEQ.desc())
                .limit(MOST_COUNTED);
        // Each kind has its own limit, so that many rollbacks cannot hide a loss.
        Condition isRolledBack = JooqProvisional.REASONS.isRolledBack();
        Table<?> dead = latest.apply(not(isRolledBack)).unionAll(latest.apply(isRolledBack)).asTable(EMAIL_OUTBOX);
        Field<String> reply = jsonbGetAttributeAsText(jsonbGetElement(EMAIL_OUTBOX.LOG, -1), "text");
        return multiset(select(
                                EMAIL_OUTBOX.REASON.convertFrom(Reason::valueOf), DSL.count(),
                                max(EMAIL_OUTBOX.NEXT_ATTEMPT_AT), mode().withinGroupOrderBy(reply))
                        .from(dead)
                        .where(not(isSetAside))
                        .groupBy(EMAIL_OUTBOX.REASON)
                        .orderBy(DSL.count().desc()))
                .convertFrom(groups -> groups.map(mapping(DeadGroup::new)));
    }

    @Override
    public void erase(EmailAddress address) {
        new AddressErasure(KeyRanges.within(db), address).run();
    }

    @Override
    public int forget(Instant before, boolean endsAllDead, int limit) {
        db.deleteFrom(OUTBOX_ACT).where(OUTBOX_ACT.AT.lt(before)).execute();
        db.deleteFrom(OUTBOX_DISPATCHER).where(DispatcherReports.HEARTBEATS.isObsolete(db, before)).execute();
        db.deleteFrom(OUTBOX_MAILBOX_FAILURE).where(OUTBOX_MAILBOX_FAILURE.EXPIRES_AT.lt(before)).execute();
        SharedContents.deleteUnused(db);
        db.deleteFrom(EMAIL_BOUNCE).where(EMAIL_BOUNCE.RECEIVED_AT.lt(before)).execute();
        db.deleteFrom(EMAIL_CAPTURE).where(EMAIL_CAPTURE.CAPTURED_AT.lt(before)).execute();
        int deleted = new ExpiredHistory(db, before).delete(limit);
        // Choosing among dead emails reads their contents, so that waits for the last batch.
        int discarded = !endsAllDead && deleted == limit ? 0 : History.receive(
                db, EMAIL_OUTBOX.ID.in(select(EMAIL_OUTBOX.ID)
                        .from(EMAIL_OUTBOX)
                        .where(IS_DEAD)
                        .and(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.lt(before))
                        .and(endsAllDead ? noCondition() : or(
                                EMAIL_OUTBOX.EXPIRES_AT.lt(currentInstant()), JooqProvisional.REASONS.isRolledBack(),
                                KeptInserts.IS_SENSITIVE, KeptInserts.HAS_TOKEN))
                        .limit(limit)
                        .forUpdate()
                        .skipLocked()),
                MailState.DISCARDED, Reason.TOO_OLD);
        int batch = Math.max(Math.max(deleted, discarded), new JooqDeliveries(db).forget(before, limit));
        return batch == limit ? limit : Math.max(batch, JooqOutboxStore.tally(db).deleteOld(now(), limit));
    }

    @Override
    public EventRepository events() {
        return new JooqEvents(db);
    }

    @Override
    public BounceRepository bounces() {
        return new JooqBounceRepository(KeyRanges.within(db));
    }
}
