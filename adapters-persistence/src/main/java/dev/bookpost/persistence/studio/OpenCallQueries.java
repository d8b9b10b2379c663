package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.Tables.MEMBER_CALL;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;
import static dev.bookpost.persistence.studio.JooqCallRepository.FAILED;
import static dev.bookpost.persistence.studio.JooqCallRepository.IS_DELAYED;
import static dev.bookpost.persistence.studio.JooqCallRepository.IS_ERASED;
import static dev.bookpost.persistence.studio.JooqCallRepository.IS_LIVE;
import static dev.bookpost.persistence.studio.JooqCallRepository.TOPICS_OF_EVERY_RELEASE;
import static dev.bookpost.persistence.studio.JooqCallRepository.isNear;
import static dev.bookpost.persistence.studio.JooqCallRepository.isQueued;
import static dev.bookpost.persistence.studio.JooqCallRepository.matches;
import static dev.bookpost.persistence.studio.JooqCallRepository.storedName;
import static dev.bookpost.persistence.studio.JooqCallRepository.toTopic;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Call;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.EmailState;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.CallRepository.Urgency;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;

/** Reads the top of the call list. The database ranks the entries, so that only those shown are loaded. */
@NullMarked
record OpenCallQueries(DSLContext db, Urgency urgency) {
    /** Enough for a weekly series of a year. */
    private static final int MAX_CHANGES_PER_CALL = 60;

    private static final Condition IS_SUCCESSOR = DSL.and(
            SESSION_SUCCESSOR.RESOURCE_ID.eq(MEMBER_CALL.RESOURCE_ID),
            SESSION_SUCCESSOR.OLD_START.eq(MEMBER_CALL.STARTS_AT));

    private static final Table<?> CALL_AND_BOOKING =
            MEMBER_CALL.leftJoin(BOOKING).on(BOOKING.ID.eq(MEMBER_CALL.BOOKING_ID));

    /** An entry follows its booking to a new time. */
    private static final Field<Instant> START = DSL.coalesce(BOOKING.STARTS_AT, MEMBER_CALL.STARTS_AT);

    private static final Field<Instant> END = DSL.coalesce(BOOKING.ENDS_AT, MEMBER_CALL.ENDS_AT);

    private static final Condition STILL_APPLIES = DSL.or(TOPICS_OF_EVERY_RELEASE.stream()
            .map(topic -> MEMBER_CALL.TOPIC.eq(storedName(topic)).and(stillApplies(topic)))
            .toList());

    private record Entry(long id, Change change, boolean applies, EmailState email) {}

    List<Call> list(Filter filter, BiPredicate<UUID, Slot> isCalledOff, int limit) {
        Condition applies = STILL_APPLIES.andNot(isReversed(filter, isCalledOff));
        List<Member> members = members(filter, applies, limit);
        Map<UUID, List<Entry>> missed = members.isEmpty() ? Map.of() : entries(members, applies);
        return members.stream()
                .map(member -> toCall(member, missed.getOrDefault(member.id(), List.of())))
                .filter(call -> !call.changes().isEmpty())
                .toList();
    }

    /** Matches the entries about a session that has since been restored, or called off again. SQL cannot read a timetable. */
    private Condition isReversed(Filter filter, BiPredicate<UUID, Slot> isCalledOff) {
        Long[] ids = db
                .select(MEMBER_CALL.TOPIC, MEMBER_CALL.RESOURCE_ID, START, END, DSL.arrayAgg(MEMBER_CALL.ID))
                .from(CALL_AND_BOOKING)
                .where(
                        MEMBER_CALL
                                .TOPIC
                                .eq(storedName(Topic.CALLED_OFF))
                                .or(MEMBER_CALL.EXACT_TOPIC.eq(storedName(Topic.RESTORED))),
                        ofMembersIn(filter))
                .groupBy(MEMBER_CALL.TOPIC, MEMBER_CALL.RESOURCE_ID, START, END)
                .fetch()
                .stream()
                .filter(row -> (toTopic(row.value1()) == Topic.CALLED_OFF)
                        != isCalledOff.test(row.value2(), new Slot(row.value3(), row.value4())))
                .flatMap(row -> Stream.of(row.value5()))
                .toArray(Long[]::new);
        return ids.length == 0
                ? DSL.falseCondition()
                : MEMBER_CALL.ID.in(DSL.select(DSL.function("unnest", Long.class, DSL.val(ids))));
    }

    /** Matches all entries of the members who missed a change that matches the filter. */
    private Condition ofMembersIn(Filter filter) {
        Condition member = filter.memberId() == null ? DSL.noCondition() : MEMBER_CALL.MEMBER_ID.eq(filter.memberId());
        if (filter.resourceId() == null && filter.from() == null && filter.to() == null) {
            return member;
        }
        return member.and(MEMBER_CALL.MEMBER_ID.in(DSL.select(MEMBER_CALL.MEMBER_ID)
                .from(MEMBER_CALL)
                .where(matches(filter, MEMBER_CALL.RESOURCE_ID, MEMBER_CALL.STARTS_AT, MEMBER_CALL.ENDS_AT)
                        .or(startsWithin(filter, MEMBER_CALL.MOVED_FROM))
                        .orExists(DSL.selectOne()
                                .from(SESSION_SUCCESSOR)
                                .where(IS_SUCCESSOR, startsWithin(filter, SESSION_SUCCESSOR.NEW_START))))
                .and(isUntold())));
    }

    private List<Member> members(Filter filter, Condition applies, int limit) {
        Field<Instant> next = DSL.min(nextStart()).as("next");
        Field<Instant> earliest = DSL.min(START).as("earliest");
        Table<?> open = DSL.select(MEMBER_CALL.MEMBER_ID, next, earliest)
                .from(CALL_AND_BOOKING)
                .where(ofMembersIn(filter), applies, isUntold())
                .groupBy(MEMBER_CALL.MEMBER_ID)
                .asTable(MEMBER_CALL);
        return db.select(MEMBER.fields())
                .from(open)
                .join(MEMBER)
                .on(MEMBER.ID.eq(MEMBER_CALL.MEMBER_ID))
                .where(IS_ERASED.not())
                .orderBy(next, earliest, MEMBER.NAME, MEMBER.ID)
                .limit(limit)
                .fetch(row -> JooqMemberRepository.toMember(row.into(MEMBER)));
    }

    /** Returns when the member will next arrive. It is null, which sorts last, once the session is over. */
    private Field<Instant> nextStart() {
        return DSL.when(
                END.gt(urgency.now()),
                DSL.least(START, DSL.when(MEMBER_CALL.MOVED_FROM.gt(urgency.now()), MEMBER_CALL.MOVED_FROM)));
    }

    private Map<UUID, List<Entry>> entries(List<Member> members, Condition stillApplies) {
        Field<Boolean> applies = DSL.coalesce(DSL.field(stillApplies), false);
        Field<Integer> rank = DSL.rowNumber()
                .over()
                .partitionBy(MEMBER_CALL.MEMBER_ID, applies)
                .orderBy(nextStart(), MEMBER_CALL.ID)
                .as("rank");
        Table<?> ranked = DSL.select(MEMBER_CALL.ID, rank)
                .from(CALL_AND_BOOKING)
                .where(MEMBER_CALL.MEMBER_ID.in(members.stream().map(Member::id).toList()), isUntold())
                .asTable(MEMBER_CALL);
        return db.select(MEMBER_CALL.fields())
                .select(START.as("first"), END.as("last"), applies.as("applies"), FAILED.as("has_failed"))
                .from(CALL_AND_BOOKING)
                .where(MEMBER_CALL.ID.in(DSL.select(MEMBER_CALL.ID).from(ranked).where(rank.le(MAX_CHANGES_PER_CALL))))
                .orderBy(START, MEMBER_CALL.ID)
                .fetchGroups(MEMBER_CALL.MEMBER_ID, OpenCallQueries::toEntry);
    }

    private static Entry toEntry(Record row) {
        Change change = new Change(
                toTopic(requireNonNullElse(row.get(MEMBER_CALL.EXACT_TOPIC), row.get(MEMBER_CALL.TOPIC))),
                row.get(MEMBER_CALL.RESOURCE_ID),
                row.get(MEMBER_CALL.BOOKING_ID),
                new Slot(row.get("first", Instant.class), row.get("last", Instant.class)),
                row.get(MEMBER_CALL.MOVED_FROM));
        EmailState ifWritten = row.get("has_failed", boolean.class) ? EmailState.FAILED : EmailState.QUEUED;
        return new Entry(
                row.get(MEMBER_CALL.ID),
                change,
                row.get("applies", boolean.class),
                row.get(MEMBER_CALL.EMAIL_ID) == null ? EmailState.NOT_WRITTEN : ifWritten);
    }

    private Call toCall(Member member, List<Entry> entries) {
        List<Entry> current = entries.stream().filter(Entry::applies).toList();
        return new Call(
                member,
                current.stream()
                        .map(entry -> withKnownTime(entry.change(), entries))
                        .distinct()
                        .toList(),
                entries.stream().map(Entry::id).toList(),
                current.stream().map(Entry::email).collect(Collectors.toSet()),
                current.stream()
                        .filter(entry -> entry.email() == EmailState.FAILED)
                        .map(Entry::change)
                        .filter(change -> change.slot().end().isAfter(urgency.now()))
                        .flatMap(change -> Stream.ofNullable(change.bookingId()))
                        .distinct()
                        .toList());
    }

    /** Compares an entry with the present state, so that it does not matter who made a later change. */
    private static Condition stillApplies(Topic topic) {
        Condition atThatTime = IS_LIVE.and(BOOKING.STARTS_AT.eq(MEMBER_CALL.STARTS_AT));
        return switch (topic) {
            case CANCELLED, DECLINED -> DSL.not(hasBookedAgain());
            case WAITLIST_ENDED -> DSL.not(hasBookedAgain().or(isWaiting()));
            case APPROVED, PROMOTED, DETAILS, RESTORED, LENGTH, ZONE, PLACE, REGULAR_TEACHER -> IS_LIVE;
            case MOVED, TEACHER, CALLED_OFF -> atThatTime;
            case WAITLIST_MOVED -> isWaiting();
        };
    }

    private static Condition isWaiting() {
        return DSL.exists(DSL.selectOne()
                .from(WAITLIST_ENTRY)
                .where(
                        WAITLIST_ENTRY.RESOURCE_ID.eq(MEMBER_CALL.RESOURCE_ID),
                        WAITLIST_ENTRY.MEMBER_ID.eq(MEMBER_CALL.MEMBER_ID),
                        WAITLIST_ENTRY.STARTS_AT.eq(MEMBER_CALL.STARTS_AT)));
    }

    /** A second seat that the member already had does not count. */
    private static Condition hasBookedAgain() {
        var again = BOOKING.as("again");
        return DSL.exists(DSL.selectOne()
                .from(again)
                .where(
                        again.MEMBER_ID.eq(MEMBER_CALL.MEMBER_ID),
                        again.RESOURCE_ID.eq(MEMBER_CALL.RESOURCE_ID),
                        again.STARTS_AT.eq(MEMBER_CALL.STARTS_AT),
                        again.STATUS.in(Status.PENDING.name(), Status.CONFIRMED.name()),
                        BOOKING.ID.isNull().or(again.STATUS_FIXED_AT.ge(BOOKING.STATUS_FIXED_AT))));
    }

    private Condition isUntold() {
        return DSL.or(
                DSL.condition(FAILED),
                isNear(urgency.ifDelayed()).and(isQueued(IS_DELAYED.or(isNear(urgency.always())))));
    }

    /** A member who missed a move still expects the time before it, so a later move or cancellation names that time. */
    private static Change withKnownTime(Change change, List<Entry> missed) {
        if (!Set.of(Topic.MOVED, Topic.CANCELLED, Topic.DECLINED).contains(change.topic())) {
            return change;
        }
        return missed.stream()
                .map(Entry::change)
                .filter(move -> move.topic() == Topic.MOVED && Objects.equals(move.bookingId(), change.bookingId()))
                .findFirst()
                .map(Change::movedFrom)
                .filter(known -> !known.equals(change.slot().start()))
                .map(known -> new Change(change.topic(), change.resourceId(), change.bookingId(), change.slot(), known))
                .orElse(change);
    }

    private static Condition startsWithin(Filter filter, Field<Instant> start) {
        return matches(filter, MEMBER_CALL.RESOURCE_ID, start, start.plus(DayToSecond.valueOf(Duration.ofSeconds(1))));
    }
}
