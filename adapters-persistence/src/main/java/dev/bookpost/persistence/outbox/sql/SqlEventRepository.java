package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.Portions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.InsertValuesStepN;
import org.jooq.Record;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries about failure events, which differ between the databases only in a few steps. Rows are found without locks, and written by key. */
@NullMarked
public abstract class SqlEventRepository implements EventRepository {

    private static final int ROWS_PER_STATEMENT = 100;

    /** A lost connection, a read-only or full database, a conflict, a lock or a timeout. */
    private static final Pattern PASSING_STATES = Pattern.compile("(08|25|40|53|57|70)...|55P03|HYT00");

    /** MySQL's errors for a full table, a lock timeout and a read-only server. */
    private static final Set<Integer> PASSING_CODES = Set.of(1114, 1205, 1290);

    /** What an event says. */
    public record Facts(
            Field<String> type,
            Field<UUID> emailId,
            Field<String> kind,
            Field<String> recipient,
            Field<String> reason,
            Field<String> reference,
            Field<String> explanation,
            Field<Boolean> isVerified) {

        List<Field<?>> columns() {
            return List.of(type, emailId, kind, recipient, reason, reference, explanation, isVerified);
        }
    }

    /**
     * The table.
     *
     * @param timeAfter gives the database's time after a delay, which may be negative
     */
    public record Events(
            TableField<?, UUID> id,
            Facts contents,
            Field<String> origin,
            Field<UUID> holder,
            Field<Instant> freeAt,
            Field<Instant> failingSince,
            Function<Duration, Field<Instant>> timeAfter) {

        Table<?> table() {
            return requireNonNull(id.getTable());
        }

        Field<Instant> now() {
            return timeAfter.apply(Duration.ZERO);
        }

        /** Reads the first entry of an index. With EXISTS, the planner may scan the table. */
        public Condition hasFree() {
            return DSL.field(DSL.select(freeAt)
                            .from(table())
                            .where(freeAt.le(now()))
                            .orderBy(freeAt)
                            .limit(DSL.inline(1)))
                    .isNotNull();
        }
    }

    private final DSLContext db;
    private final Events events;
    private final Facts contents;

    protected SqlEventRepository(DSLContext db, Events events) {
        this.db = db;
        this.events = events;
        contents = events.contents();
    }

    /** Returns the table, for a statement that names rows by their ids. */
    protected abstract Table<?> byKey();

    /** Returns a function that puts each of these texts in a form that the database can hold. */
    protected abstract UnaryOperator<@Nullable String> storable(Stream<@Nullable String> texts);

    @Override
    public Optional<String> checkPrivileges() {
        UUID none = UUID.randomUUID();
        return attempt(() -> {
            update(List.of(none), DSL.noCondition(), Map.of(events.holder(), none));
            delete(List.of(none));
        });
    }

    @Override
    public Optional<String> add(List<EmailEvent> added, Holder holder, Origin origin) {
        var storable = storable(added.stream().map(EmailEvent::explanation));
        List<List<Object>> rows = added.stream()
                .map(event -> valuesOf(event, storable.apply(event.explanation()), holder, origin))
                .toList();
        List<Field<?>> columns = new ArrayList<>(contents.columns());
        columns.addAll(List.of(events.id(), events.origin(), events.holder(), events.freeAt()));
        return attempt(() -> Portions.ofSize(rows, ROWS_PER_STATEMENT).forEach(portion -> {
            InsertValuesStepN<?> insert = db.insertInto(events.table(), columns);
            for (List<Object> row : portion) {
                insert = insert.values(row);
            }
            insert.execute();
        }));
    }

    private List<Object> valuesOf(EmailEvent event, @Nullable String explanation, Holder holder, Origin origin) {
        Reason reason = event.reason();
        return Arrays.asList(
                event.type().name(),
                event.emailId(),
                event.kind(),
                event.recipient(),
                reason == null ? null : reason.name(),
                event.reference(),
                explanation,
                event.isVerified(),
                UUID.randomUUID(),
                origin.id(),
                holder.id(),
                after(holder.lease()));
    }

    /** An error that lasts must not keep emails from ending. After one that may pass, the whole transaction can be tried again. */
    private Optional<String> attempt(Runnable work) {
        Optional<DataAccessException> failure = Savepoints.attempt(db, work);
        if (failure.isPresent() && mayPass(failure.get())) {
            throw failure.get();
        }
        return failure.map(Savepoints::describe);
    }

    private static boolean mayPass(DataAccessException failure) {
        return failure.getCause() instanceof SQLException cause
                && (PASSING_STATES.matcher(String.valueOf(cause.getSQLState())).matches()
                        || PASSING_CODES.contains(cause.getErrorCode()));
    }

    @Override
    public List<StoredEvent> takeDue(Holder holder, int limit) {
        List<StoredEvent> due = find(isHeldBy(holder).and(events.freeAt().le(after(holder.lease()))), limit);
        update(
                due.stream().map(StoredEvent::id).toList(),
                isHeldBy(holder),
                Map.of(events.freeAt(), after(holder.lease())));
        return due;
    }

    private List<StoredEvent> find(Condition condition, int limit) {
        Field<Instant> now = events.now().as("read_at");
        return db.select(events.id(), events.failingSince(), now)
                .select(contents.columns())
                .from(events.table())
                .where(condition)
                .orderBy(events.freeAt())
                .limit(limit)
                .fetch(row -> {
                    Instant since = row.get(events.failingSince());
                    return new StoredEvent(
                            row.get(events.id()),
                            eventOf(row),
                            since == null ? null : Duration.between(since, row.get(now)));
                });
    }

    private EmailEvent eventOf(Record row) {
        String reason = row.get(contents.reason());
        return new EmailEvent(
                EmailEvent.Type.valueOf(row.get(contents.type())),
                row.get(contents.emailId()),
                row.get(contents.kind()),
                row.get(contents.recipient()),
                reason == null ? null : Reason.valueOf(reason),
                row.get(contents.reference()),
                row.get(contents.explanation()),
                row.get(contents.isVerified()));
    }

    @Override
    public Optional<Duration> timeUntilDue(Holder holder) {
        return db.select(after(holder.lease()), events.freeAt())
                .from(events.table())
                .where(isHeldBy(holder))
                .orderBy(events.freeAt())
                .limit(DSL.inline(1))
                .fetchOptional(Records.mapping(Duration::between));
    }

    @Override
    public void postpone(List<UUID> ids, Holder holder, Duration delay) {
        update(
                ids,
                isHeldBy(holder),
                Map.of(
                        events.freeAt(), after(delay.plus(holder.lease())),
                        events.failingSince(), DSL.coalesce(events.failingSince(), events.now())));
    }

    @Override
    public void release(Holder holder) {
        db.update(events.table())
                .set(events.freeAt(), events.now())
                .where(isHeldBy(holder))
                .execute();
    }

    @Override
    public int move(Origin from, Origin to, int limit) {
        return Savepoints.ifPermitted(
                db,
                () -> {
                    List<UUID> ids = db.select(events.id())
                            .from(events.table())
                            .where(events.origin().eq(from.id()))
                            .limit(limit)
                            .fetch(events.id());
                    update(ids, DSL.noCondition(), Map.of(events.origin(), to.id()));
                    return ids.size();
                },
                0);
    }

    @Override
    public Set<Origin> originsOfFree() {
        return Savepoints.readIfPermitted(
                db,
                () -> db.selectDistinct(events.origin())
                        .from(events.table())
                        .where(isFreeFor(Duration.ZERO))
                        .fetchSet(row -> new Origin(row.value1())),
                Set.of());
    }

    @Override
    public int adopt(Set<Origin> origins, Holder holder, int limit) {
        List<UUID> ids = db.select(events.id())
                .from(events.table())
                .where(
                        isFreeFor(Duration.ZERO),
                        events.origin().in(origins.stream().map(Origin::id).toList()))
                .orderBy(events.freeAt())
                .limit(limit)
                .fetch(events.id());
        update(
                ids,
                isFreeFor(Duration.ZERO),
                Map.of(events.holder(), holder.id(), events.freeAt(), after(holder.lease())));
        return ids.size();
    }

    @Override
    public List<StoredEvent> findFree(Duration time, int limit) {
        return Savepoints.readIfPermitted(db, () -> find(isFreeFor(time), limit), List.of());
    }

    /**
     * Deletes the events of an address, and removes it from the texts of the others.
     *
     * @param contains tells whether a text contains the address in any case
     * @param without removes the address from a text
     */
    public void erase(String address, Function<Field<String>, Condition> contains, UnaryOperator<String> without) {
        Savepoints.ifPermitted(db, () -> {
            delete(db.select(events.id())
                    .from(events.table())
                    .where(contents.recipient().eq(address))
                    .fetch(events.id()));
            for (Field<String> text : List.of(contents.kind(), contents.reference(), contents.explanation())) {
                db.select(events.id(), text)
                        .from(events.table())
                        .where(contains.apply(text))
                        .fetch()
                        .forEach(row -> update(
                                List.of(row.value1()), DSL.noCondition(), Map.of(text, without.apply(row.value2()))));
            }
            return true;
        });
    }

    private void update(List<UUID> ids, Condition condition, Map<Field<?>, Object> values) {
        Portions.ofSize(ids, ROWS_PER_STATEMENT)
                .forEach(portion -> db.update(byKey())
                        .set(values)
                        .where(events.id().in(portion), condition)
                        .execute());
    }

    private Condition isHeldBy(Holder holder) {
        return events.holder().eq(holder.id());
    }

    private Condition isFreeFor(Duration time) {
        return events.freeAt().le(after(time.negated()));
    }

    private Field<Instant> after(Duration delay) {
        return events.timeAfter().apply(delay);
    }
}
