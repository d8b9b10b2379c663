package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.tables.MemberPass.MEMBER_PASS;

import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.pass.PassRepository;
import dev.bookpost.persistence.generated.tables.MemberPass;
import dev.bookpost.persistence.generated.tables.records.MemberPassRecord;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqPassRepository(DSLContext db) implements PassRepository {
    static final Field<Integer> USED = used(MEMBER_PASS).as("used");

    private static final SqlTemplate OF_MEMBER = new SqlTemplate(
            select(SqlTemplate.SQL, MEMBER_PASS.MEMBER_ID.eq(SqlTemplate.parameter(MEMBER_PASS.MEMBER_ID))));

    /** Counts the visits that are charged to a pass. */
    static Field<Integer> used(MemberPass pass) {
        return DSL.field(DSL.selectCount()
                .from(BOOKING)
                .where(BOOKING.PASS_ID.eq(pass.ID))
                .and(JooqCallRepository.IS_LIVE.or(BOOKING.CANCELLED_LATE))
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
        return OF_MEMBER
                .on(db)
                .bind(MEMBER_PASS.MEMBER_ID, memberId)
                .fetch(row -> toPass(row.into(new MemberPassRecord()), row.get(USED)));
    }

    @Override
    public List<Pass> ofAll(Collection<UUID> memberIds) {
        return select(db, MEMBER_PASS.MEMBER_ID.eq(DSL.any(memberIds.toArray(UUID[]::new))))
                .fetch(JooqPassRepository::toPass);
    }

    private static Select<Record> select(DSLContext db, Condition condition) {
        return db.select(MEMBER_PASS.fields())
                .select(USED)
                .from(MEMBER_PASS)
                .where(condition)
                .orderBy(MEMBER_PASS.VALID_UNTIL.nullsLast(), USED.desc(), MEMBER_PASS.ID);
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
        return toPass(selected.into(MEMBER_PASS), selected.get(USED));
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
