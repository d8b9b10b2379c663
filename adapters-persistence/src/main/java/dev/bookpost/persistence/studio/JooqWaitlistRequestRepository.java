package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.WAITLIST_REQUEST;

import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository.WaitlistRequest;
import dev.bookpost.persistence.generated.tables.records.WaitlistRequestRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqWaitlistRequestRepository(DSLContext db) implements WaitlistRequestRepository {
    @Override
    public void save(UUID memberId, WaitlistRequest request) {
        WaitlistRequestRecord row = new WaitlistRequestRecord(
                request.resourceId(),
                memberId,
                request.slot().start(),
                request.slot().end(),
                request.note());
        db.insertInto(WAITLIST_REQUEST)
                .set(row)
                .onConflict(WAITLIST_REQUEST.MEMBER_ID)
                .doUpdate()
                .set(row)
                .execute();
    }

    @Override
    public Optional<WaitlistRequest> find(UUID memberId) {
        return db.fetchOptional(WAITLIST_REQUEST, WAITLIST_REQUEST.MEMBER_ID.eq(memberId))
                .map(row -> new WaitlistRequest(
                        row.getResourceId(), new Slot(row.getStartsAt(), row.getEndsAt()), row.getNote()));
    }

    @Override
    public void removePast(Instant now) {
        db.deleteFrom(WAITLIST_REQUEST)
                .where(WAITLIST_REQUEST.STARTS_AT.le(now))
                .execute();
    }

    @Override
    public void remove(UUID memberId) {
        db.deleteFrom(WAITLIST_REQUEST)
                .where(WAITLIST_REQUEST.MEMBER_ID.eq(memberId))
                .execute();
    }

    @Override
    public void move(UUID resourceId, Function<Slot, Optional<Slot>> newTime) {
        Condition ofResource = WAITLIST_REQUEST.RESOURCE_ID.eq(resourceId);
        for (WaitlistRequestRecord row : db.fetch(WAITLIST_REQUEST, ofResource)) {
            newTime.apply(new Slot(row.getStartsAt(), row.getEndsAt()))
                    .ifPresent(slot -> db.update(WAITLIST_REQUEST)
                            .set(WAITLIST_REQUEST.STARTS_AT, slot.start())
                            .set(WAITLIST_REQUEST.ENDS_AT, slot.end())
                            .where(ofResource, WAITLIST_REQUEST.MEMBER_ID.eq(row.getMemberId()))
                            .execute());
        }
    }
}
