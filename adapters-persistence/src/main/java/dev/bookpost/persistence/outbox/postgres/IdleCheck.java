package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.store.Idleness;
import dev.bookpost.persistence.outbox.sql.Autocommit;
import dev.bookpost.persistence.outbox.sql.FreeEventsProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.Condition;
import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.conf.SettingsTools;
import org.jooq.conf.StatementType;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out with one statement that a claim would have nothing to do. A claim's transaction would fill an application's
 * SQL log every second. The price is one more round trip for the first email after a pause.
 */
@NullMarked
final class IdleCheck {

    private static final int TIMEOUT_SECONDS = 10;

    /** A serializable read could make an application's transaction fail. */
    private static final Condition IS_SERIALIZABLE = DSL.function(
                    "current_setting", String.class, DSL.inline("transaction_isolation"))
            .eq("serializable");

    private static final Field<Boolean> IS_IDLE = query();

    private final DataSource dataSource;
    private final Configuration configuration;
    private final FreeEventsProbe events = new FreeEventsProbe(JooqEvents.EVENTS.hasFree(), System::nanoTime);

    IdleCheck(DataSource dataSource, Configuration qualifiedNames) {
        this.dataSource = dataSource;
        // Not prepared, because a plan that was cached while the table was empty would scan all of it.
        configuration = qualifiedNames.derive(SettingsTools.clone(qualifiedNames.settings())
                .withStatementType(StatementType.STATIC_STATEMENT)
                .withQueryTimeout(TIMEOUT_SECONDS));
    }

    Idleness check() {
        return events.check(hasFreeEvents -> withoutTransaction(
                db -> db.select(IS_IDLE, DSL.when(IS_SERIALIZABLE, true).else_(DSL.field(hasFreeEvents)))
                        .fetchSingle(Records.mapping(Idleness::new))));
    }

    /**
     * Runs the statements that renew a heartbeat. If a commit is waiting for a synchronous replica, the timeout only ends that wait, and
     * the statement succeeds. So the time that it took is what shows the hang.
     */
    Optional<HeartbeatReply> renewHeartbeat(Function<DSLContext, Optional<HeartbeatReply>> statements) {
        return withoutTransaction(db -> {
            long start = System.nanoTime();
            Optional<HeartbeatReply> reply = statements.apply(db);
            boolean hasHung = Duration.ofNanos(System.nanoTime() - start).toSeconds() >= TIMEOUT_SECONDS;
            return hasHung ? reply.map(HeartbeatReply::markedAsHung) : reply;
        });
    }

    /** Runs the statements of an idle outbox, each of which commits by itself. */
    private <T> T withoutTransaction(Function<DSLContext, T> work) {
        return Autocommit.call(
                dataSource,
                connection -> work.apply(configuration.derive(connection).dsl()));
    }

    static Optional<Duration> timeUntilNextDue(DSLContext db) {
        Field<Instant> now = JooqOutboxRepository.currentInstant();
        Condition isLater = EMAIL_OUTBOX.NEXT_ATTEMPT_AT.gt(now);
        Record2<Instant, Instant> times = db.select(
                        now,
                        DSL.least(
                                first(ClaimQueries.IS_WAITING, EMAIL_OUTBOX.NEXT_ATTEMPT_AT, isLater),
                                first(EMAIL_OUTBOX.LEASE.isNotNull(), EMAIL_OUTBOX.NEXT_ATTEMPT_AT, isLater)))
                .fetchSingle();
        return Optional.ofNullable(times.value2()).map(due -> Duration.between(times.value1(), due));
    }

    private static Field<Boolean> query() {
        Condition hasNoWork = first(ClaimQueries.IS_WAITING, EMAIL_OUTBOX.NEXT_ATTEMPT_AT, ClaimQueries.IS_DUE)
                .isNull()
                .and(first(EMAIL_OUTBOX.LEASE.isNotNull(), EMAIL_OUTBOX.NEXT_ATTEMPT_AT, ClaimQueries.IS_DUE)
                        .isNull())
                .and(first(ParkedGroups.IS_PARKED, EMAIL_OUTBOX.GROUP_KEY, DSL.noCondition())
                        .isNull());
        return DSL.when(IS_SERIALIZABLE, false).else_(DSL.field(hasNoWork));
    }

    /** Reads the first entry of a partial index. With EXISTS, the planner may expect an early match and scan the table. */
    private static <T> Field<T> first(Condition ofIndex, Field<T> firstColumn, Condition range) {
        return DSL.field(DSL.select(firstColumn)
                .from(EMAIL_OUTBOX)
                .where(ofIndex, range)
                .orderBy(firstColumn)
                .limit(DSL.inline(1)));
    }
}
