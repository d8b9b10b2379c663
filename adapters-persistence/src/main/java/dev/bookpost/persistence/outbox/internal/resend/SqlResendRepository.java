package dev.bookpost.persistence.outbox.internal.resend;

import static dev.bookpost.persistence.outbox.internal.resend.ResendTables.tableOf;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.resend.KeepPolicy;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusal;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository.Shortened;
import dev.bookpost.domain.outbox.internal.resend.StoredContents;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries for keeping and resending that are the same on every database. Each store adds the writes to its own queue. */
@NullMarked
public abstract class SqlResendRepository implements ResendRepository {

    private static final int WINDOW_ROWS = 5_000;

    private final DSLContext db;
    private final ResendTables tables;
    private final ResendTables.Emails emails;
    private final ResendTables.Kept kept;
    private final ResendTables.Links links;

    protected SqlResendRepository(DSLContext db, ResendTables tables) {
        this.db = db;
        this.tables = tables;
        emails = tables.emails();
        kept = tables.kept();
        links = tables.links();
    }

    /** Copies the contents of queued emails with one statement. */
    protected abstract void insertKept(List<UUID> ids, KeepPolicy policy);

    /** Returns the time that is this long after a row was kept. */
    protected abstract Field<Instant> keptAtPlus(Duration period);

    protected abstract Optional<StoredContents> contentsOfDead(UUID id);

    @Override
    public Optional<String> checkPrivileges() {
        Condition noRow = kept.id().eq(new UUID(0, 0));
        return Savepoints.attempt(db, () -> {
                    db.update(tableOf(kept.id()))
                            .set(kept.until(), kept.until())
                            .where(noRow)
                            .execute();
                    db.deleteFrom(tableOf(kept.id())).where(noRow).execute();
                })
                .map(Savepoints::describe);
    }

    @Override
    public Optional<String> keep(List<UUID> ids, KeepPolicy policy) {
        return Savepoints.attempt(db, () -> insertKept(ids, policy)).map(Savepoints::describe);
    }

    @Override
    public boolean deleteEnded(Instant historyStart, int limit) {
        KeptCleanup cleanup = new KeptCleanup(db, tables);
        return Savepoints.ifPermitted(db, () -> cleanup.deleteOutdated(limit) > 0 || cleanup.deleteErased(limit) > 0)
                || Savepoints.ifPermitted(db, () -> cleanup.deleteLinks(historyStart, limit) == limit);
    }

    @Override
    public Shortened shorten(KeepPolicy policy, int limit) {
        Shortened ofApplications = shorten(kept.isFromApplication(), policy.applicationPeriod(), limit);
        return ofApplications.mayHaveMore() || policy.serviceKinds().isEmpty()
                ? ofApplications
                : shorten(kept.isFromApplication().not(), policy.servicePeriod(), limit);
    }

    private Shortened shorten(Condition which, Duration period, int limit) {
        return Savepoints.ifPermitted(
                db,
                () -> new KeptCleanup(db, tables).shorten(which, period, keptAtPlus(period), limit),
                new Shortened(0, false));
    }

    /** Deletes the contents of erased emails, and of their copies to other addresses. A user who may not do that keeps none. */
    public void erase(Collection<UUID> ids) {
        if (!ids.isEmpty()) {
            Savepoints.ifPermitted(db, () -> new KeptCleanup(db, tables).delete(ids) > 0);
            Savepoints.ifPermitted(
                    db,
                    () -> new KeptCleanup(db, tables)
                                    .delete(linksFrom(ids).stream()
                                            .map(Link::copyId)
                                            .toList())
                            > 0);
        }
    }

    /**
     * Runs a query for lost emails, and leaves out those that have been resent.
     *
     * @param id the column in which the query has the email's id
     * @param query must add the condition that it is given
     */
    public <T> List<T> withoutResent(Field<UUID> id, Function<Condition, List<T>> query) {
        List<T> all = query.apply(DSL.noCondition());
        Table<?> table = tableOf(links.copyId());
        if (all.isEmpty() || !Savepoints.ifPermitted(db, () -> db.fetchExists(table))) {
            return all;
        }
        return query.apply(
                DSL.field(DSL.selectCount().from(table).where(links.originalId().eq(id)))
                        .eq(0));
    }

    @Override
    public boolean isReadable() {
        return Savepoints.ifPermitted(
                db,
                () -> db.select(kept.id(), links.copyId())
                        .from(tableOf(kept.id()), tableOf(links.copyId()))
                        .where(DSL.falseCondition())
                        .fetch()
                        .isEmpty());
    }

    @Override
    public StoredContents contentsOf(TrackedMail email) {
        if (email.state() == MailState.DEAD) {
            return contentsOfDead(email.id()).orElseThrow(ResendRefusal.NOT_KEPT::exception);
        }
        Field<String> refusal = DSL.when(kept.omitted().isNotNull(), kept.omitted())
                .when(kept.contents().expiresAt().le(tables.now()), DSL.inline(ResendRefusal.EXPIRED.name()))
                .when(kept.until().le(tables.now()), DSL.inline(ResendRefusal.NOT_KEPT.name()))
                .as("refusal");
        Record row = db.select(kept.contents().columns())
                .select(refusal)
                .from(tableOf(kept.id()))
                .where(kept.id().eq(email.id()))
                .fetchOptional()
                .orElseThrow(ResendRefusal.NOT_KEPT::exception);
        if (row.get(refusal) != null) {
            throw ResendRefusal.valueOf(row.get(refusal)).exception();
        }
        return kept.contents().read(row);
    }

    @Override
    public List<Link> linksOfCopies(Collection<UUID> ids) {
        return findLinks(links.copyId().in(ids));
    }

    @Override
    public List<Link> linksFrom(Collection<UUID> firstIds) {
        return findLinks(links.firstId().in(firstIds));
    }

    private List<Link> findLinks(Condition which) {
        return db.select(links.copyId(), links.originalId(), links.firstId(), links.firstSeq())
                .from(tableOf(links.copyId()))
                .where(which)
                .orderBy(links.copiedAt())
                .fetch(Records.mapping(Link::new));
    }

    @Override
    public void addLinks(List<Link> added) {
        var insert = db.insertInto(
                tableOf(links.copyId()),
                links.copyId(),
                links.originalId(),
                links.firstId(),
                links.firstSeq(),
                links.copiedAt());
        for (Link link : added) {
            insert = insert.values(
                    DSL.val(link.copyId()),
                    DSL.val(link.originalId()),
                    DSL.val(link.firstId()),
                    DSL.val(link.firstSeq()),
                    tables.now());
        }
        try {
            insert.execute();
        } catch (DataAccessException e) {
            throw Savepoints.isDenied(e) ? ResendRefusal.NO_PRIVILEGE.exception() : e;
        }
    }

    @Override
    public Window nextUndelivered(long afterSeq, long upToSeq) {
        long last = db.select(emails.seq())
                .from(tableOf(emails.id()))
                .where(emails.seq().gt(afterSeq), emails.seq().le(upToSeq))
                .orderBy(emails.seq())
                .limit(DSL.inline(1))
                .offset(DSL.inline(WINDOW_ROWS - 1))
                .fetchOptional(emails.seq())
                .orElse(upToSeq);
        ResendTables.Bounces bounces = tables.bounces();
        // A scalar subquery, because the planner may answer EXISTS by hashing the whole table.
        Field<Integer> bounceCount = DSL.field(DSL.selectCount()
                .from(tableOf(bounces.emailId()))
                .where(bounces.emailId().eq(emails.id()), bounces.type().ne(BounceType.COMPLAINT.name())));
        List<UUID> ids = db.select(emails.id())
                .from(tableOf(emails.id()))
                .where(emails.seq().gt(afterSeq), emails.seq().le(last))
                .and(emails.reason().eq(Reason.SUPPRESSED.name()).or(bounceCount.gt(0)))
                .and(DSL.field(DSL.selectCount()
                                .from(tableOf(links.copyId()))
                                .where(links.originalId().eq(emails.id())))
                        .eq(0))
                .orderBy(emails.seq())
                .fetch(emails.id());
        return new Window(ids, last);
    }

    /** An index has the queued emails of a group in order, and the others too. One statement sees an email that moves between them. */
    @Override
    public List<UUID> newestInGroup(String group, @Nullable String recipient, long fromSeq, int limit) {
        Function<Condition, Select<Record2<UUID, Long>>> newest = part -> db.select(emails.id(), emails.seq())
                .from(tableOf(emails.id()))
                .where(emails.group().eq(group), part, emails.seq().ge(fromSeq))
                .and(recipient == null ? DSL.noCondition() : emails.recipient().eq(recipient))
                .orderBy(emails.seq().desc())
                .limit(limit);
        return newest
                .apply(emails.holdsGroup())
                .unionAll(newest.apply(emails.hasLeftGroup()))
                .fetch()
                .sortDesc(emails.seq())
                .stream()
                .limit(limit)
                .map(Record2::value1)
                .toList();
    }

    @Override
    public Optional<UUID> scheduledIn(String group) {
        return db.select(emails.id())
                .from(tableOf(emails.id()))
                .where(
                        emails.group().eq(group),
                        emails.holdsGroup(),
                        emails.dueAt().gt(tables.now()))
                .orderBy(emails.seq())
                .limit(1)
                .fetchOptional(emails.id());
    }

    @Override
    public Instant now() {
        return db.fetchValue(tables.now());
    }

    @Override
    public boolean isSuppressed(String address) {
        return db.fetchExists(tableOf(tables.suppressed()), tables.suppressed().eq(address));
    }

    @Override
    public Set<UUID> withComplaint(Collection<UUID> ids) {
        ResendTables.Bounces bounces = tables.bounces();
        return db.select(bounces.emailId())
                .from(tableOf(bounces.emailId()))
                .where(bounces.emailId().in(ids), bounces.type().eq(BounceType.COMPLAINT.name()))
                .fetchSet(bounces.emailId());
    }
}
