package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.studio.BookingQueries.IS_LIVE;
import static org.jooq.impl.DSL.*;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Actor;
import dev.bookpost.domain.studio.booking.BookingState.Failure;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.ReminderRefreshQueue;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.generated.tables.records.BookingRecord;
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

record JooqBookingRepository(DSLContext db) implements BookingRepository {

    @Override
    public void add(Booking booking, Resource resource) {
        BookingQueries.INSERT.on(db).bind(toRow(booking, resource.rules().withBreak(booking.slot()).end())).execute();
    }

    @Override
    public void save(Booking booking) {
        db.executeUpdate(toRow(booking, null)); // the break may be another one by now
    }

    @Override
    public void move(Booking booking, Resource resource) {
        db.executeUpdate(toRow(booking, resource.rules().withBreak(booking.slot()).end()));
    }

    @Override
    public void revise(UUID resourceId, Instant now) {
        db.update(BOOKING)
                .set(BOOKING.REVISION, BOOKING.REVISION.plus(1))
                .where(BOOKING.RESOURCE_ID.eq(resourceId), IS_LIVE, BOOKING.FREE_AGAIN_AT.gt(now))
                .execute();
    }

    @Override
    public Optional<Booking> find(UUID id) {
        return BookingQueries.FIND.on(db).bind(BOOKING.ID, id).fetchFirst(JooqBookingRepository::readBooking);
    }

    @Override
    public Optional<Booking> lock(UUID id) {
        return db.selectFrom(BOOKING)
                .where(BOOKING.ID.eq(id))
                .forUpdate()
                .fetchOptional(JooqBookingRepository::toBooking);
    }

    @Override
    public List<Booking> lockAhead(Member member, Instant now) {
        return db.selectFrom(BOOKING)
                .where(BOOKING.MEMBER_ID.eq(member.id()))
                .and(IS_LIVE)
                .and(BOOKING.ENDS_AT.gt(now))
                .orderBy(BOOKING.STARTS_AT, BOOKING.ID)
                .forUpdate()
                .fetch(JooqBookingRepository::toBooking);
    }

    @Override
    public List<Booking> findAhead(UUID memberId, Instant now) {
        return BookingQueries.UPCOMING_OF_MEMBER.on(db)
                .bind(BOOKING.MEMBER_ID, memberId)
                .bind(BookingQueries.NOW, now)
                .fetch(JooqBookingRepository::readBooking);
    }

    @Override
    public List<Booking> findPast(UUID memberId, Instant now, int limit) {
        return db.selectFrom(BOOKING)
                .where(BOOKING.MEMBER_ID.eq(memberId))
                .andNot(IS_LIVE.and(BOOKING.ENDS_AT.gt(now)))
                .orderBy(BOOKING.STARTS_AT.desc(), BOOKING.ID.desc())
                .limit(limit)
                .fetch(JooqBookingRepository::toBooking);
    }

    /** As a difference, because the total can be counted from an index alone. */
    @Override
    public int countPast(UUID memberId, Instant now) {
        return db.fetchCount(BOOKING, BOOKING.MEMBER_ID.eq(memberId))
                - countLive(new Filter(null, null, memberId, now, null));
    }

    @Override
    public List<Booking> findOverdue(UUID resourceId, Instant now, int limit) {
        SqlTemplate query = resourceId == null ? BookingQueries.OVERDUE : BookingQueries.OVERDUE_OF_RESOURCE;
        return query.on(db)
                .bind(BOOKING.RESOURCE_ID, resourceId)
                .bind(BookingQueries.NOW, now)
                .bind(BookingQueries.LIMIT, limit)
                .fetch(JooqBookingRepository::readBooking);
    }

    @Override
    public ReminderRefreshQueue reminderRefreshQueue() {
        return new JooqReminderRefreshQueue(db);
    }

    @Override
    public List<UUID> idsOf(Member member) {
        return db.select(BOOKING.ID).from(BOOKING).where(BOOKING.MEMBER_ID.eq(member.id())).fetch(BOOKING.ID);
    }

    @Override
    public void eraseNotes(Member member) {
        db.update(BOOKING)
                .set(BOOKING.NOTE, "")
                .setNull(BOOKING.REASON)
                .where(BOOKING.MEMBER_ID.eq(member.id()))
                .execute();
    }

    @Override
    public Page<Booking> list(Filter filter, Page.Request request) {
        return list(matches(filter), request);
    }

    @Override
    public Page<Booking> listOf(Set<UUID> resourceIds, Slot period, Page.Request request) {
        return list(matches(resourceIds, period), request);
    }

    /** A cursor is the start and the id of the last booking. */
    private Page<Booking> list(Condition condition, Page.Request request) {
        Condition isAfter = Faults.readOne("cursor", request.after(), noCondition(), "fault.cursor", cursor -> {
            String[] parts = cursor.split("~", 2);
            return row(BOOKING.STARTS_AT, BOOKING.ID).gt(Typed.instant(parts[0]), UUID.fromString(parts[1]));
        });
        return Page.of(
                db.selectFrom(BOOKING)
                        .where(condition)
                        .and(isAfter)
                        .orderBy(BOOKING.STARTS_AT, BOOKING.ID)
                        .limit(request.limit() + 1)
                        .fetch(JooqBookingRepository::toBooking),
                request, booking -> booking.slot().start() + "~" + booking.id());
    }

    @Override
    public int countLive(Filter filter) {
        return db.fetchCount(BOOKING, IS_LIVE.and(matches(filter)));
    }

    @Override
    public Map<Slot, Integer> countLiveByTime(Filter filter) {
        return db.select(BOOKING.STARTS_AT, BOOKING.ENDS_AT, DSL.count())
                .from(BOOKING)
                .where(IS_LIVE, matches(filter))
                .groupBy(BOOKING.STARTS_AT, BOOKING.ENDS_AT)
                .fetchMap(row -> new Slot(row.value1(), row.value2()), row -> row.value3());
    }

    @Override
    public Map<Booking, Member> withMembers(Filter filter) {
        return withMembers(matches(filter));
    }

    /** An overlap is open-ended in every index, but an exact start is one short range. */
    @Override
    public Map<Booking, Member> liveAt(UUID resourceId, Slot slot) {
        return withMembers(DSL.and(
                IS_LIVE, BOOKING.RESOURCE_ID.eq(resourceId), BOOKING.STARTS_AT.eq(slot.start()),
                BOOKING.ENDS_AT.eq(slot.end())));
    }

    @Override
    public Map<Booking, Member> liveAtAny(Map<UUID, List<Slot>> timesByResource) {
        return timesByResource.isEmpty() ? Map.of() : withMembers(IS_LIVE.and(BookingQueries.isAtAny(timesByResource)));
    }

    /** The limit makes PostgreSQL look up each member by id. For a plain join, it may read all members to find a few dozen. */
    private Map<Booking, Member> withMembers(Condition condition) {
        var member = MEMBER.as("booker");
        return db.select(BOOKING.fields())
                .select(member.fields())
                .from(BOOKING)
                .crossJoin(DSL.lateral(DSL.selectFrom(MEMBER)
                        .where(MEMBER.ID.eq(BOOKING.MEMBER_ID))
                        .limit(DSL.inline(1))
                        .asTable(member.getName())))
                .where(condition)
                .orderBy(BOOKING.STARTS_AT, member.NAME, BOOKING.ID)
                .fetchMap(
                        row -> toBooking(row.into(BOOKING)),
                        row -> JooqMemberRepository.toMember(row.into(member)));
    }

    static Condition matches(Filter filter) {
        return isNullOr(filter.status(), status -> BOOKING.STATUS.eq(DSL.inline(status.name())))
                .and(isNullOr(filter.resourceId(), BOOKING.RESOURCE_ID::eq))
                .and(isNullOr(filter.memberId(), BOOKING.MEMBER_ID::eq))
                .and(isNullOr(filter.from(), BOOKING.ENDS_AT::gt))
                .and(isNullOr(filter.to(), BOOKING.STARTS_AT::lt));
    }

    private static Condition matches(Set<UUID> resourceIds, Slot period) {
        return BOOKING.RESOURCE_ID.eq(DSL.any(resourceIds.toArray(UUID[]::new)))
                .and(matches(new Filter(null, null, null, period.start(), period.end())));
    }

    private static <T> Condition isNullOr(T value, Function<T, Condition> condition) {
        return value == null ? noCondition() : condition.apply(value);
    }

    @Override
    public Occupancy occupancy(Resource resource, Slot span) {
        return occupancies(List.of(resource), span).getFirst();
    }

    @Override
    public List<Occupancy> occupancies(List<Resource> resources, Slot span) {
        return new OccupancyReader(db, span).occupancies(resources);
    }

    @Override
    public Occupancy occupancyToBook(Resource resource, Slot span) {
        return new OccupancyReader(db, span).occupancyToBook(resource);
    }

    @Override
    public SharedSchedule sharedSchedule(Slot period) {
        return new OccupancyReader(db, period).sharedSchedule();
    }

    @Override
    public void lockId(UUID id) {
        new ScheduleLocks(db).lockBookingId(id);
    }

    @Override
    public List<Booking> findStartingAt(UUID memberId, Instant start) {
        return BookingQueries.OF_MEMBER_AT.on(db)
                .bind(BOOKING.MEMBER_ID, memberId)
                .bind(BookingQueries.FROM, start)
                .fetch(JooqBookingRepository::readBooking);
    }

    @Override
    public List<Booking> findEndingAfter(Collection<UUID> memberIds, Instant moment) {
        return BookingQueries.OF_MEMBERS_AFTER.on(db)
                .bind(BookingQueries.MEMBER_IDS, memberIds.toArray(UUID[]::new))
                .bind(BookingQueries.FROM, moment)
                .fetch(JooqBookingRepository::readBooking);
    }

    @Override
    public Map<UUID, Map<Slot, Integer>> countLiveByResource(Filter filter) {
        return countLiveByResource(matches(filter));
    }

    @Override
    public Map<UUID, Map<Slot, Integer>> countLiveOf(Set<UUID> resourceIds, Slot period) {
        return countLiveByResource(matches(resourceIds, period));
    }

    private Map<UUID, Map<Slot, Integer>> countLiveByResource(Condition condition) {
        return db.select(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT, DSL.count())
                .from(BOOKING)
                .where(IS_LIVE, condition)
                .groupBy(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT)
                .collect(Collectors.groupingBy(
                        row -> row.value1(),
                        Collectors.toMap(row -> new Slot(row.value2(), row.value3()), row -> row.value4())));
    }

    /** @param freeAgainAt null: stays as it is */
    private static BookingRecord toRow(Booking booking, Instant freeAgainAt) {
        BookingState state = booking.state();
        BookingDetails details = booking.details();
        return new BookingRecord(
                booking.id(), booking.resourceId(), booking.unit(), booking.memberId(), booking.note(),
                booking.slot().start(), booking.slot().end(), freeAgainAt,
                state.status().name(), Objects.toString(state.failure(), null),
                Objects.toString(state.cancelledBy(), null), state.reason(), state.holdUntil(), booking.request(),
                booking.revision(), state.fixedAt(), booking.createdAt(),
                details.seriesId(), details.passId(), details.offered(), Objects.toString(details.attendance(), null),
                details.movedLate(), details.cancelledLate(), details.waived());
    }

    private static Booking readBooking(ResultRow row) {
        return toBooking(row.into(new BookingRecord()));
    }

    private static Booking toBooking(BookingRecord row) {
        BookingState state = new BookingState(
                Status.valueOf(row.getStatus()),
                row.get(BOOKING.FAILURE, Failure.class), row.get(BOOKING.CANCELLED_BY, Actor.class),
                row.getReason(), row.getHoldUntil(), row.getStatusFixedAt());
        return new Booking(
                row.getId(), row.getResourceId(), row.getUnit(), row.getMemberId(), row.getNote(),
                new Slot(row.getStartsAt(), row.getEndsAt()), state, row.getRequest(), row.getRevision(),
                row.getCreatedAt(),
                new BookingDetails(
                        row.getSeriesId(), row.getPassId(), row.getOffered(),
                        row.get(BOOKING.ATTENDANCE, Attendance.class), row.getMovedLate(), row.getCancelledLate(),
                        row.getWaived()));
    }
}
