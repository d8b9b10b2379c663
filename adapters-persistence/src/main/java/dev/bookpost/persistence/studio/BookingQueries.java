package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.tables.Resource.RESOURCE;
import static dev.bookpost.persistence.generated.tables.Studio.STUDIO;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameters;

import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SelectConditionStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The queries that every new booking runs, and conditions on bookings. */
@NullMarked
final class BookingQueries {

    static final Condition IS_LIVE = BOOKING.STATUS.in(Status.PENDING.name(), Status.CONFIRMED.name());
    static final Condition IS_SHARED = RESOURCE.TEACHER.ne(DSL.inline("")).or(RESOURCE.ROOM.ne(DSL.inline("")));

    static final Field<UUID[]> RESOURCE_IDS = DSL.param("resource_ids", UUID[].class);
    static final Field<UUID[]> MEMBER_IDS = DSL.param("member_ids", UUID[].class);
    static final Field<Instant> NOW = DSL.param("now", Instant.class);
    static final Field<Instant> FROM = DSL.param("from", Instant.class);
    static final Field<Instant> TO = DSL.param("to", Instant.class);
    static final Field<Integer> LIMIT = DSL.param("limit", Integer.class);

    private static final Condition OF_RESOURCE = BOOKING.RESOURCE_ID.eq(parameter(BOOKING.RESOURCE_ID));

    static final SqlTemplate FIND_RESOURCE = new SqlTemplate(selectResources(RESOURCE.ID.eq(parameter(RESOURCE.ID))));
    static final SqlTemplate ALL_RESOURCES =
            new SqlTemplate(selectResources(DSL.noCondition()).orderBy(RESOURCE.ARCHIVED, RESOURCE.POSITION));
    static final SqlTemplate FIND_RESOURCES = new SqlTemplate(selectResources(RESOURCE.ID.eq(DSL.any(RESOURCE_IDS))));

    static final SqlTemplate INSERT = new SqlTemplate(SQL.insertInto(BOOKING).set(parameters(BOOKING.fields())));
    static final SqlTemplate FIND =
            new SqlTemplate(SQL.select(BOOKING.fields()).from(BOOKING).where(BOOKING.ID.eq(parameter(BOOKING.ID))));
    static final SqlTemplate UPCOMING_OF_MEMBER = new SqlTemplate(SQL.select(BOOKING.fields())
            .from(BOOKING)
            .where(BOOKING.MEMBER_ID.eq(parameter(BOOKING.MEMBER_ID)), IS_LIVE, BOOKING.ENDS_AT.gt(NOW))
            .orderBy(BOOKING.STARTS_AT, BOOKING.ID));
    static final SqlTemplate OF_MEMBER_AT = new SqlTemplate(SQL.select(BOOKING.fields())
            .from(BOOKING)
            .where(BOOKING.MEMBER_ID.eq(parameter(BOOKING.MEMBER_ID)), BOOKING.STARTS_AT.eq(FROM))
            .orderBy(BOOKING.ID));
    static final SqlTemplate OF_MEMBERS_AFTER = new SqlTemplate(SQL.select(BOOKING.fields())
            .from(BOOKING)
            .where(BOOKING.MEMBER_ID.eq(DSL.any(MEMBER_IDS)), BOOKING.ENDS_AT.gt(FROM)));
    static final SqlTemplate OVERDUE = overdue(DSL.noCondition());
    static final SqlTemplate OVERDUE_OF_RESOURCE = overdue(OF_RESOURCE);
    static final SqlTemplate TAKEN = taken(BOOKING.RESOURCE_ID
            .eq(DSL.any(RESOURCE_IDS))
            .and(BOOKING.FREE_AGAIN_AT.gt(FROM))
            .and(BOOKING.STARTS_AT.lt(TO)));

    /** PostgreSQL keeps its plan for one resource, but plans the query for an array each time. */
    static final SqlTemplate TAKEN_OF_RESOURCE = taken(OF_RESOURCE.and(overlapsPeriod()));

    private BookingQueries() {}

    /** Selects the columns that {@link ResourceRows} reads. */
    static SelectConditionStep<Record> selectResources(Condition which) {
        return SQL.select(RESOURCE.fields())
                .select(STUDIO.fields())
                .from(RESOURCE, STUDIO)
                .where(which);
    }

    private static SqlTemplate overdue(Condition which) {
        return new SqlTemplate(SQL.select(BOOKING.fields())
                .from(BOOKING)
                .where(BOOKING.STATUS.eq(Status.PENDING.name()), BOOKING.HOLD_UNTIL.le(NOW), which)
                .orderBy(BOOKING.HOLD_UNTIL)
                .limit(LIMIT));
    }

    private static SqlTemplate taken(Condition which) {
        return new SqlTemplate(
                SQL.select(BOOKING.ID, BOOKING.UNIT, BOOKING.STARTS_AT, BOOKING.FREE_AGAIN_AT, BOOKING.RESOURCE_ID)
                        .from(BOOKING)
                        .where(which, IS_LIVE));
    }

    /**
     * Fits the index of the constraint {@code no_double_booking}. The second condition skips the past if the planner
     * prefers {@code booking_resource}. The subqueries hide the period from the planner, which would otherwise plan each
     * call again, and that takes much longer than the query.
     */
    static Condition overlapsPeriod() {
        Field<Object> period = DSL.field(DSL.select(range(FROM, TO)));
        return DSL.condition("{0} && {1}", range(BOOKING.STARTS_AT, BOOKING.FREE_AGAIN_AT), period)
                .and(BOOKING.FREE_AGAIN_AT.gt(DSL.select(FROM)));
    }

    /** Matches bookings at exactly these times, of which there must be one or more. The range of starts lets every plan use an index. */
    static Condition isAtAny(Map<UUID, List<Slot>> timesByResource) {
        List<UUID> ids = new ArrayList<>();
        List<Slot> times = new ArrayList<>();
        timesByResource.forEach((id, own) -> {
            ids.addAll(Collections.nCopies(own.size(), id));
            times.addAll(own);
        });
        List<Instant> starts = times.stream().map(Slot::start).toList();
        return BOOKING.STARTS_AT
                .between(Collections.min(starts), Collections.max(starts))
                .and(
                        "{0} in (select * from unnest({1}, {2}, {3}))",
                        DSL.row(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT),
                        DSL.val(ids.toArray(UUID[]::new)),
                        DSL.val(starts.toArray(Instant[]::new)),
                        DSL.val(times.stream().map(Slot::end).toArray(Instant[]::new)));
    }

    private static Field<Object> range(Field<Instant> start, Field<Instant> end) {
        return DSL.function("tstzrange", Object.class, start, end);
    }
}
