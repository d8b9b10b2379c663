package dev.bookpost.persistence.outbox.sql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.restore.CleanStop;
import dev.bookpost.domain.outbox.restore.RestoreSigns;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The queries about dispatchers' heartbeats that are the same on every database.
 *
 * @param stamp what every heartbeat stores besides its report: when it is written, and what shows later that it came through a dump
 * @param timeAfter gives the database's time after a delay, which may be negative
 */
@NullMarked
public record Heartbeats(
        Dispatchers dispatchers,
        Providers providers,
        Control control,
        Map<Field<?>, Field<?>> stamp,
        Function<Duration, Field<Instant>> timeAfter) {

    /** The dispatchers' reports. */
    public record Dispatchers(
            TableField<?, UUID> id,
            Field<Instant> seenAt,
            Field<Instant> writtenAt,
            Field<String> state,
            Field<String> origin,
            Field<Boolean> isConsumer,
            Condition cameThroughDump) {

        Table<?> table() {
            return requireNonNull(id.getTable());
        }
    }

    /** What they report about their providers. */
    public record Providers(TableField<?, UUID> dispatcher, Field<Instant> seenAt, Field<String> state) {

        Table<?> table() {
            return requireNonNull(dispatcher.getTable());
        }
    }

    /** The row with what operators tell all dispatchers. A test cleaner may have removed it. */
    public record Control(
            TableField<?, Instant> retryAt, Field<Boolean> restored, Field<Instant> restoredAt, Condition isOnlyRow) {

        public Table<?> table() {
            return requireNonNull(retryAt.getTable());
        }

        /** Returns a subquery for one of its columns. */
        public <T> Field<T> read(Field<T> column) {
            return DSL.field(DSL.select(column).from(table()));
        }
    }

    /** A quota from an event pauses its provider until the next midnight. */
    private static final Duration QUOTA_MATTERS_FOR = Duration.ofHours(25);

    /**
     * Renews the heartbeat of an idle dispatcher, with three statements that need no transaction. One that must last longer is dated in
     * the future, which every release reads as a running dispatcher.
     *
     * @see dev.bookpost.domain.outbox.store.OutboxTransactions#renewHeartbeat
     */
    public Optional<HeartbeatReply> renew(
            DSLContext db, UUID dispatcher, @Nullable Instant knownRetryAt, Duration extraLifetime) {
        db.update(providers.table())
                .set(providers.seenAt(), timeAfter.apply(extraLifetime))
                .where(providers.dispatcher().eq(dispatcher))
                .execute();
        int renewed = db.update(dispatchers.table())
                .set(dispatchers.seenAt(), timeAfter.apply(extraLifetime))
                .set(stamp)
                .where(dispatchers.id().eq(dispatcher))
                .execute();
        if (renewed == 0) {
            return Optional.empty();
        }
        Condition hasNoRecentQuota = DSL.notExists(DSL.selectOne()
                .from(providers.table())
                .where(providers.state().eq(RelayState.QUOTA_EXCEEDED.name()))
                .and(providers.seenAt().gt(timeAfter.apply(QUOTA_MATTERS_FOR.negated()))));
        return reply(db, dispatcher, hasNoRecentQuota).filter(reply -> Objects.equals(reply.retryAt(), knownRetryAt));
    }

    /** Reads the reply to a heartbeat that has just been written. */
    public HeartbeatReply reply(DSLContext db, UUID dispatcher) {
        return reply(db, dispatcher, DSL.noCondition()).orElse(HeartbeatReply.of(null));
    }

    private Optional<HeartbeatReply> reply(DSLContext db, UUID dispatcher, Condition onlyIf) {
        Field<Instant> writtenAt = DSL.field(DSL.select(dispatchers.writtenAt())
                .from(dispatchers.table())
                .where(dispatchers.id().eq(dispatcher)));
        return db.select(control.retryAt(), control.restored(), control.restoredAt(), writtenAt)
                .from(control.table())
                .where(onlyIf)
                .fetchOptional(
                        row -> new HeartbeatReply(row.value1(), row.value2(), row.value3(), row.value4(), false));
    }

    /** Returns the newest heartbeat, and those that had not run out when it was written. */
    public List<RestoreSigns.StoredHeartbeat> latest(DSLContext db) {
        return startOfLatest(db).stream()
                .flatMap(start -> db
                        .select(
                                dispatchers.id(),
                                writtenAt(),
                                dispatchers.seenAt(),
                                DSL.field(dispatchers.cameThroughDump()),
                                dispatchers.state())
                        .from(dispatchers.table())
                        .where(dispatchers.seenAt().ge(start))
                        .fetch(Records.mapping(
                                (id, writtenAt, seenAt, cameThroughDump, state) -> new RestoreSigns.StoredHeartbeat(
                                        id,
                                        writtenAt,
                                        seenAt.plus(StoreConventions.REPORT_LIFETIME),
                                        Boolean.TRUE.equals(cameThroughDump),
                                        state.equals(CleanStop.STATE.name()))))
                        .stream())
                .toList();
    }

    private Optional<Instant> startOfLatest(DSLContext db) {
        return Optional.ofNullable(
                        db.fetchValue(DSL.select(DSL.max(writtenAt())).from(dispatchers.table())))
                .map(newest -> newest.minus(StoreConventions.REPORT_LIFETIME));
    }

    /** Releases up to 0.10 do not store it. */
    private Field<Instant> writtenAt() {
        return DSL.coalesce(dispatchers.writtenAt(), dispatchers.seenAt());
    }

    /** Returns the condition for the heartbeats that the cleanup deletes. The {@link #latest} stay, because they reveal a dump. */
    public Condition isObsolete(DSLContext db, Instant before) {
        return dispatchers.seenAt().lt(startOfLatest(db).filter(before::isAfter).orElse(before));
    }

    /** Deletes all reports. A running dispatcher then writes its own again. The conditions satisfy MySQL's sql_safe_updates. */
    public void deleteAll(DSLContext db) {
        for (TableField<?, UUID> id : List.of(dispatchers.id(), providers.dispatcher())) {
            Table<?> table = requireNonNull(id.getTable());
            Portions.ofSize(db.selectDistinct(id).from(table).fetch(id), 1_000)
                    .forEach(batch -> db.deleteFrom(table).where(id.in(batch)).execute());
        }
    }
}
