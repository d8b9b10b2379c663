package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.origins.Claimant;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.origins.RunningSender;
import dev.bookpost.domain.outbox.restore.CleanStop;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.InsertSetMoreStep;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The queries about origins, which differ between the databases only in their tables and indexes. */
@NullMarked
public abstract class SqlOriginRepository implements OriginRepository {

    private static final int EMAILS_PER_MOVE = 500;
    private static final int IDS_PER_STATEMENT = 100;

    /** A part of the queue, and the table or index from which to read it. */
    public record Part(Table<?> table, Condition condition) {}

    /**
     * The emails.
     *
     * @param byId reads them by their primary key
     * @param waiting the urgent and the bulk ones, each with an index by origin and next attempt
     */
    public record Emails(
            Table<?> byId,
            Field<UUID> id,
            Field<String> origin,
            Field<Instant> nextAttemptAt,
            List<Part> waiting,
            Part leased,
            Part dead,
            Condition isFirstOfItsGroup) {}

    /** The origins that dispatchers have registered. */
    public record Registry(TableField<?, String> id, Field<String> description, Field<Boolean> isProven) {

        Table<?> table() {
            return requireNonNull(id.getTable());
        }
    }

    private final DSLContext db;
    private final Emails emails;
    private final Registry registry;
    private final Heartbeats heartbeats;

    protected SqlOriginRepository(DSLContext db, Emails emails, Registry registry, Heartbeats heartbeats) {
        this.db = db;
        this.emails = emails;
        this.registry = registry;
        this.heartbeats = heartbeats;
    }

    /** Runs the insert, unless the key is taken. */
    protected abstract void insertIfAbsent(InsertSetMoreStep<?> insert);

    /** Jumps from each origin to the next in the indexes. DISTINCT would read every email. Without other origins, it is one statement. */
    @Override
    public Set<Origin> withEmailsBesides(Origin origin) {
        Set<String> given = Set.copyOf(List.of(Origin.UNMARKED.id(), origin.id()));
        Set<String> seen = new HashSet<>(given);
        Set<String> latest = given;
        while (!latest.isEmpty()) {
            List<Field<String>> next = latest.stream()
                    .flatMap(after -> emails.waiting().stream().map(part -> firstOriginAfter(after, part)))
                    .toList();
            latest = db.select(next)
                    .fetchSingle()
                    .intoStream()
                    .filter(Objects::nonNull)
                    .map(String::valueOf)
                    .filter(seen::add)
                    .collect(Collectors.toSet());
        }
        return seen.stream().filter(id -> !given.contains(id)).map(Origin::new).collect(Collectors.toSet());
    }

    private Field<String> firstOriginAfter(String origin, Part part) {
        return DSL.field(DSL.select(emails.origin())
                .from(part.table())
                .where(part.condition(), emails.origin().gt(origin))
                .orderBy(emails.origin())
                .limit(DSL.inline(1)));
    }

    @Override
    public Set<Origin> withAbandonedEmails() {
        return db.selectDistinct(emails.origin())
                .from(emails.leased().table())
                .where(emails.leased().condition(), emails.nextAttemptAt().le(after(Duration.ZERO)))
                .fetchSet(row -> new Origin(row.value1()));
    }

    @Override
    public List<RunningSender> running(Duration ago) {
        Heartbeats.Dispatchers dispatchers = heartbeats.dispatchers();
        return db.select(dispatchers.origin(), dispatchers.isConsumer(), dispatchers.state())
                .from(dispatchers.table())
                .where(dispatchers
                        .seenAt()
                        .gt(after(StoreConventions.REPORT_LIFETIME.plus(ago).negated())))
                .and(dispatchers.state().ne(CleanStop.STATE.name()))
                .fetch(row -> new RunningSender(
                        new Claimant(new Origin(row.value1()), row.value2()), RelayState.valueOf(row.value3())));
    }

    @Override
    public Set<Origin> proven() {
        return db.select(registry.id())
                .from(registry.table())
                .where(registry.isProven().eq(true))
                .fetchSet(row -> new Origin(row.value1()));
    }

    @Override
    public Map<Origin, String> descriptions() {
        return db.select(registry.id(), registry.description())
                .from(registry.table())
                .fetchMap(row -> new Origin(row.value1()), row -> row.value2());
    }

    @Override
    public void register(Origin origin, String description, boolean isProven) {
        insertIfAbsent(db.insertInto(registry.table())
                .set(registry.id(), origin.id())
                .set(registry.description(), description)
                .set(registry.isProven(), isProven));
        if (isProven) {
            db.update(registry.table())
                    .set(registry.isProven(), true)
                    .where(registry.id().eq(origin.id()))
                    .execute();
        }
    }

    @Override
    public void deleteUnused() {
        Heartbeats.Dispatchers dispatchers = heartbeats.dispatchers();
        List<String> unused = db.select(registry.id())
                .from(registry.table())
                .where(registry.isProven().eq(false))
                .andNotExists(DSL.selectOne()
                        .from(dispatchers.table())
                        .where(dispatchers.origin().eq(registry.id())))
                .fetch(registry.id());
        if (!unused.isEmpty()) {
            withEmails().forEach(origin -> unused.remove(origin.id()));
            Portions.ofSize(unused, IDS_PER_STATEMENT)
                    .forEach(ids -> db.deleteFrom(registry.table())
                            .where(registry.id().in(ids))
                            .execute());
        }
    }

    @Override
    public Optional<Duration> longestWait(Origin origin) {
        Condition isReadySoon = emails.nextAttemptAt().le(after(SOON)).and(emails.isFirstOfItsGroup());
        return queued().flatMap(part -> db
                        .select(emails.nextAttemptAt(), after(Duration.ZERO))
                        .from(part.table())
                        .where(part.condition(), emails.origin().eq(origin.id()), isReadySoon)
                        .orderBy(emails.nextAttemptAt())
                        .limit(DSL.inline(1))
                        .fetch(Records.mapping(Duration::between))
                        .stream())
                .max(Comparator.naturalOrder());
    }

    @Override
    public int countQueued(Origin origin, int limit) {
        return Math.min(
                limit,
                queued().mapToInt(part -> db.fetchCount(idsIn(part, origin, limit)))
                        .sum());
    }

    @Override
    public int moveQueued(Origin from, Origin to) {
        return queued().mapToInt(part -> move(part, from, to)).sum();
    }

    @Override
    public int moveDead(Origin from, Origin to) {
        return move(emails.dead(), from, to);
    }

    /** Writes by key, so that it locks rows in the same way as a claim. */
    private int move(Part part, Origin from, Origin to) {
        return Portions.ofSize(db.fetchValues(idsIn(part, from, EMAILS_PER_MOVE)), IDS_PER_STATEMENT).stream()
                .mapToInt(ids -> db.update(emails.byId())
                        .set(emails.origin(), to.id())
                        .where(emails.id().in(ids), emails.origin().eq(from.id()))
                        .execute())
                .sum();
    }

    private Select<Record1<UUID>> idsIn(Part part, Origin origin, int limit) {
        return DSL.select(emails.id())
                .from(part.table())
                .where(part.condition(), emails.origin().eq(origin.id()))
                .orderBy(emails.nextAttemptAt())
                .limit(limit);
    }

    private Stream<Part> queued() {
        return Stream.concat(emails.waiting().stream(), Stream.of(emails.leased()));
    }

    private Field<Instant> after(Duration delay) {
        return heartbeats.timeAfter().apply(delay);
    }
}
