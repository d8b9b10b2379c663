package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.restore.RestoreSigns;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record2;
import org.jooq.Record3;
import org.jooq.Records;
import org.jooq.Result;
import org.jooq.SelectConditionStep;
import org.jooq.Table;
import org.jooq.UpdateSetMoreStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Recognises and records restores on any database. */
@NullMarked
public abstract class SqlRestoreRepository implements RestoreRepository {

    /** Keeps each statement short, however long the queue is. */
    private static final int BATCH = 1_000;

    protected final DSLContext db;
    private final RestoreTables.Queue queue;
    private final Heartbeats heartbeats;
    private final Heartbeats.Control control;
    private final ResendTables all;

    protected SqlRestoreRepository(DSLContext db, RestoreTables tables) {
        this.db = db;
        queue = tables.queue();
        heartbeats = tables.heartbeats();
        control = heartbeats.control();
        all = tables.all();
    }

    /** Returns the queue's table, to be read in the order of enqueueing. */
    protected abstract Table<?> queueInOrder();

    /** Returns the queue's table, to be read by id. */
    protected abstract Table<?> queueById();

    /** Selects the dead emails that died up to this time, through the index of deaths. */
    protected abstract SelectConditionStep<?> selectDeadUpTo(Instant time);

    /** Starts the statement that makes emails dead and uncertain at this time, marks them, and ends their leases and publications. */
    protected abstract UpdateSetMoreStep<?> startSettingAside(Instant time);

    /** Returns the condition for an email that is set aside, in the table of all queued and finished emails. */
    protected abstract Condition isSetAsideAmongAll();

    /** A schema that is not migrated yet has no signs. Without the right to read the heartbeats, only the statement counts. */
    @Override
    public RestoreSigns signs() {
        return Savepoints.readIfPermitted(db, this::readSigns, RestoreSigns.NONE);
    }

    private RestoreSigns readSigns() {
        Record3<Boolean, Instant, Instant> row = db.select(
                        control.read(control.restored()), control.read(control.restoredAt()), all.now())
                .fetchSingle();
        return new RestoreSigns(
                Boolean.TRUE.equals(row.value1()),
                row.value2(),
                row.value3(),
                Savepoints.readIfPermitted(db, () -> heartbeats.latest(db), List.of()));
    }

    @Override
    public void lock() {
        db.select(control.restored()).from(control.table()).forUpdate().fetch();
    }

    @Override
    public int record(DetectedRestore restore) {
        Instant now = db.fetchValue(all.now());
        Condition which = mayHaveBeenSentBy(now)
                .and(restore.isMarked() ? DSL.noCondition() : queue.enqueuedAt().lt(restore.enqueuedBefore()));
        int emails = 0;
        for (Result<Record2<UUID, Long>> batch = next(which, 0);
                batch.isNotEmpty();
                batch = next(which, batch.getLast().value2())) {
            emails += startSettingAside(now)
                    .set(queue.dueAt(), DSL.least(queue.dueAt(), DSL.val(now, queue.dueAt())))
                    .set(queue.nextAttemptAt(), now)
                    .where(queue.id().in(batch.getValues(queue.id())), which)
                    .execute();
        }
        heartbeats.deleteAll(db);
        db.update(control.table())
                .set(control.restored(), false)
                .set(control.restoredAt(), now)
                .where(control.isOnlyRow())
                .execute();
        return emails;
    }

    private Condition mayHaveBeenSentBy(Instant time) {
        Condition isDue = queue.dueAt().le(time).or(queue.nextAttemptAt().le(time));
        return queue.state()
                .in(MailState.SENDING.name(), MailState.PUBLISHED.name())
                .or(queue.state().eq(MailState.PENDING.name()).and(isDue));
    }

    private Result<Record2<UUID, Long>> next(Condition which, long afterSeq) {
        return db.select(queue.id(), queue.seq())
                .from(queueInOrder())
                .where(queue.seq().gt(afterSeq), which)
                .orderBy(queue.seq())
                .limit(BATCH)
                .fetch();
    }

    @Override
    public Optional<SetAside> setAside() {
        return Optional.ofNullable(db.fetchValue(control.restoredAt()))
                .map(time -> new SetAside(
                        time,
                        db.fetchCount(
                                selectDeadUpTo(time).and(queue.isSetAside()).limit(Overview.MOST_COUNTED))));
    }

    @Override
    public Set<UUID> setAsideAmong(List<UUID> ids) {
        return Portions.ofSize(ids, BATCH).stream()
                .flatMap(batch -> db
                        .select(queue.id())
                        .from(queueById())
                        .where(queue.id().in(batch), queue.isSetAside())
                        .fetch(queue.id())
                        .stream())
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, Long> lastReplacingIn(Set<String> groups) {
        ResendTables.Emails emails = all.emails();

        Map<String, Long> last = new HashMap<>();
        for (List<String> batch : Portions.ofSize(List.copyOf(groups), BATCH)) {
            last.putAll(db.select(emails.group(), DSL.max(emails.seq()))
                    .from(emails.id().getTable())
                    .where(emails.group().in(batch), emails.dueAt().le(all.now()))
                    .andNot(isSetAsideAmongAll())
                    .and(all.outcomes().state().notIn(MailState.DISCARDED.name(), MailState.WITHDRAWN.name()))
                    .groupBy(emails.group())
                    .collect(Records.intoMap()));
        }
        return last;
    }
}
