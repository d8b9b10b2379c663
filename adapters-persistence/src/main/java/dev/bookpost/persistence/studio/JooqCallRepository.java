package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_DELIVERY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.EMAIL_SUPPRESSION;
import static dev.bookpost.persistence.generated.Tables.FAMILY_CONTACT;
import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.Tables.MEMBER_CALL;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.generated.tables.records.MemberCallRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.impl.DSL;
import org.jooq.types.DayToSecond;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record JooqCallRepository(DSLContext db) implements CallRepository {
    static final Set<Topic> TOPICS_OF_EVERY_RELEASE = EnumSet.range(Topic.CANCELLED, Topic.DETAILS);

    static final Condition IS_LIVE = BOOKING.STATUS.in(Status.PENDING.name(), Status.CONFIRMED.name());

    private static final Condition HAS_NO_ADDRESS = MEMBER.EMAIL.endsWith("@" + Member.NO_EMAIL_DOMAIN);

    static final Condition HAS_NO_WORKING_ADDRESS = HAS_NO_ADDRESS.or(isSuppressed(MEMBER.EMAIL));

    /** An earlier release erases members without knowing this table. */
    static final Condition IS_ERASED = MEMBER.EMAIL.endsWith("@" + Member.ERASED_DOMAIN);

    /** It is read from the outbox each time, so a late bounce adds a call and a successful retry removes it. */
    static final Field<Boolean> FAILED = DSL.coalesce(
            DSL.field(DSL.select(DSL.field(emailFailed())).from(EMAIL).where(EMAIL.ID.eq(MEMBER_CALL.EMAIL_ID))),
            MEMBER_CALL.FAILED);

    static final Condition IS_DELAYED = DSL.or(
            EMAIL_OUTBOX.LOG.ne(JSONB.valueOf("[]")),
            EMAIL_OUTBOX.ENQUEUED_AT.lt(DSL.currentInstant().minus(DayToSecond.valueOf(Duration.ofMinutes(1)))));

    static final Condition CALLED_OFF_WITHOUT_EMAIL =
            MEMBER_CALL.TOPIC.eq(storedName(Topic.CALLED_OFF)).and(MEMBER_CALL.EMAIL_ID.isNull());

    /** A member must hear of a move before the earlier of its two times. */
    static Condition isNear(Instant startsBy) {
        return DSL.least(MEMBER_CALL.STARTS_AT, MEMBER_CALL.MOVED_FROM).le(startsBy);
    }

    static Condition isQueued(Condition condition) {
        return DSL.exists(DSL.selectOne()
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.ID.eq(MEMBER_CALL.EMAIL_ID), EMAIL_OUTBOX.DEAD.isFalse(), condition));
    }

    @Override
    public boolean isAnyDelayed(Instant startsBy) {
        return db.fetchExists(MEMBER_CALL, isNear(startsBy), isQueued(IS_DELAYED));
    }

    /** Returns the name in stored rows, which differs for one topic. */
    static String storedName(Topic topic) {
        return topic == Topic.CALLED_OFF ? "NOT_MOVED" : topic.name();
    }

    /** A later release may have stored a topic that this one does not know. */
    static Topic toTopic(String name) {
        return Stream.of(Topic.values())
                .filter(topic -> storedName(topic).equals(name))
                .findFirst()
                .orElse(Topic.DETAILS);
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
        List<UUID> calledOff = changes.stream()
                .filter(change -> change.topic() == Topic.CALLED_OFF)
                .map(Change::bookingId)
                .toList();
        if (email != null && !calledOff.isEmpty()) { // the email takes the place of a call
            db.deleteFrom(MEMBER_CALL)
                    .where(
                            MEMBER_CALL.MEMBER_ID.eq(member.id()),
                            MEMBER_CALL.BOOKING_ID.in(calledOff),
                            CALLED_OFF_WITHOUT_EMAIL)
                    .execute();
        }
        db.insertInto(MEMBER_CALL)
                .set(changes.stream()
                        .map(change -> new MemberCallRecord(
                                null,
                                change.resourceId(),
                                member.id(),
                                change.bookingId(),
                                storedName(
                                        TOPICS_OF_EVERY_RELEASE.contains(change.topic())
                                                ? change.topic()
                                                : Topic.DETAILS),
                                change.slot().start(),
                                change.slot().end(),
                                change.movedFrom(),
                                email,
                                email == null,
                                storedName(change.topic())))
                        .toList())
                .execute();
    }

    @Override
    public List<Call> open(Filter filter, Urgency urgency, BiPredicate<UUID, Slot> isCalledOff, int limit) {
        return new OpenCallQueries(db, urgency).list(filter, isCalledOff, limit);
    }

    @Override
    public void close(UUID memberId, List<Long> ids) {
        db.deleteFrom(MEMBER_CALL)
                .where(MEMBER_CALL.MEMBER_ID.eq(memberId), MEMBER_CALL.ID.in(ids))
                .and(isQueued(DSL.noCondition()).or(FAILED))
                .execute();
    }

    @Override
    public void followLatestEmail(UUID memberId, UUID bookingId) {
        db.update(MEMBER_CALL)
                .set(
                        MEMBER_CALL.EMAIL_ID,
                        DSL.select(EMAIL_OUTBOX.ID)
                                .from(EMAIL_OUTBOX)
                                .where(EMAIL_OUTBOX.REFERENCE.eq(bookingId))
                                .orderBy(EMAIL_OUTBOX.SEQ.desc())
                                .limit(1))
                .set(MEMBER_CALL.FAILED, false)
                .where(MEMBER_CALL.MEMBER_ID.eq(memberId), MEMBER_CALL.BOOKING_ID.eq(bookingId))
                .and(FAILED)
                .execute();
    }

    @Override
    public void followCopy(UUID memberId, Collection<UUID> emailIds, UUID copyId) {
        db.update(MEMBER_CALL)
                .set(MEMBER_CALL.EMAIL_ID, copyId)
                .set(MEMBER_CALL.FAILED, false)
                .where(MEMBER_CALL.MEMBER_ID.eq(memberId), MEMBER_CALL.EMAIL_ID.in(emailIds))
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
                .and(IS_LIVE)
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
                .where(HAS_NO_WORKING_ADDRESS)
                .and(isWanted(filter))
                .orderBy(MEMBER.NAME, MEMBER.ID)
                .fetch()
                .stream()
                .filter(row -> wanted.test(new Slot(row.get(BOOKING.STARTS_AT), row.get(BOOKING.ENDS_AT))))
                .map(row -> JooqMemberRepository.toMember(row.into(MEMBER)))
                .distinct()
                .toList();
    }

    @Override
    public void addFamilyContacts(Map<UUID, EmailAddress> addresses) {
        Map<String, UUID> contacts = db.select(MEMBER.EMAIL, MEMBER.ID)
                .from(MEMBER)
                .where(MEMBER.EMAIL.in(
                        addresses.values().stream().map(EmailAddress::value).toList()))
                .fetchMap(MEMBER.EMAIL, MEMBER.ID);
        var rows = addresses.entrySet().stream()
                .filter(link -> contacts.containsKey(link.getValue().value()))
                .map(link -> DSL.row(link.getKey(), contacts.get(link.getValue().value())))
                .toList();
        if (!rows.isEmpty()) {
            db.insertInto(FAMILY_CONTACT, FAMILY_CONTACT.MEMBER_ID, FAMILY_CONTACT.CONTACT_ID)
                    .valuesOfRows(rows)
                    .onConflict(FAMILY_CONTACT.MEMBER_ID)
                    .doUpdate()
                    .setAllToExcluded()
                    .execute();
        }
    }

    @Override
    public Map<UUID, Member> familyContacts(Collection<UUID> memberIds) {
        return db.select(MEMBER.fields())
                .select(FAMILY_CONTACT.MEMBER_ID)
                .from(FAMILY_CONTACT)
                .join(MEMBER)
                .on(MEMBER.ID.eq(FAMILY_CONTACT.CONTACT_ID))
                .where(FAMILY_CONTACT.MEMBER_ID.in(memberIds))
                .andNot(IS_ERASED)
                .fetchMap(FAMILY_CONTACT.MEMBER_ID, row -> JooqMemberRepository.toMember(row.into(MEMBER)));
    }

    static Condition matches(Filter filter, Field<UUID> resource, Field<Instant> start, Field<Instant> end) {
        return DSL.and(
                filter.resourceId() == null ? DSL.trueCondition() : resource.eq(filter.resourceId()),
                filter.from() == null ? DSL.noCondition() : end.gt(filter.from()),
                filter.to() == null ? DSL.noCondition() : start.lt(filter.to()));
    }

    private static Condition isWanted(Filter filter) {
        return filter.memberId() == null ? DSL.noCondition() : MEMBER.ID.eq(filter.memberId());
    }
}
