package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTROL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DISPATCHER;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.PROVIDER;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.persistence.outbox.sql.Heartbeats;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Writes dispatchers' heartbeats in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlHeartbeats {

    /**
     * A float holds this number exactly, but MySQL and MariaDB print only six digits of a float. So a dump turns it into 16,777,200,
     * while replication, a copy of the files and a rebuild of the table keep it. A table's creation time would not do: chown changes it
     * on MariaDB, and every replica has its own.
     */
    private static final Field<Float> DUMP_PROBE = DSL.field("16777215", Float.class);

    static final Heartbeats HEARTBEATS = new Heartbeats(
            new Heartbeats.Dispatchers(
                    DISPATCHER.ID,
                    DISPATCHER.SEEN_AT,
                    DISPATCHER.WRITTEN_AT,
                    DISPATCHER.RELAY_STATE,
                    DISPATCHER.ORIGIN,
                    DISPATCHER.IS_CONSUMER,
                    DISPATCHER.DUMP_PROBE.ne(DUMP_PROBE)),
            new Heartbeats.Providers(PROVIDER.DISPATCHER, PROVIDER.SEEN_AT, PROVIDER.STATE),
            new Heartbeats.Control(CONTROL.RETRY_AT, CONTROL.RESTORED, CONTROL.RESTORED_AT, CONTROL.ID.eq(1)),
            Map.of(DISPATCHER.WRITTEN_AT, Sql.NOW, DISPATCHER.DUMP_PROBE, DUMP_PROBE),
            Sql::after);

    private MysqlHeartbeats() {}

    static HeartbeatReply write(DSLContext db, UUID dispatcher, DispatcherReport report) {
        RelayState relay = report.state();
        Map<Field<?>, Field<?>> figures = Map.of(
                DISPATCHER.LAST_ERROR,
                DSL.val(report.lastError(), DISPATCHER.LAST_ERROR),
                DISPATCHER.SENDS_PER_SECOND,
                DSL.val(report.sendsPerSecond()),
                DISPATCHER.SLOW_SENDS,
                DSL.val(report.slowSends()),
                DISPATCHER.ORIGIN,
                DSL.val(report.claimant().origin().id()),
                DISPATCHER.IS_CONSUMER,
                DSL.val(report.claimant().isConsumer()));
        int updated = db.update(DISPATCHER) // MySQL assigns from left to right, so the state comes after its use
                .set(
                        DISPATCHER.RELAY_SINCE,
                        DSL.when(DISPATCHER.RELAY_STATE.eq(relay.name()), DISPATCHER.RELAY_SINCE)
                                .else_(Sql.NOW))
                .set(DISPATCHER.RELAY_STATE, relay.name())
                .set(figures)
                .set(HEARTBEATS.stamp())
                .set(DISPATCHER.SEEN_AT, Sql.NOW)
                .where(DISPATCHER.ID.eq(dispatcher))
                .execute();
        if (updated == 0) {
            Sql.insertIfAbsent(
                    db.insertInto(DISPATCHER)
                            .set(DISPATCHER.ID, dispatcher)
                            .set(DISPATCHER.RELAY_STATE, relay.name())
                            .set(DISPATCHER.RELAY_SINCE, Sql.NOW)
                            .set(figures)
                            .set(HEARTBEATS.stamp())
                            .set(DISPATCHER.SEEN_AT, Sql.NOW),
                    DISPATCHER.ID);
        }
        return HEARTBEATS.reply(db, dispatcher);
    }
}
