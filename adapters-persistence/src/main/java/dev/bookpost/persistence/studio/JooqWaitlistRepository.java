package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.tables.Booking.BOOKING;
import static dev.bookpost.persistence.generated.tables.Resource.RESOURCE;
import static dev.bookpost.persistence.generated.tables.SessionSuccessor.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.tables.WaitlistEntry.WAITLIST_ENTRY;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.Freed;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.domain.studio.waitlist.WaitlistRepository;
import dev.bookpost.persistence.generated.tables.records.WaitlistEntryRecord;
import dev.bookpost.persistence.jdbc.EpochSeconds;
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SelectConditionStep;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record JooqWaitlistRepository(DSLContext db) implements WaitlistRepository {

    private static final Field<Integer> POSITION = position();
    private static final Field<Instant> FROM = DSL.param("from", Instant.class);
    private static final Field<Instant> TO = DSL.param("to", Instant.class);
    private static final Field<UUID[]> RESOURCE_IDS = DSL.param("resource_ids", UUID[].class);
    private static final Field<UUID[]> BOOKING_IDS = DSL.param("booking_ids", UUID[].class);
    private static final Field<String> STARTS = DSL.param("starts", String.class);
    private static final Field<String> ENDS = DSL.param("ends", String.class);
    private static final Field<Instant> FREE_AGAIN_AT =
            DSL.field("{0} + {1} * interval '1 minute'", Instant.class, WAITLIST_ENTRY.ENDS_AT, RESOURCE.BREAK_MINUTES);
    private static final Condition IS_SHARED = RESOURCE.TEACHER.ne("").or(RESOURCE.ROOM.ne(""));

    private static final SqlTemplate OVERLAPPING_OF_RESOURCE =
            overlapping(WAITLIST_ENTRY.RESOURCE_ID.eq(SqlTemplate.parameter(WAITLIST_ENTRY.RESOURCE_ID)));
    private static final SqlTemplate OVERLAPPING_OF_SHARED = overlapping(IS_SHARED);
    private static final SqlTemplate WAITING_FOR_FREED = waitingForFreed();

    @Override
    public WaitlistEntry add(UUID resourceId, UUID memberId, Slot slot, String note) {
        db.insertInto(WAITLIST_ENTRY)
                .set(new WaitlistEntryRecord(
                        UUID.randomUUID(), null, resourceId, memberId, slot.start(), slot.end(), note))
                .onConflictDoNothing()
                .execute();
        return fetch(
                        WAITLIST_ENTRY.RESOURCE_ID.eq(resourceId),
                        WAITLIST_ENTRY.MEMBER_ID.eq(memberId),
                        WAITLIST_ENTRY.STARTS_AT.eq(slot.start()))
                .getFirst();
    }

    @Override
    public Optional<WaitlistEntry> find(UUID id) {
        return fetch(WAITLIST_ENTRY.ID.eq(id)).stream().findFirst();
    }

    @Override
    public List<WaitlistEntry> competingWith(Resource resource, Slot period) {
        SqlTemplate query = resource.requirements().isShared() ? OVERLAPPING_OF_SHARED : OVERLAPPING_OF_RESOURCE;
        return query.on(db)
                .bind(WAITLIST_ENTRY.RESOURCE_ID, resource.id())
                .bind(FROM, period.start())
                .bind(TO, period.end())
                .fetch(JooqWaitlistRepository::readEntry);
    }

    /** The subqueries hide the period from the planner, which would otherwise plan each call again. */
    private static SqlTemplate overlapping(Condition resources) {
        return withResource(resources, WAITLIST_ENTRY.STARTS_AT.lt(DSL.select(TO)), FREE_AGAIN_AT.gt(DSL.select(FROM)));
    }

    @Override
    public List<WaitlistEntry> waitingFor(Freed freed, Collection<UUID> resourceIds) {
        return WAITING_FOR_FREED
                .on(db)
                .bind(RESOURCE_IDS, resourceIds.toArray(UUID[]::new))
                .bind(BOOKING_IDS, freed.bookingIds().toArray(UUID[]::new))
                .bind(STARTS, EpochSeconds.array(freed.periods(), Slot::start))
                .bind(
                        ENDS,
                        EpochSeconds.array(
                                freed.periods(), period -> period.end().plusNanos(999_999_999))) // rounds up
                .fetch(JooqWaitlistRepository::readEntry);
    }

    /** A booking at a class's old time also frees the seat that is held for it in the new session. */
    private static SqlTemplate waitingForFreed() {
        Condition isFreed = BOOKING.ID.eq(DSL.any(BOOKING_IDS));
        Table<?> times = DSL.select(BOOKING.STARTS_AT, BOOKING.FREE_AGAIN_AT)
                .from(BOOKING)
                .where(isFreed)
                .unionAll(DSL.select(
                                SESSION_SUCCESSOR.NEW_START,
                                DSL.field("{0} + interval '1 second'", Instant.class, SESSION_SUCCESSOR.NEW_START))
                        .from(BOOKING)
                        .join(SESSION_SUCCESSOR)
                        .on(SESSION_SUCCESSOR.RESOURCE_ID.eq(BOOKING.RESOURCE_ID))
                        .where(isFreed, SESSION_SUCCESSOR.OLD_START.eq(BOOKING.STARTS_AT)))
                .unionAll(DSL.select(
                        DSL.field("to_timestamp(unnest(cast({0} as bigint[])))", Instant.class, STARTS),
                        DSL.field("to_timestamp(unnest(cast({0} as bigint[])))", Instant.class, ENDS)))
                .asTable("freed", "since", "until");
        Condition isGiven = RESOURCE.ID.eq(DSL.any(RESOURCE_IDS));
        Condition anyIsShared = DSL.exists(DSL.selectOne().from(RESOURCE).where(isGiven, IS_SHARED));
        return withResource(
                isGiven.or(IS_SHARED.and(anyIsShared)),
                DSL.exists(DSL.selectOne()
                        .from(times)
                        .where(
                                WAITLIST_ENTRY.STARTS_AT.lt(DSL.field(DSL.name("freed", "until"), Instant.class)),
                                FREE_AGAIN_AT.gt(DSL.field(DSL.name("freed", "since"), Instant.class)))));
    }

    private static SqlTemplate withResource(Condition... conditions) {
        return new SqlTemplate(SqlTemplate.SQL
                .select(WAITLIST_ENTRY.fields())
                .select(POSITION)
                .from(WAITLIST_ENTRY)
                .join(RESOURCE)
                .on(RESOURCE.ID.eq(WAITLIST_ENTRY.RESOURCE_ID))
                .where(conditions)
                .orderBy(WAITLIST_ENTRY.SEQ));
    }

    private static WaitlistEntry readEntry(ResultRow row) {
        return toEntry(row.into(new WaitlistEntryRecord()), row.get(POSITION));
    }

    @Override
    public List<WaitlistEntry> findAll(Set<UUID> ids) {
        return fetch(WAITLIST_ENTRY.ID.eq(DSL.any(ids.toArray(UUID[]::new))));
    }

    @Override
    public List<WaitlistEntry> ofResources(Collection<UUID> resourceIds) {
        return fetch(WAITLIST_ENTRY.RESOURCE_ID.in(resourceIds));
    }

    @Override
    public List<WaitlistEntry> list(Filter filter) {
        return fetch(matches(filter));
    }

    /** A cursor is the start and the sequence number of the last entry, so it outlives that entry. */
    @Override
    public Page<WaitlistEntry> page(Filter filter, Page.Request request) {
        Condition isAfter = Faults.readOne("cursor", request.after(), DSL.noCondition(), "fault.cursor", cursor -> {
            String[] parts = cursor.split("~", 2);
            return DSL.row(WAITLIST_ENTRY.STARTS_AT, WAITLIST_ENTRY.SEQ)
                    .gt(Typed.instant(parts[0]), Long.valueOf(parts[1]));
        });
        List<Record> rows = select(matches(filter), isAfter)
                .orderBy(WAITLIST_ENTRY.STARTS_AT, WAITLIST_ENTRY.SEQ)
                .limit(request.limit() + 1)
                .fetch();
        return Page.of(rows, request, row -> row.get(WAITLIST_ENTRY.STARTS_AT) + "~" + row.get(WAITLIST_ENTRY.SEQ))
                .map(JooqWaitlistRepository::toEntry);
    }

    private static Condition matches(Filter filter) {
        return DSL.and(
                ifGiven(filter.resourceId(), WAITLIST_ENTRY.RESOURCE_ID::eq),
                ifGiven(filter.memberId(), WAITLIST_ENTRY.MEMBER_ID::eq),
                ifGiven(filter.from(), WAITLIST_ENTRY.ENDS_AT::gt),
                ifGiven(filter.to(), WAITLIST_ENTRY.STARTS_AT::lt));
    }

    @Override
    public boolean remove(UUID id) {
        return db.deleteFrom(WAITLIST_ENTRY).where(WAITLIST_ENTRY.ID.eq(id)).execute() > 0;
    }

    private static <T> Condition ifGiven(@Nullable T value, Function<T, Condition> condition) {
        return value == null ? DSL.noCondition() : condition.apply(value);
    }

    private List<WaitlistEntry> fetch(Condition... conditions) {
        return select(conditions).orderBy(WAITLIST_ENTRY.SEQ).fetch(JooqWaitlistRepository::toEntry);
    }

    private static Field<Integer> position() {
        var ahead = WAITLIST_ENTRY.as("ahead");
        return DSL.selectCount()
                .from(ahead)
                .where(
                        ahead.RESOURCE_ID.eq(WAITLIST_ENTRY.RESOURCE_ID),
                        ahead.STARTS_AT.eq(WAITLIST_ENTRY.STARTS_AT),
                        ahead.SEQ.le(WAITLIST_ENTRY.SEQ))
                .asField("position");
    }

    private SelectConditionStep<Record> select(Condition... conditions) {
        return db.select(WAITLIST_ENTRY.fields())
                .select(POSITION)
                .from(WAITLIST_ENTRY)
                .where(conditions);
    }

    private static WaitlistEntry toEntry(Record selected) {
        return toEntry(selected.into(WAITLIST_ENTRY), selected.get(POSITION));
    }

    private static WaitlistEntry toEntry(WaitlistEntryRecord row, int position) {
        return new WaitlistEntry(
                row.getId(),
                row.getResourceId(),
                row.getMemberId(),
                new Slot(row.getStartsAt(), row.getEndsAt()),
                row.getNote(),
                position);
    }
}
