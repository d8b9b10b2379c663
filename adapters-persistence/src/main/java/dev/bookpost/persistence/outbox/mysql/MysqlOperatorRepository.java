package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.domain.outbox.health.Overview.MOST_COUNTED;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTROL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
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
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadMail;
import dev.bookpost.persistence.outbox.sql.JooqCaptures;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The outbox as operators see it, inside an open transaction. */
@NullMarked
record MysqlOperatorRepository(DSLContext db, Origin origin) implements OperatorRepository {

    @Override
    public Page<TrackedMail> search(EmailQuery query, Page.Request page) {
        Condition isOlder =
                page.after() == null ? DSL.noCondition() : EMAIL.SEQ.lt(StoreConventions.parseCursor(page.after()));
        List<UUID> ids = new EmailSearch(db, query).first(isOlder, SortOrder.DESC, page.limit() + 1);
        return Page.of(new TrackedEmails(db).withIds(ids).reversed(), page, mail -> String.valueOf(mail.seq()));
    }

    @Override
    public int count(EmailQuery query, int limit) {
        return new EmailSearch(db, query).count(limit);
    }

    @Override
    public Optional<TrackedMail> find(UUID id) {
        return new TrackedEmails(db).withIds(List.of(id)).stream().findFirst();
    }

    @Override
    public Optional<Mail> findUnfinished(UUID id) {
        Claims claims = new Claims(db, StoreConventions.NO_LIMITS, Set.of(), null);
        return Claims.select(db, EMAIL.PAYLOAD, EMAIL.CONTENT_ID)
                .where(EMAIL.ID.eq(id), Lane.IS_UNFINISHED)
                .fetchOptional()
                .map(row -> Claims.toMail(row, claims.payloadOf(row)));
    }

    @Override
    public Instant now() {
        return db.fetchValue(Sql.NOW);
    }

    @Override
    public List<DeadMail> findDead(DeadFilter filter, long afterSeq, int limit) {
        return new DeadEmails(db).find(filter, afterSeq, limit);
    }

    @Override
    public int requeue(Collection<UUID> ids, UUID act, String operator) {
        return note(act, operator, LoggedAction.REQUEUED, new DeadEmails(db).requeue(ids, act));
    }

    /** An email whose lease has expired can be discarded too, but it may have arrived. */
    @Override
    public int discard(Collection<UUID> ids, UUID act, String operator) {
        return discard(ids, Lane.IS_UNFINISHED.and(EMAIL.LEASE.isNull().or(Lane.IS_DUE)), act, operator);
    }

    @Override
    public List<UUID> findAbandoned() {
        return db.select(EMAIL.ID)
                .from(Lane.index(db))
                .where(Lane.SENDING.hasEmail(), Lane.IS_DUE)
                .limit(MOST_COUNTED)
                .fetch(EMAIL.ID);
    }

    @Override
    public int discardDead(Collection<UUID> ids, UUID act, String operator) {
        return discard(ids, Lane.DEAD.hasEmail(), act, operator);
    }

    @Override
    public List<List<UUID>> inPortions(List<UUID> ids) {
        return new Contents(db).inPortions(ids);
    }

    private int discard(Collection<UUID> ids, Condition isAllowed, UUID act, String operator) {
        List<UUID> locked = Sql.lock(db, EMAIL.ID, ids, isAllowed);
        for (List<UUID> batch : Sql.batches(locked)) {
            db.update(Sql.byKey(db, EMAIL))
                    .set(EMAIL.ACT, act)
                    .set(
                            EMAIL.UNCERTAIN,
                            DSL.when(EMAIL.LEASE.isNull(), EMAIL.UNCERTAIN).else_(DSL.inline(true)))
                    .where(EMAIL.ID.in(batch))
                    .execute();
        }
        new EmailWrites(db).discard(locked, Reason.OPERATOR);
        return note(act, operator, LoggedAction.DISCARDED, locked.size());
    }

    /** An action that changed nothing is not recorded. */
    private int note(UUID act, String operator, LoggedAction kind, int emails) {
        if (emails > 0) {
            new Acts(db).add(act, operator, kind, emails);
        }
        return emails;
    }

    @Override
    public void log(String operator, LoggedAction action) {
        new Acts(db).add(UUID.randomUUID(), operator, action, 0);
    }

    @Override
    public List<LogEntry> latestLogEntries(int limit) {
        return new Acts(db).latest(limit);
    }

    @Override
    public Map<UUID, String> subjects(Collection<UUID> ids) {
        return db.select(EMAIL.ID, EMAIL.SUBJECT)
                .from(Sql.byKey(db, EMAIL))
                .where(
                        EMAIL.ID.in(ids),
                        EMAIL.SUBJECT.isNotNull(),
                        DSL.length(EMAIL.RECIPIENT).gt(0))
                .fetchMap(EMAIL.ID, EMAIL.SUBJECT);
    }

    @Override
    public Optional<LogEntry> latestLogEntry(UUID mailId) {
        return new Acts(db).latestAbout(mailId);
    }

    @Override
    public int emailCountOfLogEntry(UUID entry) {
        return new Acts(db).emailsIn(entry);
    }

    @Override
    public boolean isPaused() {
        return db.fetchExists(CONTROL, CONTROL.PAUSED_SINCE.isNotNull());
    }

    @Override
    public void setPaused(boolean paused, String operator) {
        LoggedAction resumed = isPaused() ? LoggedAction.RESUMED : LoggedAction.RETRIED;
        new Acts(db).add(UUID.randomUUID(), operator, paused ? LoggedAction.PAUSED : resumed, 0);
        requestRetry();
        db.update(CONTROL)
                .set(CONTROL.PAUSED_SINCE, paused ? Sql.NOW : DSL.val(null, CONTROL.PAUSED_SINCE))
                .where(CONTROL.ID.eq(1))
                .execute();
    }

    @Override
    public void requestRetry() {
        db.insertInto(CONTROL) // a test cleaner may have removed the row
                .set(CONTROL.ID, 1)
                .set(CONTROL.RETRY_AT, Sql.NOW)
                .onDuplicateKeyUpdate()
                .set(CONTROL.RETRY_AT, Sql.NOW)
                .execute();
    }

    @Override
    public Stats stats() {
        return new Statistics(db).stats();
    }

    @Override
    public Overview overview(Instant since) {
        return new OverviewQuery(db, now()).run(since);
    }

    @Override
    public Optional<MailboxStatus.Failure> mailboxFailure() {
        return MysqlMailboxStatus.currentFailure(db);
    }

    @Override
    public List<BusyRecipient> busyRecipients(int emails, Duration period) {
        Instant now = now();
        return MysqlOutboxStore.floods(Sql.forceIndex(db, EMAIL, "by_seq"))
                .busyRecipients(db, emails, now.minus(period), now);
    }

    @Override
    public DelayedEmails delayed() {
        return new MysqlWaits(db).delayed();
    }

    @Override
    public ProblemRepository problems() {
        return new MysqlProblems(db);
    }

    @Override
    public ResendRepository resends() {
        return new MysqlResendRepository(db, origin);
    }

    @Override
    public LossRepository losses() {
        return new MysqlLossRepository(db);
    }

    @Override
    public RestoreRepository restores() {
        return new MysqlRestoreRepository(db);
    }

    /** The tables are in the connection's own database or schema, so no other application shares them by accident. */
    @Override
    public OriginRepository origins() {
        return new MysqlOrigins(db);
    }

    @Override
    public DeliveryRepository deliveries() {
        return new MysqlDeliveries(db);
    }

    @Override
    public CaptureRepository captures() {
        return new JooqCaptures(KeyRanges.within(db), MysqlOutboxStore.CAPTURES);
    }

    @Override
    public SuppressionRepository suppressions() {
        return new MysqlSuppressions(db);
    }

    @Override
    public void erase(EmailAddress address) {
        new Erasure(KeyRanges.within(db), address).run();
    }

    @Override
    public int forget(Instant before, boolean endsAllDead, int limit) {
        int batch = new Cleanup(db, before, endsAllDead).apply(limit);
        return batch == limit
                ? limit
                : Math.max(batch, MysqlOutboxStore.tally(db).deleteOld(now(), limit));
    }

    @Override
    public EventRepository events() {
        return new MysqlEvents(db);
    }

    @Override
    public BounceRepository bounces() {
        return new MysqlBounceRepository(KeyRanges.within(db));
    }
}
