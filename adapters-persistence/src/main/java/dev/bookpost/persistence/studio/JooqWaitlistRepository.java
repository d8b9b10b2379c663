package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.tables.WaitlistEntry.WAITLIST_ENTRY;

import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.text.Typed;
import dev.bookpost.domain.waitlist.WaitlistEntry;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import dev.bookpost.persistence.generated.tables.records.WaitlistEntryRecord;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SelectConditionStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record JooqWaitlistRepository(DSLContext db) implements WaitlistRepository {

    private static final String POSITION = "position";
    private static final Field<UUID[]> RESOURCE_IDS = DSL.param("resource_ids", UUID[].class);
    private static final SqlTemplate ANY_ENTRY = new SqlTemplate(SqlTemplate.SQL
            .select(WAITLIST_ENTRY.RESOURCE_ID)
            .from(WAITLIST_ENTRY)
            .where(WAITLIST_ENTRY.RESOURCE_ID.eq(DSL.any(RESOURCE_IDS)))
            .limit(DSL.inline(1)));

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
    public boolean isAnyoneWaiting(Collection<UUID> resourceIds) {
        return ANY_ENTRY
                .on(db)
                .bind(RESOURCE_IDS, resourceIds.toArray(UUID[]::new))
                .fetchFirst(row -> row.get(WAITLIST_ENTRY.RESOURCE_ID))
                .isPresent();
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

    private SelectConditionStep<Record> select(Condition... conditions) {
        var ahead = WAITLIST_ENTRY.as("ahead");
        Field<Integer> position = DSL.selectCount()
                .from(ahead)
                .where(
                        ahead.RESOURCE_ID.eq(WAITLIST_ENTRY.RESOURCE_ID),
                        ahead.STARTS_AT.eq(WAITLIST_ENTRY.STARTS_AT),
                        ahead.SEQ.le(WAITLIST_ENTRY.SEQ))
                .asField(POSITION);
        return db.select(WAITLIST_ENTRY.fields())
                .select(position)
                .from(WAITLIST_ENTRY)
                .where(conditions);
    }

    private static WaitlistEntry toEntry(Record selected) {
        WaitlistEntryRecord row = selected.into(WAITLIST_ENTRY);
        return new WaitlistEntry(
                row.getId(),
                row.getResourceId(),
                row.getMemberId(),
                new Slot(row.getStartsAt(), row.getEndsAt()),
                row.getNote(),
                selected.get(POSITION, Integer.class));
    }
}
