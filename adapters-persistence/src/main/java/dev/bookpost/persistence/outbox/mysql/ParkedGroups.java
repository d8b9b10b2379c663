package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.tables.Email.EMAIL;

import dev.bookpost.persistence.outbox.mysql.generated.tables.Email;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record1;
import org.jooq.Result;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps long groups out of the way of claims, which step over every due email that waits for an earlier one of its group.
 * All but the first few are parked, which moves their next attempt into the future. The claim that takes the last of those
 * few brings back the next ones, and the periodic pass does so if they ended in another way.
 *
 * <p>The claim itself still decides the order. Parking expires, so an email cannot stay parked under a release that knows
 * nothing of it.
 */
@NullMarked
final class ParkedGroups {

    private static final int UNPARKED_PER_GROUP = 5;
    private static final int EMAILS_PER_PASS = 5_000;
    private static final int EMAILS_PER_SAMPLE = 100;
    static final Duration PARK_FOR = Duration.ofMinutes(10);
    private static final long SEARCH_EVERY = TimeUnit.SECONDS.toNanos(30);

    /**
     * The microsecond on which every parking ends. It marks a parked email in the index, without a column of its own. A retry
     * that falls on it by chance may come early.
     */
    private static final long MARK = 999_983;

    static final Condition IS_PARKED = DSL.and(
            Lane.IS_WAITING,
            EMAIL.NEXT_ATTEMPT_AT.gt(Sql.NOW),
            EMAIL.NEXT_ATTEMPT_AT.le(Sql.after(PARK_FOR)),
            DSL.condition("mod({0}, 1000000) = {1}", EMAIL.NEXT_ATTEMPT_AT, DSL.inline(MARK)));

    private static final Field<Instant> SECOND_ATTEMPT = EMAIL.NEXT_ATTEMPT_AT.as("second_attempt");

    private Set<String> groups = new HashSet<>();
    private long nextSearch = System.nanoTime();

    /** Selects the next attempt of the second email in the group, for {@link #unparkBehind}. */
    static Field<Instant> secondAttempt(DSLContext db) {
        Email second = EMAIL.as("successor");
        return DSL.field(Claims.groupInOrder(db, second, EMAIL.GROUP_KEY, second.NEXT_ATTEMPT_AT)
                        .limit(DSL.inline(1))
                        .offset(DSL.inline(1)))
                .as(SECOND_ATTEMPT);
    }

    /** Unparks the groups of those claimed emails whose successor looks parked. */
    static void unparkBehind(DSLContext db, List<Record> claimed) {
        unpark(
                db,
                claimed.stream()
                        .filter(row -> hasMark(row.get(SECOND_ATTEMPT)))
                        .map(row -> row.get(EMAIL.GROUP_KEY))
                        .toList());
    }

    private static boolean hasMark(@Nullable Instant time) {
        return time != null && time.get(ChronoField.MICRO_OF_SECOND) == MARK;
    }

    /** Parks emails among those that a claim would read first, and returns whether there were any. */
    synchronized boolean runPass(DSLContext db) {
        if (System.nanoTime() - nextSearch >= 0) { // it reads every parked email
            groups = new HashSet<>(db.selectDistinct(EMAIL.GROUP_KEY)
                    .from(Lane.index(db))
                    .where(IS_PARKED, EMAIL.GROUP_KEY.isNotNull())
                    .fetch(EMAIL.GROUP_KEY));
            nextSearch = System.nanoTime() + SEARCH_EVERY;
        }
        int parked = park(db, Lane.URGENT) + park(db, Lane.BULK);
        unpark(db, List.copyOf(groups));
        return parked > 0;
    }

    private int park(DSLContext db, Lane lane) {
        // Blocked emails collect at the front of the queue, so a small sample shows whether a pass is worth its cost.
        Field<Boolean> isFirst = DSL.field(Claims.isFirstOfItsGroup(db));
        if (Collections.frequency(front(db, lane, EMAILS_PER_SAMPLE, isFirst).getValues(isFirst), false)
                < UNPARKED_PER_GROUP) {
            return 0;
        }
        Map<String, Integer> places = new HashMap<>();
        List<UUID> blocked = new ArrayList<>();
        for (Record row : front(db, lane, EMAILS_PER_PASS, EMAIL.ID, EMAIL.GROUP_KEY, EMAIL.SEQ)
                .sortAsc(EMAIL.SEQ)) {
            String group = row.get(EMAIL.GROUP_KEY);
            if (group != null && places.merge(group, 1, Integer::sum) > UNPARKED_PER_GROUP) {
                blocked.add(row.get(EMAIL.ID));
                groups.add(group);
            }
        }
        Instant until = db.fetchValue(Sql.after(PARK_FOR))
                .truncatedTo(ChronoUnit.SECONDS)
                .minusSeconds(1)
                .plus(MARK, ChronoUnit.MICROS);
        return move(db, blocked, lane.hasEmail().and(Lane.IS_DUE), DSL.val(until, EMAIL.NEXT_ATTEMPT_AT));
    }

    private static Result<Record> front(DSLContext db, Lane lane, int emails, Field<?>... columns) {
        return db.select(columns)
                .from(Lane.index(db))
                .where(lane.hasEmail(), Lane.IS_DUE)
                .orderBy(EMAIL.NEXT_ATTEMPT_AT, EMAIL.SEQ)
                .limit(emails)
                .fetch();
    }

    private static void unpark(DSLContext db, List<String> groups) {
        for (List<String> batch : Sql.batches(groups)) {
            List<UUID> first = db.fetchValues(batch.stream()
                    .<Select<Record1<UUID>>>map(
                            group -> Claims.groupInOrder(db, EMAIL, DSL.val(group, EMAIL.GROUP_KEY), EMAIL.ID)
                                    .limit(UNPARKED_PER_GROUP))
                    .reduce(Select::unionAll)
                    .orElseThrow());
            // Read without a lock first, because a claim skips an email that is locked even for a moment.
            List<UUID> parked = db.select(EMAIL.ID)
                    .from(Sql.byKey(db, EMAIL))
                    .where(EMAIL.ID.in(first), IS_PARKED)
                    .fetch(EMAIL.ID);
            move(db, parked, IS_PARKED, EMAIL.DUE_AT);
        }
    }

    /** Changes the next attempt of the emails that meet the condition and are not locked, and returns how many. */
    private static int move(DSLContext db, List<UUID> ids, Condition condition, Field<Instant> time) {
        int moved = 0;
        for (List<UUID> batch : Sql.batches(ids)) {
            List<UUID> locked = Sql.lockAvailable(db, EMAIL.ID, batch, condition);
            if (!locked.isEmpty()) {
                moved += db.update(Sql.byKey(db, EMAIL))
                        .set(EMAIL.NEXT_ATTEMPT_AT, time)
                        .where(EMAIL.ID.in(locked))
                        .execute();
            }
        }
        return moved;
    }
}
