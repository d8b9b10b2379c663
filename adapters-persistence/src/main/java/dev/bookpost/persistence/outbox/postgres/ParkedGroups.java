package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jooq.CommonTableExpression;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps long groups out of the way of claims. A claim has to step over every due email that waits for an earlier one
 * of its group. So all but the first few are parked, which moves their next attempt into the future, and claims bring
 * them back as the group advances.
 *
 * <p>The claim itself still decides the order. Any other write to {@code next_attempt_at} ends the parking, and it also
 * expires, so an email cannot stay parked under a release that knows nothing of it.
 */
@NullMarked
final class ParkedGroups {

    private static final int UNPARKED_PER_GROUP = 5;
    private static final int EMAILS_PER_PASS = 5_000;
    private static final int EMAILS_PER_SAMPLE = 100;
    private static final DayToSecond PARK_FOR = DayToSecond.valueOf(Duration.ofMinutes(10));
    private static final long SEARCH_EVERY = TimeUnit.SECONDS.toNanos(1);

    /** With more groups than this, a busy dispatcher looks at them only once per search. */
    private static final int FEW_GROUPS = 50;

    /** This must stay identical to the condition of the index {@code email_outbox_parked}. */
    static final Condition IS_PARKED = EMAIL_OUTBOX.PARKED_UNTIL.eq(EMAIL_OUTBOX.NEXT_ATTEMPT_AT);

    private static final Field<String[]> GROUPS = DSL.param("groups", String[].class);
    private static final Field<String> GROUP = DSL.field(DSL.name("parked", "group_key"), String.class);
    private static final Field<Long> BLOCKED = DSL.count().coerce(Long.class).as("blocked");
    private static final SqlTemplate FIND_GROUPS = findGroups();
    private static final SqlTemplate UNPARK = unpark();
    private static final SqlTemplate COUNT_BLOCKED_BULK = countBlocked(ClaimQueries.IS_WAITING_AND_BULK);
    private static final SqlTemplate COUNT_BLOCKED_URGENT = countBlocked(ClaimQueries.IS_WAITING_AND_URGENT);

    private final LongSupplier clock;
    private volatile List<String> groups = List.of();
    private volatile long nextSearch;

    /** Takes a monotonic clock in nanoseconds. */
    ParkedGroups(LongSupplier clock) {
        this.clock = clock;
        nextSearch = clock.getAsLong();
    }

    /** Parks emails among those that a claim would read first, and returns how many. */
    static int park(DSLContext db) {
        String[] origins =
                new JooqOrigins(db).withEmails().stream().map(Origin::id).toArray(String[]::new);
        return (isBlocked(COUNT_BLOCKED_URGENT.on(db), origins)
                        ? park(db, ClaimQueries.IS_WAITING_AND_URGENT, origins)
                        : 0)
                + (isBlocked(COUNT_BLOCKED_BULK.on(db), origins)
                        ? park(db, ClaimQueries.IS_WAITING_AND_BULK, origins)
                        : 0);
    }

    /** Blocked emails collect at the front of the queue, so a small sample shows whether a pass is worth its cost. */
    private static boolean isBlocked(SqlTemplate.Call countBlocked, String[] origins) {
        return countBlocked
                        .bind(ClaimQueries.ORIGINS, origins)
                        .fetch(row -> row.get(BLOCKED))
                        .getFirst()
                >= UNPARKED_PER_GROUP;
    }

    private static SqlTemplate countBlocked(Condition isWaiting) {
        return new SqlTemplate(SqlTemplate.SQL
                .select(BLOCKED)
                .from(front(isWaiting, ClaimQueries.ORIGINS, EMAILS_PER_SAMPLE))
                .where(DSL.not(JooqOutboxRepository.isFirstOfItsGroup())));
    }

    /** Selects the first due emails of each origin. */
    private static Table<?> front(Condition isWaiting, Field<String[]> origins, int emails) {
        Table<?> ofOne = DSL.select(EMAIL_OUTBOX.ID, EMAIL_OUTBOX.GROUP_KEY, EMAIL_OUTBOX.SEQ)
                .from(EMAIL_OUTBOX)
                .where(isWaiting, ClaimQueries.HAS_EACH_ORIGIN, ClaimQueries.IS_DUE)
                .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.SEQ)
                .limit(DSL.inline(emails))
                .asTable(EMAIL_OUTBOX);
        return DSL.select(ofOne.fields())
                .from(ClaimQueries.eachOrigin(origins), DSL.lateral(ofOne))
                .asTable(EMAIL_OUTBOX);
    }

    private static int park(DSLContext db, Condition isWaiting, String[] origins) {
        Field<Integer> place = DSL.rowNumber()
                .over(DSL.partitionBy(EMAIL_OUTBOX.GROUP_KEY.collate("C")).orderBy(EMAIL_OUTBOX.SEQ))
                .as("place");
        UUID[] ids = db.select(EMAIL_OUTBOX.ID)
                .from(DSL.select(EMAIL_OUTBOX.ID, place)
                        .from(front(isWaiting, DSL.val(origins), EMAILS_PER_PASS))
                        .where(EMAIL_OUTBOX.GROUP_KEY.isNotNull())
                        .asTable(EMAIL_OUTBOX))
                .where(place.gt(UNPARKED_PER_GROUP))
                .fetchArray(EMAIL_OUTBOX.ID);
        if (ids.length == 0) {
            return 0;
        }
        Field<Instant> until = JooqOutboxRepository.currentInstant().add(PARK_FOR);
        return db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, until)
                .set(EMAIL_OUTBOX.PARKED_UNTIL, until)
                .where(isUnlockedAmong(DSL.val(ids), ClaimQueries.IS_WAITING.and(ClaimQueries.IS_DUE)))
                .execute();
    }

    /**
     * Unparks emails that are now among the first of their group, and returns whether there were any.
     *
     * @param isBusy whether the previous claim filled its batch
     */
    boolean unparkNext(DSLContext db, boolean isBusy) {
        long now = clock.getAsLong();
        if (now - nextSearch >= 0) {
            groups = FIND_GROUPS.on(db).fetch(row -> row.get(GROUP));
            nextSearch = now + SEARCH_EVERY;
        } else if (isBusy && groups.size() > FEW_GROUPS) {
            return false;
        }
        List<String> current = groups;
        return !current.isEmpty()
                && UNPARK.on(db).bind(GROUPS, current.toArray(String[]::new)).execute() > 0;
    }

    /** Jumps from each group to the next in the index. DISTINCT would read every parked email. */
    private static SqlTemplate findGroups() {
        CommonTableExpression<?> parked = DSL.name("parked")
                .fields("group_key")
                .as(DSL.select(firstGroup(DSL.noCondition()))
                        .unionAll(DSL.select(firstGroup(EMAIL_OUTBOX.GROUP_KEY.gt(GROUP)))
                                .from("parked") // as plain SQL, or it would get a schema
                                .where(GROUP.isNotNull())));
        return new SqlTemplate(
                SqlTemplate.SQL.withRecursive(parked).select(GROUP).from(parked).where(GROUP.isNotNull()));
    }

    private static Field<String> firstGroup(Condition after) {
        return DSL.field(DSL.select(EMAIL_OUTBOX.GROUP_KEY)
                .from(EMAIL_OUTBOX)
                .where(IS_PARKED, after)
                .orderBy(EMAIL_OUTBOX.GROUP_KEY)
                .limit(1));
    }

    private static SqlTemplate unpark() {
        Table<?> first = JooqOutboxRepository.inGroupOrder(EMAIL_OUTBOX, GROUP, EMAIL_OUTBOX.ID)
                .limit(UNPARKED_PER_GROUP)
                .asTable(EMAIL_OUTBOX);
        Field<UUID[]> ids = DSL.array(
                DSL.select(EMAIL_OUTBOX.ID).from(DSL.unnest(GROUPS).as("parked", "group_key"), DSL.lateral(first)));
        return new SqlTemplate(SqlTemplate.SQL
                .update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, EMAIL_OUTBOX.DUE_AT)
                .where(isUnlockedAmong(ids, IS_PARKED)));
    }

    /** Skips locked rows, because a business transaction may hold one for a long time. */
    private static Condition isUnlockedAmong(Field<UUID[]> ids, Condition condition) {
        return EMAIL_OUTBOX.ID.eq(DSL.any(DSL.array(DSL.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.eq(DSL.any(ids)), ClaimQueries.hiddenFromPlanner(condition))
                .forUpdate()
                .skipLocked())));
    }
}
