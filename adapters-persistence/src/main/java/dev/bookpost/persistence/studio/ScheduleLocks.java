package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.tables.Resource.RESOURCE;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;
import static dev.bookpost.persistence.studio.BookingQueries.IS_SHARED;
import static dev.bookpost.persistence.studio.BookingQueries.RESOURCE_IDS;
import static dev.bookpost.persistence.studio.BookingQueries.selectResources;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.jdbc.EpochSeconds;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * The locks that keep a teacher or room from being booked twice. A resource that names either is called shared.
 *
 * <p>A new booking from 18:30 to 19:20 locks its resource's row, the schedule in shared mode, and the hours 18 and 19 (UTC). The wide
 * lock covers the rows of all shared resources, and the schedule exclusively. The overview of the package
 * {@code dev.bookpost.application.studio.lifecycle} lists which change takes which.
 *
 * <p>The wide lock needs both parts. The rows let its holder change the bookings and waitlists of those resources. The schedule excludes
 * bookings of a resource that became shared after the rows were chosen.
 */
@NullMarked
record ScheduleLocks(DSLContext db) {
    // The first halves of the advisory locks' keys. They start with "bp" in ASCII.
    private static final int SCHEDULE = 0x6270_0001;
    private static final int HOUR = 0x6270_0002;
    private static final int BOOKING_ID = 0x6270_0003;

    private static final Field<String> FIRST_SECONDS = DSL.param("first_seconds", String.class);
    private static final Field<String> LAST_SECONDS = DSL.param("last_seconds", String.class);
    private static final Field<Integer> HASH = DSL.param("hash", Integer.class);
    private static final Condition IS_THIS = RESOURCE.ID.eq(parameter(RESOURCE.ID));
    private static final Condition IS_WANTED = RESOURCE.ID.eq(DSL.any(RESOURCE_IDS));
    private static final Condition ANY_IS_SHARED =
            DSL.exists(DSL.selectOne().from(RESOURCE).where(IS_WANTED, IS_SHARED));

    private static final SqlTemplate LOCK_ROW = lockRows(IS_THIS);
    private static final SqlTemplate SHARE_SCHEDULE = new SqlTemplate(
            SQL.select(DSL.function("pg_advisory_xact_lock_shared", Object.class, DSL.inline(SCHEDULE), DSL.inline(0)))
                    .from(RESOURCE)
                    .where(IS_THIS, IS_SHARED));
    private static final SqlTemplate LOCK_HOURS = lockHours();
    private static final SqlTemplate LOCK_SHARED_ROWS = lockRows(IS_WANTED.or(IS_SHARED.and(ANY_IS_SHARED)));
    private static final SqlTemplate LOCK_SCHEDULE =
            new SqlTemplate(SQL.select(lock(SCHEDULE, DSL.inline(0))).where(ANY_IS_SHARED));
    private static final SqlTemplate LOCK_BOOKING_ID = new SqlTemplate(SQL.select(lock(BOOKING_ID, HASH)));

    List<Resource> lockDuring(UUID resourceId, List<Slot> slots) {
        ResourceRows locked = new ResourceRows();
        SqlTemplate.fetchTogether(List.of(
                LOCK_ROW.on(db).bind(RESOURCE.ID, resourceId).onRow(locked::add),
                SHARE_SCHEDULE.on(db).bind(RESOURCE.ID, resourceId),
                LOCK_HOURS
                        .on(db)
                        .bind(RESOURCE.ID, resourceId)
                        .bind(FIRST_SECONDS, EpochSeconds.array(slots, Slot::start))
                        .bind(
                                LAST_SECONDS,
                                EpochSeconds.array(slots, slot -> slot.end().minusSeconds(1)))));
        return locked.toList();
    }

    List<Resource> lockWithShared(Collection<UUID> resourceIds) {
        UUID[] ids = resourceIds.toArray(UUID[]::new);
        ResourceRows locked = new ResourceRows();
        SqlTemplate.fetchTogether(List.of(
                LOCK_SHARED_ROWS.on(db).bind(RESOURCE_IDS, ids).onRow(locked::add),
                LOCK_SCHEDULE.on(db).bind(RESOURCE_IDS, ids)));
        return locked.toList();
    }

    /** Two ids with the same hash only wait for each other. */
    void lockBookingId(UUID id) {
        LOCK_BOOKING_ID.on(db).bind(HASH, id.hashCode()).sendWithNext();
    }

    private static SqlTemplate lockRows(Condition which) {
        return new SqlTemplate(
                selectResources(which).orderBy(RESOURCE.ID).forNoKeyUpdate().of(RESOURCE));
    }

    /** Reads the break from the locked row. The time has not been validated yet, so its hour may not fit an integer. */
    private static SqlTemplate lockHours() {
        Field<Long> hour = DSL.field("epoch_hour", Long.class);
        Table<?> slots = DSL.table(
                "unnest(cast({0} as bigint[]), cast({1} as bigint[])) as slot (first_second, last_second)",
                FIRST_SECONDS, LAST_SECONDS);
        Table<?> hours = DSL.table(
                "generate_series(first_second / 3600, (last_second + {0} * 60) / 3600) as epoch_hour",
                RESOURCE.BREAK_MINUTES);
        return new SqlTemplate(SQL.select(lock(HOUR, hour.mod(Integer.MAX_VALUE).cast(Integer.class)))
                .from(RESOURCE, slots, hours)
                .where(IS_THIS, IS_SHARED)
                .orderBy(hour));
    }

    private static Field<Object> lock(int kind, Field<Integer> key) {
        return DSL.function("pg_advisory_xact_lock", Object.class, DSL.inline(kind), key);
    }
}
