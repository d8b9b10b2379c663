package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository.Shortened;
import dev.bookpost.domain.outbox.resend.StoredContents;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries for keeping and resending that are the same on every database. Each store adds the writes to its own queue. */
@NullMarked
public abstract class SqlResendRepository implements ResendRepository {

    protected final DSLContext db;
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

    protected abstract Set<UUID> lockRows(Collection<UUID> ids);

    protected abstract UUID insertCopy(NewCopy copy);

    protected abstract void clearSubjects(List<UUID> ids);

    protected abstract void addToLog(UUID entry, String operator, LoggedAction action, int emails);

    @Override
    public Set<UUID> lock(Collection<UUID> ids) {
        return Savepoints.refuseIfDenied(ResendRefusal.NO_PRIVILEGE_ON_EMAILS, () -> lockRows(ids));
    }

    @Override
    public UUID addCopy(NewCopy copy) {
        return Savepoints.refuseIfDenied(ResendRefusal.NO_PRIVILEGE_ON_EMAILS, () -> insertCopy(copy));
    }

    @Override
    public void log(UUID entry, String operator, LoggedAction action, int emails) {

        Savepoints.refuseIfDenied(ResendRefusal.NO_PRIVILEGE_ON_EMAILS, () -> {
            addToLog(entry, operator, action, emails);
            return entry;
        });
    }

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
        // A skipped email keeps its contents as long as its history, unless nothing is to be kept.
        Condition wasSent = DSL.field(DSL.selectCount()
                        .from(tableOf(emails.id()))
                        .where(
                                emails.id().eq(kept.id()),
                                tables.outcomes().reason().eq(Reason.SUPPRESSED.name())))
                .eq(0);
        return Savepoints.ifPermitted(
                db,
                () -> new KeptCleanup(db, tables)
                        .shorten(period.isZero() ? which : which.and(wasSent), period, keptAtPlus(period), limit),
                new Shortened(0, false));
    }

    /**
     * Deletes the kept contents of these erased emails, and the contents and subjects of their {@link #relativesOf relatives}. It discards
     * the relatives that are unfinished, except for later corrections.
     */
    public void erase(Collection<UUID> ids) {
        Set<UUID> done = new HashSet<>(ids);
        deleteContents(ids);
        while (true) { // clearing a subject waits for an operator who is making another copy
            List<UUID> relatives = relativesOf(ids).stream().filter(done::add).toList();
            if (relatives.isEmpty()) {
                return;
            }
            eraseRelatives(relatives);
            // Otherwise, they would hold the contents, or keep them once they are sent.
            Set<UUID> spared = laterCorrectionsOf(ids);
            discard(relatives.stream().filter(id -> !spared.contains(id)).toList());
        }
    }

    /** If the erased address was a typing error, the copies that have since replaced its emails belong to someone else. */
    private Set<UUID> laterCorrectionsOf(Collection<UUID> ids) {
        Set<UUID> erased = Set.copyOf(ids);
        Set<UUID> firsts = new HashSet<>(ids);
        linksOfCopies(ids).forEach(link -> firsts.add(link.firstId()));
        return linksFrom(firsts).stream().collect(Collectors.groupingBy(Link::firstId)).values().stream()
                .flatMap(family -> family.reversed().stream().map(Link::copyId).takeWhile(id -> !erased.contains(id)))
                .collect(Collectors.toSet());
    }

    /** Deletes the kept contents and the subjects of these emails, which stay in the queue or the history. */
    public void eraseRelatives(List<UUID> ids) {
        clearSubjects(ids);
        deleteContents(ids);
    }

    /** A user who may not delete contents keeps none. */
    private void deleteContents(Collection<UUID> ids) {
        if (!ids.isEmpty()) {
            Savepoints.ifPermitted(db, () -> new KeptCleanup(db, tables).delete(ids) > 0);
        }
    }

    /**
     * Returns the other emails that have the contents of these for the same person: their families, and all copies that were made of
     * those. For example, that includes the original of a copy to a corrected address, but not the original of a test.
     */
    public Set<UUID> relativesOf(Collection<UUID> ids) {
        return ids.isEmpty() ? Set.of() : Savepoints.ifPermitted(db, () -> findRelatives(ids), Set.of());
    }

    private Set<UUID> findRelatives(Collection<UUID> ids) {
        Set<UUID> found = new HashSet<>(ids);
        linksOfCopies(ids).forEach(link -> found.add(link.firstId()));
        Collection<UUID> newest = List.copyOf(found);
        while (!newest.isEmpty()) {
            newest = Stream.concat(linksFrom(newest).stream(), linksOfOriginals(newest).stream())
                    .map(Link::copyId)
                    .filter(found::add)
                    .toList();
        }
        found.removeAll(Set.copyOf(ids));
        return found;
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
    public Optional<Instant> keptUntil(UUID id) {
        return db.select(kept.until())
                .from(tableOf(kept.id()))
                .where(kept.id().eq(id))
                .fetchOptional(kept.until());
    }

    @Override
    public List<Link> linksOfCopies(Collection<UUID> ids) {
        return findLinks(IdLists.contain(db, links.copyId(), ids));
    }

    @Override
    public List<Link> linksFrom(Collection<UUID> firstIds) {
        return findLinks(IdLists.contain(db, links.firstId(), firstIds));
    }

    @Override
    public List<Link> linksOfOriginals(Collection<UUID> ids) {
        return findLinks(IdLists.contain(db, links.originalId(), ids));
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
        Savepoints.refuseIfDenied(ResendRefusal.NO_PRIVILEGE, insert::execute);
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
                .where(
                        IdLists.contain(db, bounces.emailId(), ids),
                        bounces.type().eq(BounceType.COMPLAINT.name()))
                .fetchSet(bounces.emailId());
    }
}
