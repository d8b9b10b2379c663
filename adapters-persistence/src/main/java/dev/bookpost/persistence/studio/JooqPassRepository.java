package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.tables.MemberPass.MEMBER_PASS;

import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.persistence.generated.tables.records.MemberPassRecord;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqPassRepository(DSLContext db) implements PassRepository {
    private static final Field<Integer> USED = DSL.selectCount()
            .from(BOOKING)
            .where(BOOKING.PASS_ID.eq(MEMBER_PASS.ID))
            .and(BOOKING.STATUS
                    .in(Status.PENDING.name(), Status.CONFIRMED.name())
                    .or(BOOKING.CANCELLED_LATE))
            .andNot(BOOKING.WAIVED)
            .asField("used");

    @Override
    public void add(Pass pass) {
        db.insertInto(MEMBER_PASS)
                .set(new MemberPassRecord(
                        pass.id(),
                        pass.memberId(),
                        pass.visits(),
                        pass.validFrom(),
                        pass.validUntil(),
                        pass.resourceIds().toArray(UUID[]::new),
                        pass.revoked()))
                .onConflictDoNothing()
                .execute();
    }

    @Override
    public List<Pass> of(UUID memberId) {
        return db.select(MEMBER_PASS.fields())
                .select(USED)
                .from(MEMBER_PASS)
                .where(MEMBER_PASS.MEMBER_ID.eq(memberId))
                .orderBy(MEMBER_PASS.VALID_UNTIL.nullsLast(), USED.desc(), MEMBER_PASS.ID)
                .fetch(row -> toPass(row.into(MEMBER_PASS), row.get(USED)));
    }

    @Override
    public boolean revoke(UUID memberId, UUID id) {
        return db.update(MEMBER_PASS)
                        .set(MEMBER_PASS.REVOKED, true)
                        .where(MEMBER_PASS.MEMBER_ID.eq(memberId), MEMBER_PASS.ID.eq(id))
                        .execute()
                > 0;
    }

    private static Pass toPass(MemberPassRecord row, int used) {
        return new Pass(
                row.getId(),
                row.getMemberId(),
                row.getVisits(),
                row.getVisits() - used,
                row.getValidFrom(),
                row.getValidUntil(),
                List.of(row.getResourceIds()),
                row.getRevoked());
    }
}
