package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.tables.Resource.RESOURCE;
import static dev.bookpost.persistence.generated.tables.TeacherSubstitution.TEACHER_SUBSTITUTION;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.studio.BookingQueries.FROM;
import static dev.bookpost.persistence.studio.BookingQueries.IS_LIVE;
import static dev.bookpost.persistence.studio.BookingQueries.IS_SHARED;
import static dev.bookpost.persistence.studio.BookingQueries.RESOURCE_IDS;
import static dev.bookpost.persistence.studio.BookingQueries.TO;
import static dev.bookpost.persistence.studio.BookingQueries.overlapsPeriod;
import static dev.bookpost.persistence.studio.BookingQueries.selectResources;

import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.BookedSlot;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.booking.TimeInUse;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Reads the seats, teachers and rooms that are in use during a period, in one round trip. Each reader is used once. */
@NullMarked
final class OccupancyReader {
    /** Only its class knows when a new session ends, so this also matches some that are over before the period. */
    private static final Condition HOLDS_SEATS = DSL.and(
            HeldSeatQueries.IS_HOLD,
            SESSION_SUCCESSOR.NEW_START.lt(TO),
            DSL.exists(DSL.selectOne()
                    .from(BOOKING)
                    .where(
                            BOOKING.RESOURCE_ID.eq(SESSION_SUCCESSOR.RESOURCE_ID),
                            BOOKING.STARTS_AT.eq(SESSION_SUCCESSOR.OLD_START),
                            IS_LIVE)));

    private static final Condition IS_BOOKED = RESOURCE.ID.in(DSL.select(BOOKING.RESOURCE_ID)
            .from(BOOKING)
            .where(IS_LIVE, overlapsPeriod())
            .unionAll(DSL.select(SESSION_SUCCESSOR.RESOURCE_ID)
                    .from(SESSION_SUCCESSOR)
                    .where(HOLDS_SEATS)));
    private static final SqlTemplate HELD_SESSIONS =
            new SqlTemplate(SQL.select(SESSION_SUCCESSOR.RESOURCE_ID, SESSION_SUCCESSOR.NEW_START)
                    .from(SESSION_SUCCESSOR)
                    .where(HOLDS_SEATS));
    private static final SqlTemplate SHARED_RESOURCES = new SqlTemplate(selectResources(IS_SHARED));
    private static final SqlTemplate BOOKED_SHARED_RESOURCES =
            new SqlTemplate(selectResources(IS_SHARED.and(IS_BOOKED)));
    private static final Field<Boolean> ON_PASS =
            DSL.field(BOOKING.PASS_ID.isNotNull()).as("on_pass");
    private static final SqlTemplate SHARED_TIMES = new SqlTemplate(SQL.selectDistinct(
                    BOOKING.RESOURCE_ID,
                    BOOKING.STARTS_AT,
                    BOOKING.ENDS_AT,
                    BOOKING.FREE_AGAIN_AT,
                    BOOKING.ATTENDANCE,
                    ON_PASS,
                    BOOKING.WAIVED)
            .from(BOOKING)
            .join(RESOURCE)
            .on(RESOURCE.ID.eq(BOOKING.RESOURCE_ID))
            .where(IS_SHARED, IS_LIVE, overlapsPeriod()));
    private static final SqlTemplate SUBSTITUTIONS = new SqlTemplate(SQL.select(TEACHER_SUBSTITUTION.fields())
            .from(TEACHER_SUBSTITUTION)
            .where(TEACHER_SUBSTITUTION.STARTS_AT.lt(TO), TEACHER_SUBSTITUTION.ENDS_AT.gt(FROM)));

    private final DSLContext db;
    private final Slot period;
    private final Map<UUID, List<Taken>> taken = new HashMap<>();
    private final ResourceRows sharedResources = new ResourceRows();
    private final Map<UUID, List<TimeInUse>> sharedTimes = new HashMap<>();
    private final Map<UUID, List<Instant>> heldStarts = new HashMap<>();
    private final List<Substitution> substitutions = new ArrayList<>();

    OccupancyReader(DSLContext db, Slot period) {
        this.db = db;
        this.period = period;
    }

    List<Occupancy> occupancies(List<Resource> resources) {
        return read(resources, SHARED_RESOURCES);
    }

    /** Only bookings and held seats can block a class, so a class does not need the other resources' timetables. */
    Occupancy occupancyToBook(Resource resource) {
        return read(List.of(resource), resource.isClass() ? BOOKED_SHARED_RESOURCES : SHARED_RESOURCES)
                .getFirst();
    }

    SharedSchedule sharedSchedule() {
        SqlTemplate.fetchTogether(scheduleQueries(SHARED_RESOURCES));
        return sharedResources.toList().isEmpty() ? SharedSchedule.EMPTY : schedule();
    }

    private List<Occupancy> read(List<Resource> resources, SqlTemplate competitors) {
        boolean anyShared =
                resources.stream().anyMatch(resource -> resource.requirements().isShared());
        HeldSeatQueries held = new HeldSeatQueries(db, resources, period);
        List<SqlTemplate.Call> queries = new ArrayList<>(List.of(seatsQuery(resources)));
        held.query().ifPresent(queries::add);
        if (anyShared) {
            queries.addAll(scheduleQueries(competitors));
        }
        SqlTemplate.fetchTogether(queries);

        held.addTo(taken);
        SharedSchedule shared = anyShared ? schedule() : SharedSchedule.EMPTY;
        return resources.stream()
                .map(resource -> new Occupancy(resource, List.copyOf(seatsOf(resource.id())), shared))
                .toList();
    }

    private SqlTemplate.Call seatsQuery(List<Resource> resources) {
        UUID[] ids = resources.stream().map(Resource::id).toArray(UUID[]::new);
        SqlTemplate.Call query = ids.length == 1
                ? inPeriod(BookingQueries.TAKEN_OF_RESOURCE).bind(BOOKING.RESOURCE_ID, ids[0])
                : inPeriod(BookingQueries.TAKEN).bind(RESOURCE_IDS, ids);
        return query.onRow(row -> seatsOf(row.get(BOOKING.RESOURCE_ID))
                .add(new Taken(row.get(BOOKING.ID), row.get(BOOKING.UNIT), timeOf(row))));
    }

    private List<SqlTemplate.Call> scheduleQueries(SqlTemplate competitors) {
        return List.of(
                inPeriod(competitors).onRow(sharedResources::add),
                inPeriod(SHARED_TIMES).onRow(this::addSharedTime),
                HELD_SESSIONS.on(db).bind(TO, period.end()).onRow(this::addHeldSession),
                inPeriod(SUBSTITUTIONS).onRow(this::addSubstitution));
    }

    private void addSharedTime(ResultRow row) {
        String attendance = row.getOrNull(BOOKING.ATTENDANCE);
        BookedSlot booking = new BookedSlot(
                new Slot(row.get(BOOKING.STARTS_AT), row.get(BOOKING.ENDS_AT)),
                attendance == null ? null : Attendance.valueOf(attendance),
                row.get(ON_PASS),
                row.get(BOOKING.WAIVED));
        timesOf(row.get(BOOKING.RESOURCE_ID)).add(new TimeInUse(timeOf(row), booking));
    }

    private void addHeldSession(ResultRow row) {
        heldStarts
                .computeIfAbsent(row.get(SESSION_SUCCESSOR.RESOURCE_ID), id -> new ArrayList<>())
                .add(row.get(SESSION_SUCCESSOR.NEW_START));
    }

    private void addSubstitution(ResultRow row) {
        substitutions.add(new Substitution(
                row.get(TEACHER_SUBSTITUTION.RESOURCE_ID),
                new Slot(row.get(TEACHER_SUBSTITUTION.STARTS_AT), row.get(TEACHER_SUBSTITUTION.ENDS_AT)),
                row.get(TEACHER_SUBSTITUTION.TEACHER)));
    }

    private SharedSchedule schedule() {
        List<Resource> resources = sharedResources.toList();
        for (Resource resource : resources) {
            heldStarts.getOrDefault(resource.id(), List.of()).stream()
                    .filter(resource::hasSessionAt)
                    .forEach(start -> timesOf(resource.id()).add(TimeInUse.heldAt(resource, start)));
        }
        return new SharedSchedule(resources, sharedTimes, substitutions);
    }

    private List<TimeInUse> timesOf(UUID resourceId) {
        return sharedTimes.computeIfAbsent(resourceId, id -> new ArrayList<>());
    }

    private List<Taken> seatsOf(UUID resourceId) {
        return taken.computeIfAbsent(resourceId, id -> new ArrayList<>());
    }

    private SqlTemplate.Call inPeriod(SqlTemplate query) {
        return query.on(db).bind(FROM, period.start()).bind(TO, period.end());
    }

    private static Slot timeOf(ResultRow row) {
        return new Slot(row.get(BOOKING.STARTS_AT), row.get(BOOKING.FREE_AGAIN_AT));
    }
}
