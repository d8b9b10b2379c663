package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.CONTROL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.BusyRecipient;
import dev.bookpost.domain.outbox.CaptureRepository;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MailboxStatus;
import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.OperatorRepository.Act;
import dev.bookpost.domain.outbox.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.OperatorRepository.DeadMail;
import dev.bookpost.domain.outbox.OperatorRepository.Filter;
import dev.bookpost.domain.outbox.ProblemRepository;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.desk.InternalDesk;
import dev.bookpost.domain.outbox.internal.desk.SuppressionRepository;
import dev.bookpost.domain.outbox.internal.replies.SuppressedAddress;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import dev.bookpost.domain.outbox.internal.restore.RestoreFilter;
import dev.bookpost.domain.outbox.internal.restore.RestoreRepository;
import dev.bookpost.persistence.outbox.internal.JooqCaptures;
import dev.bookpost.persistence.outbox.internal.KeyRanges;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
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
import org.jooq.Field;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The outbox as operators see it, inside an open transaction. */
@NullMarked
record MysqlOperatorRepository(DSLContext db) implements OperatorRepository, InternalDesk {

    @Override
    public Page<TrackedMail> list(@Nullable Set<MailState> states, Filter filter, Page.Request page) {
        return search(EmailQuery.of(filter).in(states), page);
    }

    @Override
    public Page<TrackedMail> search(EmailQuery query, Page.Request page) {
        return search(query, RestoreFilter.ANY, page);
    }

    @Override
    public Page<TrackedMail> search(EmailQuery query, RestoreFilter restored, Page.Request page) {
        Condition isOlder =
                page.after() == null ? DSL.noCondition() : EMAIL.SEQ.lt(StoreConventions.parseCursor(page.after()));
        List<UUID> ids = new EmailSearch(db, query)
                .first(isOlder.and(MysqlRestoreRepository.matches(restored)), SortOrder.DESC, page.limit() + 1);
        return Page.of(new TrackedEmails(db).withIds(ids).reversed(), page, mail -> String.valueOf(mail.seq()));
    }

    @Override
    public int count(@Nullable Set<MailState> states, Filter filter, int limit) {
        return count(EmailQuery.of(filter).in(states), limit);
    }

    @Override
    public int count(EmailQuery query, int limit) {
        return count(query, RestoreFilter.ANY, limit);
    }

    @Override
    public int count(EmailQuery query, RestoreFilter restored, int limit) {
        return new EmailSearch(db, query).count(MysqlRestoreRepository.matches(restored), limit);
    }

    @Override
    public Optional<TrackedMail> find(UUID id) {
        return new TrackedEmails(db).withIds(List.of(id)).stream().findFirst();
    }

    @Override
    public Optional<Mail> findUnfinished(UUID id) {
        Claims claims = new Claims(db, StoreConventions.NO_LIMITS, Set.of());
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
        return note(act, operator, Act.Kind.REQUEUED, new DeadEmails(db).requeue(ids, act));
    }

    /** An email whose lease has expired can be discarded too, but it may have arrived. */
    @Override
    public int discard(Collection<UUID> ids, UUID act, String operator) {
        return discard(ids, Lane.IS_UNFINISHED.and(EMAIL.LEASE.isNull().or(Lane.IS_DUE)), act, operator);
    }

    @Override
    public List<UUID> withEndedLease() {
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
        return note(act, operator, Act.Kind.DISCARDED, locked.size());
    }

    /** An action that changed nothing is not recorded. */
    private int note(UUID act, String operator, Act.Kind kind, int emails) {
        if (emails > 0) {
            new Acts(db).add(act, operator, kind, emails);
        }
        return emails;
    }

    @Override
    public List<Act> acts(int limit) {
        return new Acts(db).latest(limit);
    }

    @Override
    public void logChange(String operator, String kind) {
        new Acts(db).addChange(operator, kind);
    }

    @Override
    public List<Change> changes(int limit) {
        return new Acts(db).latestChanges(limit);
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
    public Optional<Act> latestAct(UUID mailId) {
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
        Act.Kind resumed = isPaused() ? Act.Kind.RESUMED : Act.Kind.RETRIED;
        new Acts(db).add(UUID.randomUUID(), operator, paused ? Act.Kind.PAUSED : resumed, 0);
        Field<Instant> since = paused ? Sql.NOW : DSL.val(null, CONTROL.PAUSED_SINCE);
        db.insertInto(CONTROL) // a test cleaner may have removed the row
                .set(CONTROL.ID, 1)
                .set(CONTROL.PAUSED_SINCE, since)
                .set(CONTROL.RETRY_AT, Sql.NOW)
                .onDuplicateKeyUpdate()
                .set(CONTROL.PAUSED_SINCE, since)
                .set(CONTROL.RETRY_AT, Sql.NOW)
                .execute();
    }

    @Override
    public int requeue(Collection<UUID> ids, UUID act, EmailAddress operator) {
        return requeue(ids, act, operator.value());
    }

    @Override
    public int discard(Collection<UUID> ids, UUID act, EmailAddress operator) {
        return discard(ids, act, operator.value());
    }

    @Override
    public int discardDead(Collection<UUID> ids, UUID act, EmailAddress operator) {
        return discardDead(ids, act, operator.value());
    }

    @Override
    public void setPaused(boolean paused, EmailAddress operator) {
        setPaused(paused, operator.value());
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
    public Optional<ProblemRepository> problems() {
        return Optional.of(new MysqlProblems(db));
    }

    @Override
    public Optional<ResendRepository> resends() {
        return Optional.of(new MysqlResendRepository(db));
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
    public List<String> conflictingSchemas() {
        return List.of();
    }

    @Override
    public InternalDesk internal() {
        return this;
    }

    @Override
    public Optional<DeliveryRepository> deliveries() {
        return Optional.of(new MysqlDeliveries(db));
    }

    @Override
    public Optional<CaptureRepository> captures() {
        return Optional.of(new JooqCaptures(KeyRanges.within(db), MysqlOutboxStore.CAPTURES));
    }

    @Override
    public Page<Suppression> suppressions(Page.Request page) {
        return new MysqlSuppressions(db).list(page);
    }

    @Override
    public SuppressionRepository suppressions() {
        return new MysqlSuppressions(db);
    }

    @Override
    public Page<SuppressedAddress> searchSuppressed(String text, Page.Request page) {
        return new MysqlSuppressions(db).search(text, page);
    }

    @Override
    public boolean liftSuppression(EmailAddress address) {
        return new MysqlSuppressions(db).liftOne(address.value());
    }

    @Override
    public void erase(EmailAddress address) {
        new Erasure(KeyRanges.within(db), address).run();
    }

    @Override
    public int forget(Instant before, int limit) {
        int batch = new Cleanup(db, before).apply(limit);
        return batch == limit
                ? limit
                : Math.max(batch, MysqlOutboxStore.tally(db).deleteOld(now(), limit));
    }
}
