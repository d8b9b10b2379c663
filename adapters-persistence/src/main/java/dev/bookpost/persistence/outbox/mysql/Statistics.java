package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTROL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DISPATCHER;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record4;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Counts the queue. The counts read the index of lanes without the history in it, and the rows only of emails that were rolled back. */
@NullMarked
record Statistics(DSLContext db) {

    /** After a long outage very many emails are due, but the oldest is among those that are sent next. */
    private static final int SAMPLE = 1_000;

    static final Condition IS_DUE_OR_PARKED = Lane.IS_WAITING.and(Lane.IS_DUE).or(ParkedGroups.IS_PARKED);
    static final Condition IS_RUNNING = DISPATCHER.SEEN_AT.gt(Sql.ago(StoreConventions.REPORT_LIFETIME));

    Stats stats() {
        Field<Integer> due = DSL.count(DSL.when(IS_DUE_OR_PARKED, DSL.inline(1)));
        Map<MailState, Integer> counts = new EnumMap<>(MailState.class);
        int allDue = 0;
        Field<Integer> rolledBack = DSL.field(DSL.selectCount()
                .from(MysqlProvisional.rollbackIndex(db))
                .where(MysqlProvisional.REASONS.isRolledBack()));
        for (Record4<String, Integer, Integer, Integer> row : db.select(EMAIL.STATE, DSL.count(), due, rolledBack)
                .from(Lane.index(db))
                .where(Lane.IS_UNFINISHED)
                .groupBy(EMAIL.STATE)) {
            MailState state = MailState.valueOf(row.value1());
            counts.put(state, row.value2() - (state == MailState.DEAD ? row.value4() : 0));
            allDue += row.value3();
        }
        return stats(counts, allDue);
    }

    /** Takes the unfinished emails by state, and how many are due. */
    Stats stats(Map<MailState, Integer> counts, int due) {
        Instant pausedSince = db.fetchValue(CONTROL.PAUSED_SINCE);
        return new Stats(
                counts.getOrDefault(MailState.PENDING, 0),
                due,
                counts.getOrDefault(MailState.SENDING, 0),
                counts.getOrDefault(MailState.PUBLISHED, 0),
                counts.getOrDefault(MailState.DEAD, 0),
                oldestDueSeconds(counts.containsKey(MailState.PUBLISHED)),
                pausedSince != null,
                relay(),
                pausedSince);
    }

    private int oldestDueSeconds(boolean anyPublished) {
        Condition isNext = Lane.IS_DUE.and(Claims.isFirstOfItsGroup(db));
        List<Instant> dueTimes = new ArrayList<>();
        for (Lane lane : List.of(Lane.URGENT, Lane.BULK)) {
            dueTimes.addAll(dueTimes(lane.hasEmail().and(isNext), SAMPLE));
            if (anyPublished) {
                dueTimes.addAll(dueTimes(lane.hasEmail().and(EMAIL.STATE.eq(MailState.PUBLISHED.name())), SAMPLE));
            }
        }
        return secondsSinceFirst(dueTimes);
    }

    private Relay relay() {
        return StoreConventions.worstOf(db.selectFrom(DISPATCHER)
                .where(IS_RUNNING)
                .fetch(row ->
                        new Relay(RelayState.valueOf(row.getRelayState()), row.getRelaySince(), row.getLastError())));
    }

    private List<Instant> dueTimes(Condition inOneLane, int limit) {
        return db.select(EMAIL.DUE_AT)
                .from(Lane.index(db))
                .where(inOneLane)
                .orderBy(EMAIL.NEXT_ATTEMPT_AT)
                .limit(limit)
                .fetch(EMAIL.DUE_AT);
    }

    private int secondsSinceFirst(List<Instant> times) {
        return times.isEmpty()
                ? 0
                : (int) Duration.between(Collections.min(times), db.fetchValue(Sql.NOW))
                        .toSeconds();
    }
}
