package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.BOOKING_NOTICE;
import static dev.bookpost.persistence.generated.Tables.MEMBER_CALL;
import static dev.bookpost.persistence.generated.Tables.RESOURCE_REVISION;
import static dev.bookpost.persistence.studio.JooqCallRepository.IS_LIVE;

import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.NoticeRepository.Known;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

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
            DSL.cardinality(BOOKING_NOTICE.CHANGED).eq(0),
            BOOKING_NOTICE.CALLED_OFF.isFalse(),
            BOOKING_NOTICE.NOTICED_AT.isNull(),
            BOOKING_NOTICE.ENDS_AT.isNotDistinctFrom(BOOKING.ENDS_AT));

    /** Release 0.5 marks a new place or teacher on the resource, and does not say which it is. */
    private static final Condition IS_MARKED_ON_RESOURCE =
            RESOURCE_REVISION.UNANNOUNCED_AT.isNotNull().and(BOOKING.CREATED_AT.le(RESOURCE_REVISION.UNANNOUNCED_AT));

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
                                .or(IS_MARKED_ON_RESOURCE)))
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
    public Map<UUID, Known> known(BookedTime time) {
        return db.select(
                        BOOKING.ID,
                        DSL.when(IS_CURRENT, BOOKING_NOTICE.CALLED_OFF).otherwise(false),
                        DSL.when(IS_CURRENT, BOOKING_NOTICE.ENDS_AT).otherwise(BOOKING.ENDS_AT),
                        DSL.when(IS_MARKED_ON_RESOURCE, changedAnd(Topic.DETAILS))
                                .otherwise(DSL.coalesce(
                                        BOOKING_NOTICE.CHANGED, DSL.val(new String[0], BOOKING_NOTICE.CHANGED))),
                        DSL.when(IS_CURRENT, BOOKING_NOTICE.NOTICED_AT))
                .from(BOOKING_AND_RECORDS)
                .where(
                        IS_LIVE,
                        BOOKING.RESOURCE_ID.eq(time.resourceId()),
                        BOOKING.STARTS_AT.eq(time.slot().start()))
                .fetchMap(
                        BOOKING.ID,
                        row -> new Known(
                                row.value2(),
                                row.value3(),
                                Stream.of(row.value4())
                                        .map(JooqCallRepository::toTopic)
                                        .collect(Collectors.toSet()),
                                row.value5()));
    }

    @Override
    public boolean awaitsCall(UUID bookingId) {
        return db.fetchExists(
                MEMBER_CALL, MEMBER_CALL.BOOKING_ID.eq(bookingId), JooqCallRepository.CALLED_OFF_WITHOUT_EMAIL);
    }

    @Override
    public void save(Booking booking, Known known) {
        moveMarkToBookings(booking.resourceId());
        db.insertInto(BOOKING_NOTICE)
                .set(BOOKING_NOTICE.BOOKING_ID, booking.id())
                .set(
                        BOOKING_NOTICE.CHANGED,
                        known.changed().stream().map(Topic::name).toArray(String[]::new))
                .set(BOOKING_NOTICE.STARTS_AT, booking.slot().start())
                .set(BOOKING_NOTICE.STATUS_FIXED_AT, booking.state().fixedAt())
                .set(BOOKING_NOTICE.CALLED_OFF, known.calledOff())
                .set(BOOKING_NOTICE.ENDS_AT, known.end())
                .set(BOOKING_NOTICE.NOTICED_AT, known.noticedAt())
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
                    Topic.DETAILS);
            db.update(RESOURCE_REVISION)
                    .setNull(RESOURCE_REVISION.UNANNOUNCED_AT)
                    .where(ofResource)
                    .execute();
        }
    }

    @Override
    public void markChanged(UUID resourceId, Collection<Instant> starts, Topic detail) {
        mark(BOOKING.RESOURCE_ID.eq(resourceId).and(BOOKING.STARTS_AT.in(starts)), detail);
    }

    private void mark(Condition bookings, Topic detail) {
        db.insertInto(BOOKING_NOTICE, BOOKING_NOTICE.BOOKING_ID, BOOKING_NOTICE.CHANGED)
                .select(DSL.select(BOOKING.ID, changedAnd(detail))
                        .from(BOOKING_AND_RECORDS)
                        .where(IS_LIVE, bookings))
                .onConflict(BOOKING_NOTICE.BOOKING_ID)
                .doUpdate()
                .set(BOOKING_NOTICE.CHANGED, changedAnd(detail))
                .execute();
    }

    private static Field<String[]> changedAnd(Topic detail) {
        Field<String> name = DSL.inline(detail.name());
        return DSL.arrayAppend(DSL.arrayRemove(BOOKING_NOTICE.CHANGED, name), name);
    }
}
