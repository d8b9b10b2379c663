package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.RESOURCE_REVISION;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;

import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.persistence.generated.tables.records.SessionSuccessorRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqScheduleRepository(DSLContext db) implements ScheduleRepository {
    private static final Duration LONGEST_DAY = Duration.ofHours(25);

    @Override
    public List<Successor> successors(UUID resourceId) {
        return db.fetch(SESSION_SUCCESSOR, SESSION_SUCCESSOR.RESOURCE_ID.eq(resourceId))
                .map(row -> new Successor(row.getOldStart(), row.getNewStart(), row.getCancelled()));
    }

    @Override
    public void replaceSuccessors(UUID resourceId, Collection<Successor> successors) {
        db.deleteFrom(SESSION_SUCCESSOR)
                .where(SESSION_SUCCESSOR.RESOURCE_ID.eq(resourceId))
                .execute();
        db.batchInsert(successors.stream()
                        .map(row ->
                                new SessionSuccessorRecord(resourceId, row.oldStart(), row.newStart(), row.cancelled()))
                        .toList())
                .execute();
    }

    @Override
    public void expireSuccessors(Instant now) {
        db.deleteFrom(SESSION_SUCCESSOR)
                .where(SESSION_SUCCESSOR.OLD_START.le(now))
                .and(SESSION_SUCCESSOR
                        .CANCELLED
                        .isFalse()
                        .or(DSL.greatest(SESSION_SUCCESSOR.OLD_START, SESSION_SUCCESSOR.NEW_START)
                                .le(now.minus(LONGEST_DAY))))
                .execute();
    }

    @Override
    public void revise(UUID resourceId) {
        db.insertInto(RESOURCE_REVISION, RESOURCE_REVISION.RESOURCE_ID, RESOURCE_REVISION.REVISION)
                .values(resourceId, 1)
                .onConflict(RESOURCE_REVISION.RESOURCE_ID)
                .doUpdate()
                .set(RESOURCE_REVISION.REVISION, RESOURCE_REVISION.REVISION.plus(1))
                .execute();
    }

    @Override
    public Map<UUID, Integer> revisions() {
        return db.selectFrom(RESOURCE_REVISION).fetchMap(RESOURCE_REVISION.RESOURCE_ID, RESOURCE_REVISION.REVISION);
    }

    @Override
    public void moveWaitlistEntry(UUID entryId, Slot slot) {
        db.update(WAITLIST_ENTRY)
                .set(WAITLIST_ENTRY.STARTS_AT, slot.start())
                .set(WAITLIST_ENTRY.ENDS_AT, slot.end())
                .where(WAITLIST_ENTRY.ID.eq(entryId))
                .execute();
    }
}
