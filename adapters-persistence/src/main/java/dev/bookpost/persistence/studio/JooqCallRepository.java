package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_DELIVERY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.EMAIL_SUPPRESSION;
import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.Tables.MEMBER_CALL;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;

import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.CallRepository.Change;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.persistence.generated.tables.records.MemberCallRecord;
import dev.bookpost.persistence.member.JooqMemberRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record JooqCallRepository(DSLContext db) implements CallRepository {
    private static final Condition HAS_NO_ADDRESS = MEMBER.EMAIL.endsWith("@" + Member.NO_EMAIL_DOMAIN);

    /** An earlier release erases members without knowing this table. */
    private static final Condition IS_ERASED = MEMBER.EMAIL.endsWith("@" + Member.ERASED_DOMAIN);

    /** It is read from the outbox each time, so a late bounce adds a call and a successful retry removes it. */
    private static final Field<Boolean> FAILED = DSL.coalesce(
            DSL.field(DSL.select(DSL.field(emailFailed())).from(EMAIL).where(EMAIL.ID.eq(MEMBER_CALL.EMAIL_ID))),
            MEMBER_CALL.FAILED);

    private static final Table<?> CALL_AND_BOOKING =
            MEMBER_CALL.leftJoin(BOOKING).on(BOOKING.ID.eq(MEMBER_CALL.BOOKING_ID));

    /** An entry follows its booking to a new time. */
    private static final Field<Instant> START = DSL.coalesce(BOOKING.STARTS_AT, MEMBER_CALL.STARTS_AT);

    private static final Field<Instant> END = DSL.coalesce(BOOKING.ENDS_AT, MEMBER_CALL.ENDS_AT);

    private static final Condition IS_SUCCESSOR = DSL.and(
            SESSION_SUCCESSOR.RESOURCE_ID.eq(MEMBER_CALL.RESOURCE_ID),
            SESSION_SUCCESSOR.OLD_START.eq(MEMBER_CALL.STARTS_AT));

    private static final Condition STILL_APPLIES = DSL.or(Stream.of(Topic.values())
            .map(topic -> MEMBER_CALL.TOPIC.eq(topic.name()).and(stillApplies(topic)))
            .toList());

    /** Compares an entry with the present state, so that it does not matter who made a later change. */
    private static Condition stillApplies(Topic topic) {
        Condition live = BOOKING.STATUS.in(Status.PENDING.name(), Status.CONFIRMED.name());
        Condition atThatTime = live.and(BOOKING.STARTS_AT.eq(MEMBER_CALL.STARTS_AT));
        return switch (topic) {
            case CANCELLED, DECLINED, WAITLIST_ENDED -> DSL.trueCondition();
            case APPROVED, PROMOTED, DETAILS -> live;
            case MOVED, TEACHER -> atThatTime;
            case NOT_MOVED ->
                atThatTime.andExists(DSL.selectOne().from(SESSION_SUCCESSOR).where(IS_SUCCESSOR));
            case WAITLIST_MOVED ->
                DSL.exists(DSL.selectOne()
                        .from(WAITLIST_ENTRY)
                        .where(
                                WAITLIST_ENTRY.RESOURCE_ID.eq(MEMBER_CALL.RESOURCE_ID),
                                WAITLIST_ENTRY.MEMBER_ID.eq(MEMBER_CALL.MEMBER_ID),
                                WAITLIST_ENTRY.STARTS_AT.eq(MEMBER_CALL.STARTS_AT)));
        };
    }

    private static Condition emailFailed() {
        return DSL.or(
                EMAIL.STATE.in(MailState.DEAD.name(), MailState.DISCARDED.name(), MailState.EXPIRED.name()),
                EMAIL.FINISHED_AT.isNull().and(isSuppressed(EMAIL.RECIPIENT)),
                EMAIL.STATE
                        .eq(MailState.WITHDRAWN.name())
                        .andExists(DSL.selectOne()
                                .from(MEMBER)
                                .where(MEMBER.ID.eq(MEMBER_CALL.MEMBER_ID), HAS_NO_ADDRESS)),
                DSL.exists(DSL.selectOne()
                        .from(EMAIL_BOUNCE)
                        .where(EMAIL_BOUNCE.EMAIL_ID.eq(EMAIL.ID), EMAIL_BOUNCE.TYPE.ne(BounceType.COMPLAINT.name()))),
                DSL.exists(DSL.selectOne()
                        .from(EMAIL_DELIVERY)
                        .where(EMAIL_DELIVERY.EMAIL_ID.eq(EMAIL.ID), EMAIL_DELIVERY.FAILURE.isNotNull())));
    }

    private static Condition isSuppressed(Field<String> address) {
        return DSL.exists(DSL.selectOne().from(EMAIL_SUPPRESSION).where(EMAIL_SUPPRESSION.RECIPIENT.eq(address)));
    }

    @Override
    public void add(Member member, @Nullable UUID reference, List<Change> changes) {
        UUID email = reference == null
                ? null
                : db.select(EMAIL_OUTBOX.ID)
                        .from(EMAIL_OUTBOX)
                        .where(
                                EMAIL_OUTBOX.REFERENCE.eq(reference),
                                EMAIL_OUTBOX.RECIPIENT.eq(member.email().value()))
                        .orderBy(EMAIL_OUTBOX.SEQ.desc())
                        .limit(1)
                        .fetchOne(EMAIL_OUTBOX.ID);
        db.insertInto(MEMBER_CALL)
                .set(changes.stream()
                        .map(change -> new MemberCallRecord(
                                null,
                                change.resourceId(),
                                member.id(),
                                change.bookingId(),
                                change.topic().name(),
                                change.slot().start(),
                                change.slot().end(),
                                change.movedFrom(),
                                email,
                                email == null))
                        .toList())
                .execute();
    }

    @Override
    public List<Call> open(Filter filter, int limit) {
        Field<Instant> earliest = DSL.field(DSL.select(DSL.min(START))
                .from(CALL_AND_BOOKING)
                .where(MEMBER_CALL.MEMBER_ID.eq(MEMBER.ID), STILL_APPLIES)
                .and(FAILED));
        List<Member> members = db.selectFrom(MEMBER)
                .where(MEMBER.ID.in(DSL.select(MEMBER_CALL.MEMBER_ID)
                        .from(MEMBER_CALL)
                        .where(matches(filter, MEMBER_CALL.RESOURCE_ID, MEMBER_CALL.STARTS_AT, MEMBER_CALL.ENDS_AT)
                                .or(startsWithin(filter, MEMBER_CALL.MOVED_FROM))
                                .orExists(DSL.selectOne()
                                        .from(SESSION_SUCCESSOR)
                                        .where(IS_SUCCESSOR, startsWithin(filter, SESSION_SUCCESSOR.NEW_START))))
                        .and(FAILED)))
                .and(earliest.isNotNull())
                .andNot(IS_ERASED)
                .and(isWanted(filter))
                .orderBy(earliest, MEMBER.NAME, MEMBER.ID)
                .limit(limit)
                .fetch(JooqMemberRepository::toMember);
        if (members.isEmpty()) {
            return List.of();
        }
        Field<Boolean> applies = DSL.coalesce(DSL.field(STILL_APPLIES), false);
        Map<UUID, List<Entry>> missed = db.select(MEMBER_CALL.fields())
                .select(START, END, applies)
                .from(CALL_AND_BOOKING)
                .where(MEMBER_CALL.MEMBER_ID.in(members.stream().map(Member::id).toList()))
                .and(FAILED)
                .orderBy(START, MEMBER_CALL.ID)
                .fetchGroups(
                        MEMBER_CALL.MEMBER_ID,
                        row -> new Entry(
                                row.get(MEMBER_CALL.ID),
                                new Change(
                                        Topic.valueOf(row.get(MEMBER_CALL.TOPIC)),
                                        row.get(MEMBER_CALL.RESOURCE_ID),
                                        row.get(MEMBER_CALL.BOOKING_ID),
                                        new Slot(row.get(START), row.get(END)),
                                        row.get(MEMBER_CALL.MOVED_FROM)),
                                row.get(applies)));
        return members.stream()
                .flatMap(member -> Stream.ofNullable(missed.get(member.id()))
                        .map(entries -> new Call(
                                member,
                                entries.stream()
                                        .filter(Entry::applies)
                                        .map(entry -> withKnownTime(entry.change(), entries))
                                        .distinct()
                                        .toList(),
                                entries.stream().map(Entry::id).toList())))
                .toList();
    }

    private record Entry(long id, Change change, boolean applies) {}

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

    @Override
    public void close(UUID memberId, List<Long> ids) {
        db.deleteFrom(MEMBER_CALL)
                .where(MEMBER_CALL.MEMBER_ID.eq(memberId), MEMBER_CALL.ID.in(ids))
                .and(FAILED)
                .execute();
    }

    @Override
    public void cleanUp(Instant endedBefore) {
        db.deleteFrom(MEMBER_CALL).where(MEMBER_CALL.ENDS_AT.lt(endedBefore)).execute();
        db.update(MEMBER_CALL)
                .set(MEMBER_CALL.FAILED, FAILED)
                .where(MEMBER_CALL.FAILED.ne(FAILED))
                .execute();
    }

    @Override
    public List<Member> withoutWorkingAddress(Filter filter, Predicate<Slot> wanted) {
        var seats = DSL.select(BOOKING.MEMBER_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT)
                .from(BOOKING)
                .where(matches(filter, BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT))
                .and(BOOKING.STATUS.in(Status.PENDING.name(), Status.CONFIRMED.name()))
                .unionAll(DSL.select(WAITLIST_ENTRY.MEMBER_ID, WAITLIST_ENTRY.STARTS_AT, WAITLIST_ENTRY.ENDS_AT)
                        .from(WAITLIST_ENTRY)
                        .where(matches(
                                filter, WAITLIST_ENTRY.RESOURCE_ID, WAITLIST_ENTRY.STARTS_AT, WAITLIST_ENTRY.ENDS_AT)))
                .asTable(BOOKING);
        return db
                .select(MEMBER.fields())
                .select(BOOKING.STARTS_AT, BOOKING.ENDS_AT)
                .from(seats)
                .join(MEMBER)
                .on(MEMBER.ID.eq(BOOKING.MEMBER_ID))
                .where(HAS_NO_ADDRESS.or(isSuppressed(MEMBER.EMAIL)))
                .and(isWanted(filter))
                .orderBy(MEMBER.NAME, MEMBER.ID)
                .fetch()
                .stream()
                .filter(row -> wanted.test(new Slot(row.get(BOOKING.STARTS_AT), row.get(BOOKING.ENDS_AT))))
                .map(row -> JooqMemberRepository.toMember(row.into(MEMBER)))
                .distinct()
                .toList();
    }

    private static Condition matches(Filter filter, Field<UUID> resource, Field<Instant> start, Field<Instant> end) {
        return DSL.and(
                filter.resourceId() == null ? DSL.trueCondition() : resource.eq(filter.resourceId()),
                filter.from() == null ? DSL.noCondition() : end.gt(filter.from()),
                filter.to() == null ? DSL.noCondition() : start.lt(filter.to()));
    }

    private static Condition startsWithin(Filter filter, Field<Instant> start) {
        return matches(filter, MEMBER_CALL.RESOURCE_ID, start, start.plus(DayToSecond.valueOf(Duration.ofSeconds(1))));
    }

    private static Condition isWanted(Filter filter) {
        return filter.memberId() == null ? DSL.noCondition() : MEMBER.ID.eq(filter.memberId());
    }
}
