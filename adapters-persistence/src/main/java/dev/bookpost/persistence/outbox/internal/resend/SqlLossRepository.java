package dev.bookpost.persistence.outbox.internal.resend;

import static dev.bookpost.persistence.outbox.internal.resend.ResendTables.tableOf;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.ProblemRepository;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.internal.health.UndeliveredList;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.LossStatus;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusal;
import dev.bookpost.domain.outbox.internal.storage.Portions;
import dev.bookpost.persistence.outbox.internal.Savepoints;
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
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries for undelivered emails that are the same on every database. Each store adds how it finds the latest ones. */
@NullMarked
public abstract class SqlLossRepository implements LossRepository {

    private static final int WINDOW_ROWS = 5_000;
    private static final int IDS_PER_STATEMENT = 1_000;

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

    /** Returns the table of bounces, in the form that reads them by their time. */
    protected abstract Table<?> bouncesByTime();

    /** Returns the emails that were skipped after this time, the latest first. It may leave out dismissed ones. */
    protected abstract List<UUID> skippedAfter(Instant time, int limit);

    protected abstract int markDismissed(Collection<UUID> ids);

    @Override
    public void dismiss(Collection<UUID> ids) {
        Savepoints.refuseIfDenied(ResendRefusal.NO_PRIVILEGE_ON_EMAILS, () -> markDismissed(ids));
    }

    /** Implements {@link ProblemRepository#undeliveredAfter}. */
    public UndeliveredList openAfter(Instant time) {
        ResendTables.Bounces bounces = tables.bounces();
        List<Record2<UUID, String>> reports = db.select(bounces.emailId(), bounces.type())
                .from(bouncesByTime())
                .where(bounces.receivedAt().gt(time))
                .orderBy(bounces.receivedAt().desc())
                .limit(ProblemRepository.MOST_SEARCHED)
                .fetch();
        List<UUID> bounced = reports.stream()
                .filter(report -> !report.value2().equals(BounceType.COMPLAINT.name()))
                .map(Record2::value1)
                .distinct()
                .toList();
        List<UUID> skipped = skippedAfter(time, ProblemRepository.MOST_SEARCHED);
        List<UndeliveredEmail> openBounced = firstOpen(bounced, time);
        List<UndeliveredEmail> openSkipped = firstOpen(skipped, time);
        return new UndeliveredList(
                Stream.concat(openBounced.stream(), openSkipped.stream())
                        .distinct()
                        .toList(),
                Math.max(reports.size(), skipped.size()) == ProblemRepository.MOST_SEARCHED
                        || Math.max(openBounced.size(), openSkipped.size()) == MailDesk.MOST_COUNTED);
    }

    private List<UndeliveredEmail> firstOpen(List<UUID> ids, Instant lostAfter) {
        List<UndeliveredEmail> open = new ArrayList<>();
        for (int start = 0; start < ids.size() && open.size() < MailDesk.MOST_COUNTED; start += IDS_PER_STATEMENT) {
            List<UUID> batch = ids.subList(start, Math.min(start + IDS_PER_STATEMENT, ids.size()));
            Map<UUID, LossStatus> statuses = statusOf(batch);
            batch.stream()
                    .map(id -> statuses.getOrDefault(id, LossStatus.NONE))
                    .filter(LossStatus::isOpen)
                    .map(status -> requireNonNull(status.loss()))
                    .filter(loss -> loss.at().isAfter(lostAfter))
                    .limit(MailDesk.MOST_COUNTED - open.size())
                    .forEach(open::add);
        }
        return open;
    }

    @Override
    public Map<UUID, LossStatus> statusOf(Collection<UUID> ids) {
        return ids.isEmpty() ? Map.of() : new LossStatusQuery(db, tables, hasLinks()).run(ids);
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
            // JooqMailDesk.findDead also works outside a transaction, where PostgreSQL allows no savepoint.
            hasLinks = db.connectionResult(Connection::getAutoCommit)
                    ? query.getAsBoolean()
                    : Savepoints.ifPermitted(db, query);
        }
        return hasLinks;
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
                .and(tables.outcomes().reason().eq(Reason.SUPPRESSED.name()).or(bounceCount.gt(0)))
                .orderBy(emails.seq())
                .fetch(emails.id());
        return new Window(ids, last);
    }

    @Override
    public Set<UUID> withLaterOfSameReference(List<TrackedMail> selected) {
        return new LaterEmails(db, tables, hasLinks()).overtakenAmong(selected);
    }
}
