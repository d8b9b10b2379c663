package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.OUTBOX_CONTROL;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_PROVIDER;
import static dev.bookpost.persistence.generated.tables.OutboxDispatcher.OUTBOX_DISPATCHER;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;
import static org.jooq.Records.mapping;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.row;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.sum;
import static org.jooq.impl.DSL.when;

import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.Heartbeat;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.persistence.jdbc.QualifiedNames;
import dev.bookpost.persistence.outbox.sql.Heartbeats;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SelectField;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** Writes what each dispatcher reports about itself, and combines the reports for operators. */
@NullMarked
final class DispatcherReports {

    private static final Condition IS_RUNNING =
            OUTBOX_DISPATCHER.SEEN_AT.gt(currentInstant().sub(DayToSecond.valueOf(StoreConventions.REPORT_LIFETIME)));
    private static final Field<String> STATE = coalesce(OUTBOX_DISPATCHER.EXACT_STATE, OUTBOX_DISPATCHER.RELAY_STATE);

    private static final Field<Long> TABLE_OID = DSL.field("cast(tableoid as bigint)", Long.class);

    /** A table's OID survives a failover, VACUUM FULL and pg_upgrade, but not a dump. */
    static final Heartbeats HEARTBEATS = new Heartbeats(
            new Heartbeats.Dispatchers(
                    OUTBOX_DISPATCHER.ID,
                    OUTBOX_DISPATCHER.SEEN_AT,
                    OUTBOX_DISPATCHER.WRITTEN_AT,
                    STATE,
                    OUTBOX_DISPATCHER.ORIGIN,
                    OUTBOX_DISPATCHER.IS_CONSUMER,
                    OUTBOX_DISPATCHER.TABLE_OID.ne(TABLE_OID)),
            new Heartbeats.Providers(OUTBOX_PROVIDER.DISPATCHER, OUTBOX_PROVIDER.SEEN_AT, OUTBOX_PROVIDER.STATE),
            new Heartbeats.Control(
                    OUTBOX_CONTROL.RETRY_AT, OUTBOX_CONTROL.RESTORED, OUTBOX_CONTROL.RESTORED_AT, DSL.noCondition()),
            Map.of(OUTBOX_DISPATCHER.WRITTEN_AT, currentInstant(), OUTBOX_DISPATCHER.TABLE_OID, TABLE_OID),
            delay -> currentInstant().add(DayToSecond.valueOf(delay)));

    private DispatcherReports() {}

    static HeartbeatReply write(DSLContext db, UUID dispatcher, DispatcherReport report) {
        Condition isUnchanged = STATE.eq(report.state().name());
        String table = QualifiedNames.of(QualifiedNames.schemaOf(db), OUTBOX_DISPATCHER.getName());
        db.insertInto(OUTBOX_DISPATCHER)
                .set(OUTBOX_DISPATCHER.ID, dispatcher)
                .set(OUTBOX_DISPATCHER.RELAY_STATE, report.state().name())
                .set(OUTBOX_DISPATCHER.EXACT_STATE, report.state().name())
                .set(OUTBOX_DISPATCHER.LAST_ERROR, report.lastError())
                .set(OUTBOX_DISPATCHER.SENDS_PER_SECOND, report.sendsPerSecond())
                .set(OUTBOX_DISPATCHER.SLOW_SENDS, report.slowSends())
                .set(OUTBOX_DISPATCHER.WRITTEN_AT, currentInstant())
                .set(
                        OUTBOX_DISPATCHER.TABLE_OID,
                        DSL.field("cast(to_regclass({0}) as bigint)", Long.class, DSL.inline(table)))
                .set(OUTBOX_DISPATCHER.ORIGIN, report.claimant().origin().id())
                .set(OUTBOX_DISPATCHER.IS_CONSUMER, report.claimant().isConsumer())
                .onConflict(OUTBOX_DISPATCHER.ID)
                .doUpdate()
                .setNonKeyToExcluded()
                .set(OUTBOX_DISPATCHER.SEEN_AT, currentInstant())
                .set(
                        OUTBOX_DISPATCHER.RELAY_SINCE,
                        when(isUnchanged, OUTBOX_DISPATCHER.RELAY_SINCE).else_(currentInstant()))
                .execute();
        return HEARTBEATS.reply(db, dispatcher);
    }

    static Field<Relay> worstState() {
        return multiset(select(
                                STATE.convertFrom(RelayState::valueOf),
                                OUTBOX_DISPATCHER.RELAY_SINCE,
                                OUTBOX_DISPATCHER.LAST_ERROR)
                        .from(OUTBOX_DISPATCHER)
                        .where(IS_RUNNING))
                .convertFrom(dispatchers -> StoreConventions.worstOf(dispatchers.map(mapping(Relay::new))));
    }

    static List<Heartbeat> heartbeats(DSLContext db) {
        return db.select(STATE.convertFrom(RelayState::valueOf), field(OUTBOX_DISPATCHER.SEEN_AT.gt(currentInstant())))
                .from(OUTBOX_DISPATCHER)
                .where(IS_RUNNING)
                .fetch(mapping(Heartbeat::new));
    }

    static SelectField<DeliveryFigures> figures() {
        return row(
                        total(OUTBOX_DISPATCHER.SENDS_PER_SECOND),
                        total(OUTBOX_DISPATCHER.SLOW_SENDS),
                        JooqBounceRepository.recent())
                .mapping(DeliveryFigures::new);
    }

    private static <T extends Number> Field<T> total(Field<T> column) {
        return field(select(coalesce(sum(column), DSL.zero()).cast(column))
                .from(OUTBOX_DISPATCHER)
                .where(IS_RUNNING));
    }
}
