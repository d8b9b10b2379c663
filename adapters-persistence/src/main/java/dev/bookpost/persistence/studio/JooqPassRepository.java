package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.tables.MemberPass.MEMBER_PASS;

import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.persistence.generated.tables.MemberPass;
import dev.bookpost.persistence.generated.tables.records.MemberPassRecord;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqPassRepository(DSLContext db) implements PassRepository {
    static final Field<Integer> USED = used(MEMBER_PASS).as("used");

    /** Counts the visits that are charged to a pass. */
    static Field<Integer> used(MemberPass pass) {
        return DSL.field(DSL.selectCount()
                .from(BOOKING)
                .where(BOOKING.PASS_ID.eq(pass.ID))
                .and(BOOKING.STATUS
                        .in(Status.PENDING.name(), Status.CONFIRMED.name())
                        .or(BOOKING.CANCELLED_LATE))
                .andNot(BOOKING.WAIVED));
    }

    @Override
    public void add(Pass pass) {
        db.insertInto(MEMBER_PASS).set(toRow(pass)).onConflictDoNothing().execute();
    }

    @Override
    public void addAll(List<Pass> passes) {
        if (!passes.isEmpty()) {
            db.insertInto(MEMBER_PASS)
                    .set(passes.stream().map(JooqPassRepository::toRow).toList())
                    .onConflictDoNothing()
                    .execute();
        }
    }

    @Override
    public List<Pass> of(UUID memberId) {
        return where(MEMBER_PASS.MEMBER_ID.eq(memberId));
    }

    @Override
    public List<Pass> ofAll(Collection<UUID> memberIds) {
        return where(MEMBER_PASS.MEMBER_ID.eq(DSL.any(memberIds.toArray(UUID[]::new))));
    }

    private List<Pass> where(Condition condition) {
        return db.select(MEMBER_PASS.fields())
                .select(USED)
                .from(MEMBER_PASS)
                .where(condition)
                .orderBy(MEMBER_PASS.VALID_UNTIL.nullsLast(), USED.desc(), MEMBER_PASS.ID)
                .fetch(JooqPassRepository::toPass);
    }

    @Override
    public boolean revoke(UUID memberId, UUID id) {
        return db.update(MEMBER_PASS)
                        .set(MEMBER_PASS.REVOKED, true)
                        .where(MEMBER_PASS.MEMBER_ID.eq(memberId), MEMBER_PASS.ID.eq(id))
                        .execute()
                > 0;
    }

    private static MemberPassRecord toRow(Pass pass) {
        return new MemberPassRecord(
                pass.id(),
                pass.memberId(),
                pass.visits(),
                pass.validFrom(),
                pass.validUntil(),
                pass.resourceIds().toArray(UUID[]::new),
                pass.revoked());
    }

    /** Reads a row with the columns of the pass and {@link #USED}. */
    static Pass toPass(Record selected) {
        MemberPassRecord row = selected.into(MEMBER_PASS);
        return new Pass(
                row.getId(),
                row.getMemberId(),
                row.getVisits(),
                row.getVisits() - selected.get(USED),
                row.getValidFrom(),
                row.getValidUntil(),
                List.of(row.getResourceIds()),
                row.getRevoked());
    }
}
