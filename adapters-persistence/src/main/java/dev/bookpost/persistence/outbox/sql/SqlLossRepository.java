package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.ResendDeadlines;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.Portions;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.SelectConditionStep;
import org.jooq.SortOrder;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries for undelivered emails that are the same on every database. Each store adds how it finds the latest ones. */
@NullMarked
public abstract class SqlLossRepository implements LossRepository {

    /** From 1,000 values, MariaDB joins a list like a table, which is faster. */
    private static final int IDS_PER_STATEMENT = 2_000;

    protected final DSLContext db;
    private final ResendTables tables;
    private final ResendTables.Emails emails;
    private final ResendTables.Links links;
    private @Nullable Boolean hasLinks;

    protected SqlLossRepository(DSLContext db, ResendTables tables) {
        this.db = db;
        this.tables = tables;
        emails = tables.emails();
        links = tables.links();
    }

    /** Selects the email and the type of each bounce or complaint that is not marked as closed, with an index by time. */
    protected abstract SelectConditionStep<Record2<UUID, String>> unmarkedBounces();

    /** Selects the skipped emails that are not marked as closed. */
    protected abstract SelectConditionStep<Record1<UUID>> unmarkedSkips();

    /** Returns those that were skipped after this time, the latest first. */
    protected abstract List<UUID> skippedAfter(Instant time, int limit);

    /** Returns a search as a condition on {@link ResendTables#emails}. */
    protected abstract Condition matches(EmailQuery query);

    protected abstract int markDismissed(Collection<UUID> ids);

    /** Marks the skipped ones among the emails, and then the bounces. An erasure locks them in the same order. */
    protected abstract int setClosed(Collection<UUID> ids);

    @Override
    public void dismiss(Collection<UUID> ids) {
        Savepoints.refuseIfDenied(ResendRefusal.NO_PRIVILEGE_ON_EMAILS, () -> markDismissed(ids));
        markClosed(ids);
    }

    @Override
    public void markClosed(Collection<UUID> ids) {
        Savepoints.ifPermitted(db, () -> setClosed(ids), 0);
    }

    @Override
    public boolean hasBounces() {
        return db.fetchExists(tableOf(tables.bounces().emailId()));
    }

    @Override
    public UndeliveredList openAfter(Instant time, int limit) {
        ResendTables.Bounces bounces = tables.bounces();
        List<Record2<UUID, String>> reports = unmarkedBounces()
                .and(bounces.receivedAt().gt(time))
                .orderBy(bounces.receivedAt().desc())
                .limit(ProblemRepository.MOST_SEARCHED)
                .fetch();
        List<UUID> bounced = reports.stream()
                .filter(report -> !report.value2().equals(BounceType.COMPLAINT.name()))
                .map(Record2::value1)
                .distinct()
                .toList();
        List<UUID> skipped = skippedAfter(time, ProblemRepository.MOST_SEARCHED);
        List<UUID> closedButUnmarked = new ArrayList<>();
        Map<UUID, UndeliveredEmail> plain = bounced.isEmpty() ? Map.of() : latestPlainLosses(time, limit);
        List<UndeliveredEmail> openBounced = firstOpen(bounced, plain, time, limit, closedButUnmarked::add);
        List<UndeliveredEmail> openSkipped = firstOpen(skipped, plain, time, limit, closedButUnmarked::add);
        return new UndeliveredList(
                Stream.concat(openBounced.stream(), openSkipped.stream())
                        .distinct()
                        .toList(),
                Math.max(reports.size(), skipped.size()) == ProblemRepository.MOST_SEARCHED
                        || Math.max(openBounced.size(), openSkipped.size()) == limit,
                closedButUnmarked);
    }

    private List<UndeliveredEmail> firstOpen(
            List<UUID> ids, Map<UUID, UndeliveredEmail> plain, Instant lostAfter, int limit, Consumer<UUID> onClosed) {
        List<UndeliveredEmail> open = new ArrayList<>();
        for (int start = 0; start < ids.size() && open.size() < limit; start += IDS_PER_STATEMENT) {
            List<UUID> batch = ids.subList(start, Math.min(start + IDS_PER_STATEMENT, ids.size()));
            Map<UUID, LossStatus> statuses =
                    statusOf(batch.stream().filter(id -> !plain.containsKey(id)).toList());
            batch.stream()
                    .filter(id -> statuses.getOrDefault(id, LossStatus.NONE).isClosed())
                    .forEach(onClosed);
            batch.stream()
                    .flatMap(id -> plain.containsKey(id)
                            ? Stream.of(plain.get(id))
                            : statuses.getOrDefault(id, LossStatus.NONE).openLoss().stream())
                    .filter(loss -> loss.at().isAfter(lostAfter))
                    .limit(limit - open.size())
                    .forEach(open::add);
        }
        return open;
    }

    @Override
    public Map<UUID, UndeliveredEmail> latestPlainLosses(Instant after, int limit) {
        Field<Instant> receivedAt = tables.bounces().receivedAt();
        return new PlainLossQuery(db, tables, hasLinks())
                .among(unmarkedBounces()
                        .and(isBounce())
                        .and(receivedAt.gt(after))
                        .orderBy(receivedAt.desc())
                        .limit(limit)
                        .getQuery());
    }

    @Override
    public Map<UUID, LossStatus> statusOf(Collection<UUID> ids) {
        return ids.isEmpty() ? Map.of() : new LossStatusQuery(db, tables, hasLinks()).statusOf(ids);
    }

    @Override
    public Map<UUID, OutlineWithStatus> outlinesOf(Collection<UUID> ids) {
        return ids.isEmpty() ? Map.of() : new LossStatusQuery(db, tables, hasLinks()).outlinesOf(ids);
    }

    @Override
    public Set<UUID> repairedAmong(List<UUID> ids) {
        Map<UUID, LossStatus> statuses = new HashMap<>();
        if (!ids.isEmpty() && hasLinks()) {
            Portions.ofSize(ids, IDS_PER_STATEMENT).forEach(batch -> statuses.putAll(statusOf(batch)));
        }
        statuses.values().removeIf(status -> !status.isRepaired());
        return statuses.keySet();
    }

    /** A user who may not read the links has made no copies. An instance serves one query, so it asks once. */
    private boolean hasLinks() {
        if (hasLinks == null) {
            BooleanSupplier query = () -> db.fetchExists(tableOf(links.copyId()));
            // JooqOperatorRepository.findDead also works outside a transaction, where PostgreSQL allows no savepoint.
            hasLinks = db.connectionResult(Connection::getAutoCommit)
                    ? query.getAsBoolean()
                    : Savepoints.ifPermitted(db, query);
        }
        return hasLinks;
    }

    @Override
    public List<UUID> latestCandidates(int limit) {
        ResendTables.Bounces bounces = tables.bounces();
        List<UUID> ids = new ArrayList<>(unmarkedBounces()
                .and(isBounce())
                .orderBy(bounces.receivedAt().desc())
                .limit(limit)
                .fetch(bounces.emailId()));
        ids.addAll(skippedAfter(Instant.EPOCH, limit));
        return ids;
    }

    private Condition isBounce() {
        return tables.bounces().type().ne(BounceType.COMPLAINT.name());
    }

    /** Looks up each candidate's email with a subquery. Given a join, a planner may walk the whole history in the wanted order. */
    @Override
    public List<Candidate> candidates(EmailQuery query, LossRepository.Order order, int limit) {
        SortOrder direction = order == LossRepository.Order.OLDEST_FIRST ? SortOrder.ASC : SortOrder.DESC;
        if (query.ids() != null) {
            return db.select(emails.id(), emails.seq())
                    .from(tableOf(emails.id()))
                    .where(matches(query))
                    .orderBy(emails.seq().sort(direction))
                    .limit(limit)
                    .fetch(Records.mapping(Candidate::new));
        }
        Table<?> bounced = unmarkedBounces().and(isBounce()).asTable("bounced");
        Field<UUID> bouncedId = requireNonNull(bounced.field(tables.bounces().emailId()));
        Table<?> lost =
                DSL.select(bouncedId).from(bounced).union(unmarkedSkips()).asTable("lost");
        Field<UUID> id = requireNonNull(lost.field(bouncedId));
        // Those that do not match sort last. A WHERE clause would run the subquery twice.
        long noMatch = direction == SortOrder.ASC ? Long.MAX_VALUE : -Long.MAX_VALUE;
        Field<Long> seq = DSL.coalesce(
                        DSL.field(DSL.select(DSL.when(DSL.trueCondition().and(matches(query)), emails.seq()))
                                .from(tableOf(emails.id()))
                                .where(emails.id().eq(id))),
                        DSL.inline(noMatch))
                .as("lost_seq");
        return db
                .select(id, seq)
                .from(lost)
                .orderBy(seq.sort(direction))
                .limit(limit)
                .fetch(Records.mapping(Candidate::new))
                .stream()
                .filter(candidate -> candidate.seq() != noMatch)
                .toList();
    }

    /** Implements {@link ProblemRepository#deadlinesOfKept}. */
    public ResendDeadlines deadlinesOfKept(List<UUID> ids) {
        return Savepoints.readIfPermitted(
                db,
                () -> Portions.ofSize(ids, IDS_PER_STATEMENT).stream()
                        .map(this::readDeadlines)
                        .reduce(ResendDeadlines.NONE, ResendDeadlines::plus),
                ResendDeadlines.NONE);
    }

    private ResendDeadlines readDeadlines(List<UUID> ids) {
        ResendTables.Kept kept = tables.kept();
        return db.select(DSL.count(), DSL.min(kept.until()), DSL.max(kept.until()))
                .from(tableOf(kept.id()))
                .where(
                        IdLists.contain(db, kept.id(), ids),
                        kept.omitted().isNull(),
                        kept.until().gt(tables.now()))
                .having(DSL.count().gt(0))
                .fetchOptional(Records.mapping(ResendDeadlines::new))
                .orElse(ResendDeadlines.NONE);
    }

    @Override
    public Set<UUID> withLaterOfSameReference(List<EmailOutline> selected) {
        return new LaterEmails(db, tables, hasLinks()).overtakenAmong(selected);
    }
}
