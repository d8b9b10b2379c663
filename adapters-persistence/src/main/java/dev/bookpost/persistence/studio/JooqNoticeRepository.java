package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.BOOKING_CHANGE;
import static dev.bookpost.persistence.generated.Tables.BOOKING_NOTICE;
import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.Tables.MEMBER_CALL;
import static dev.bookpost.persistence.generated.Tables.RESOURCE_REVISION;
import static dev.bookpost.persistence.generated.Tables.TEACHER_SUBSTITUTION;
import static dev.bookpost.persistence.studio.JooqCallRepository.IS_LIVE;

import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.NoticeRepository;
import dev.bookpost.domain.studio.notice.NoticeRepository.BookedTime;
import dev.bookpost.domain.studio.notice.NoticeRepository.Edit;
import dev.bookpost.domain.studio.notice.NoticeRepository.Known;
import dev.bookpost.domain.studio.time.Slot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.SelectConditionStep;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record JooqNoticeRepository(DSLContext db) implements NoticeRepository {
    private static final Table<?> BOOKING_AND_RECORDS = BOOKING.leftJoin(BOOKING_NOTICE)
            .on(BOOKING_NOTICE.BOOKING_ID.eq(BOOKING.ID))
            .leftJoin(RESOURCE_REVISION)
            .on(RESOURCE_REVISION.RESOURCE_ID.eq(BOOKING.RESOURCE_ID));

    private static final Condition IS_CURRENT = BOOKING_NOTICE
            .STARTS_AT
            .eq(BOOKING.STARTS_AT)
            .and(BOOKING_NOTICE.STATUS_FIXED_AT.eq(BOOKING.STATUS_FIXED_AT));

    /** Announcing new details leaves a row that says no more than the booking does. */
    private static final Condition IS_BLANK = DSL.and(
            BOOKING_NOTICE.CALLED_OFF.isFalse(),
            BOOKING_NOTICE.NOTICED_AT.isNull(),
            BOOKING_NOTICE.ENDS_AT.isNotDistinctFrom(BOOKING.ENDS_AT));

    /** Release 0.5 marks a new place or teacher on the resource, and does not say which it is. */
    private static final Condition IS_MARKED_ON_RESOURCE =
            RESOURCE_REVISION.UNANNOUNCED_AT.isNotNull().and(BOOKING.CREATED_AT.le(RESOURCE_REVISION.UNANNOUNCED_AT));

    private static final Condition OF_BOOKING = BOOKING_CHANGE.BOOKING_ID.eq(BOOKING.ID);

    /** The email about a move gives the local time, so an earlier change of time zone is no longer news. */
    private static final Condition IS_OUTDATED =
            BOOKING_CHANGE.DETAIL.eq(Topic.ZONE.name()).and(BOOKING_CHANGE.STARTS_AT.ne(BOOKING.STARTS_AT));

    private static final Condition IS_UNTOLD = OF_BOOKING.andNot(IS_OUTDATED);

    private static final Condition HAS_CHANGES =
            IS_MARKED_ON_RESOURCE.orExists(DSL.selectOne().from(BOOKING_CHANGE).where(IS_UNTOLD));

    @Override
    public List<BookedTime> times(Filter filter) {
        return db.select(
                        BOOKING.RESOURCE_ID,
                        BOOKING.STARTS_AT,
                        BOOKING.ENDS_AT,
                        DSL.boolOr(BOOKING_NOTICE
                                .BOOKING_ID
                                .isNotNull()
                                .andNot(IS_BLANK)
                                .or(HAS_CHANGES)))
                .from(BOOKING_AND_RECORDS)
                .where(
                        IS_LIVE,
                        JooqCallRepository.matches(filter, BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT))
                .and(filter.memberId() == null ? DSL.noCondition() : BOOKING.MEMBER_ID.eq(filter.memberId()))
                .groupBy(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT)
                .orderBy(BOOKING.STARTS_AT)
                .fetch(row -> new BookedTime(row.value1(), new Slot(row.value2(), row.value3()), row.value4()));
    }

    @Override
    public Map<UUID, Known> known(List<Booking> bookings) {
        return db.select(
                        BOOKING.ID,
                        DSL.when(IS_CURRENT, BOOKING_NOTICE.CALLED_OFF).otherwise(false),
                        DSL.when(IS_CURRENT, BOOKING_NOTICE.ENDS_AT).otherwise(BOOKING.ENDS_AT),
                        DSL.array(DSL.select(BOOKING_CHANGE.DETAIL)
                                .from(BOOKING_CHANGE)
                                .where(IS_UNTOLD)
                                .unionAll(DSL.select(DSL.inline(Topic.DETAILS.name()))
                                        .where(IS_MARKED_ON_RESOURCE))),
                        DSL.when(IS_CURRENT, BOOKING_NOTICE.NOTICED_AT),
                        DSL.coalesce(BOOKING_NOTICE.NOTICED_NEWS, 0L))
                .from(BOOKING_AND_RECORDS)
                .where(BOOKING.ID.eq(DSL.any(bookings.stream().map(Booking::id).toArray(UUID[]::new))))
                .fetchMap(
                        BOOKING.ID,
                        row -> new Known(
                                row.value2(),
                                row.value3(),
                                Stream.of(row.value4())
                                        .map(JooqCallRepository::toTopic)
                                        .collect(Collectors.toSet()),
                                row.value5(),
                                row.value6()));
    }

    @Override
    public Set<UUID> awaitingCall(List<UUID> bookingIds) {
        if (bookingIds.isEmpty()) {
            return Set.of();
        }
        return db.select(MEMBER_CALL.BOOKING_ID)
                .from(MEMBER_CALL)
                .where(
                        MEMBER_CALL.BOOKING_ID.eq(DSL.any(bookingIds.toArray(UUID[]::new))),
                        JooqCallRepository.CALLED_OFF_WITHOUT_EMAIL)
                .fetchSet(MEMBER_CALL.BOOKING_ID);
    }

    @Override
    public boolean hasChangesOrSubstitute(Booking booking, Instant start) {
        Condition hasSubstitute = DSL.exists(DSL.selectOne()
                .from(TEACHER_SUBSTITUTION)
                .where(
                        TEACHER_SUBSTITUTION.RESOURCE_ID.eq(BOOKING.RESOURCE_ID),
                        TEACHER_SUBSTITUTION.STARTS_AT.le(start),
                        TEACHER_SUBSTITUTION.ENDS_AT.gt(start)));
        return db.fetchExists(BOOKING_AND_RECORDS, BOOKING.ID.eq(booking.id()), HAS_CHANGES.or(hasSubstitute));
    }

    @Override
    public void save(Booking booking, Known known) {

        db.insertInto(BOOKING_NOTICE)
                .set(BOOKING_NOTICE.BOOKING_ID, booking.id())
                .set(BOOKING_NOTICE.STARTS_AT, booking.slot().start())
                .set(BOOKING_NOTICE.STATUS_FIXED_AT, booking.state().fixedAt())
                .set(BOOKING_NOTICE.CALLED_OFF, known.calledOff())
                .set(BOOKING_NOTICE.ENDS_AT, known.end())
                .set(BOOKING_NOTICE.NOTICED_AT, known.noticedAt())
                .set(BOOKING_NOTICE.NOTICED_NEWS, known.noticedNews())
                .onConflict(BOOKING_NOTICE.BOOKING_ID)
                .doUpdate()
                .setAllToExcluded()
                .execute();
    }

    /** A mark on the resource cannot say that only some members have been told. */
    private void moveMarkToBookings(UUID resourceId) {
        Condition ofResource = RESOURCE_REVISION.RESOURCE_ID.eq(resourceId);
        if (db.fetchExists(RESOURCE_REVISION, ofResource, RESOURCE_REVISION.UNANNOUNCED_AT.isNotNull())) {
            mark(
                    DSL.and(ofResource, IS_MARKED_ON_RESOURCE, BOOKING.ENDS_AT.gt(RESOURCE_REVISION.UNANNOUNCED_AT)),
                    Topic.DETAILS,
                    null,
                    RESOURCE_REVISION.UNANNOUNCED_AT);
            db.update(RESOURCE_REVISION)
                    .setNull(RESOURCE_REVISION.UNANNOUNCED_AT)
                    .where(ofResource)
                    .execute();
        }
    }

    @Override
    public void markChanged(Edit edit, Collection<Instant> starts) {
        Condition bookings = startsAt(edit.resource().id(), starts);
        clear(bookings.and(IS_OUTDATED));
        mark(bookings, edit.detail(), digest(edit.before()), DSL.val(edit.at()));
        Field<Instant> reminder =
                BOOKING.STARTS_AT.minus(DayToSecond.valueOf(edit.resource().reminderLead()));
        clear(DSL.and(
                bookings,
                BOOKING_CHANGE.DETAIL.eq(edit.detail().name()),
                BOOKING_CHANGE.TOLD.eq(digest(edit.after())),
                BOOKING.STATUS_FIXED_AT.le(BOOKING_CHANGE.CHANGED_AT),
                reminder.notBetween(BOOKING_CHANGE.CHANGED_AT, DSL.val(edit.at()))));
    }

    private static UUID digest(String value) {
        return UUID.nameUUIDFromBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    /** After several changes, the member still knows the value before the first. */
    private void mark(Condition bookings, Topic detail, @Nullable UUID told, Field<Instant> changedAt) {
        db.insertInto(
                        BOOKING_CHANGE,
                        BOOKING_CHANGE.BOOKING_ID,
                        BOOKING_CHANGE.DETAIL,
                        BOOKING_CHANGE.TOLD,
                        BOOKING_CHANGE.STARTS_AT,
                        BOOKING_CHANGE.CHANGED_AT)
                .select(DSL.select(
                                BOOKING.ID,
                                DSL.val(detail.name()),
                                DSL.val(told, BOOKING_CHANGE.TOLD),
                                BOOKING.STARTS_AT,
                                changedAt)
                        .from(BOOKING_AND_RECORDS)
                        .where(IS_LIVE, bookings))
                .onConflictDoNothing()
                .execute();
    }

    @Override
    public List<Topic> changedDetails(List<BookedTime> times) {
        return db
                .select(BOOKING_CHANGE.DETAIL)
                .from(BOOKING)
                .join(BOOKING_CHANGE)
                .on(IS_UNTOLD)
                .where(isExpectedAt(times))
                .union(DSL.select(DSL.inline(Topic.DETAILS.name()))
                        .from(BOOKING_AND_RECORDS)
                        .where(IS_MARKED_ON_RESOURCE, isExpectedAt(times)))
                .fetch(BOOKING_CHANGE.DETAIL)
                .stream()
                .map(JooqCallRepository::toTopic)
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public List<UUID> membersToTell(List<BookedTime> times) {
        return membersWithChanges(times)
                .groupBy(BOOKING.MEMBER_ID)
                .orderBy(DSL.min(BOOKING.STARTS_AT))
                .fetch(BOOKING.MEMBER_ID);
    }

    @Override
    public List<Member> unreachableMembers(List<BookedTime> times) {
        return db.selectFrom(MEMBER)
                .where(JooqCallRepository.HAS_NO_WORKING_ADDRESS, MEMBER.ID.in(membersWithChanges(times)))
                .orderBy(MEMBER.NAME, MEMBER.ID)
                .fetch(JooqMemberRepository::toMember);
    }

    private SelectConditionStep<Record1<UUID>> membersWithChanges(List<BookedTime> times) {
        return db.select(BOOKING.MEMBER_ID).from(BOOKING_AND_RECORDS).where(isExpectedAt(times), HAS_CHANGES);
    }

    @Override
    public void clearChanges(Booking booking) {
        moveMarkToBookings(booking.resourceId());
        clear(BOOKING.ID.eq(booking.id()));
    }

    @Override
    public void clearChanges(List<BookedTime> times) {
        times.stream().map(BookedTime::resourceId).distinct().forEach(this::moveMarkToBookings);
        clear(isExpectedAt(times));
    }

    private void clear(Condition changes) {
        db.deleteFrom(BOOKING_CHANGE).using(BOOKING).where(OF_BOOKING, changes).execute();
    }

    private static Condition isExpectedAt(List<BookedTime> times) {
        Condition atAny = times.stream()
                .collect(Collectors.groupingBy(
                        BookedTime::resourceId,
                        Collectors.mapping(time -> time.slot().start(), Collectors.toList())))
                .entrySet()
                .stream()
                .map(own -> startsAt(own.getKey(), own.getValue()))
                .reduce(DSL.falseCondition(), Condition::or);
        return DSL.and(atAny, IS_LIVE, BOOKING.ATTENDANCE.isDistinctFrom(Attendance.PRESENT.name()));
    }

    /** PostgreSQL hashes a subquery, but would compare each booking with every one of thousands of parameters. */
    private static Condition startsAt(UUID resourceId, Collection<Instant> starts) {
        return BOOKING.RESOURCE_ID
                .eq(resourceId)
                .and(BOOKING.STARTS_AT.in(
                        DSL.select(DSL.function("unnest", Instant.class, DSL.val(starts.toArray(Instant[]::new))))));
    }
}
