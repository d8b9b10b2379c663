package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.tables.MemberPass.MEMBER_PASS;
import static dev.bookpost.persistence.studio.JooqPassRepository.USED;

import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.pass.PassLedger;
import dev.bookpost.persistence.generated.tables.MemberPass;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqPassLedger(DSLContext db) implements PassLedger {
    @Override
    public void update(Pass pass) {
        db.update(MEMBER_PASS)
                .set(MEMBER_PASS.VISITS, pass.visits())
                .set(MEMBER_PASS.VALID_FROM, pass.validFrom())
                .set(MEMBER_PASS.VALID_UNTIL, pass.validUntil())
                .set(MEMBER_PASS.RESOURCE_IDS, pass.resourceIds().toArray(UUID[]::new))
                .where(MEMBER_PASS.ID.eq(pass.id()))
                .execute();
    }

    @Override
    public Map<UUID, Balance> balances(Collection<UUID> passIds, Threshold threshold) {
        Field<Boolean> runningOut = DSL.field(isRunningOut(threshold)).as("running_out");
        return db.select(MEMBER_PASS.fields())
                .select(USED, runningOut)
                .from(MEMBER_PASS)
                .where(MEMBER_PASS.ID.eq(DSL.any(passIds.toArray(UUID[]::new))))
                .fetchMap(MEMBER_PASS.ID, row -> new Balance(JooqPassRepository.toPass(row), row.get(runningOut)));
    }

    @Override
    public List<Pass> runningOut(Threshold threshold, int offset, int limit) {
        return db.select(MEMBER_PASS.fields())
                .select(USED)
                .from(MEMBER_PASS)
                .where(isRunningOut(threshold))
                .orderBy(
                        DSL.when(endsBefore(MEMBER_PASS, threshold.lastDay().plusDays(1)), MEMBER_PASS.VALID_UNTIL)
                                .nullsLast(),
                        remaining(MEMBER_PASS),
                        MEMBER_PASS.ID)
                .limit(limit)
                .offset(offset)
                .fetch(JooqPassRepository::toPass);
    }

    @Override
    public List<Pass> naming(UUID resourceId, LocalDate today) {
        return db.select(MEMBER_PASS.fields())
                .select(USED)
                .from(MEMBER_PASS)
                .where(DSL.val(resourceId).eq(DSL.any(MEMBER_PASS.RESOURCE_IDS)))
                .andNot(MEMBER_PASS.REVOKED)
                .andNot(endsBefore(MEMBER_PASS, today))
                .fetch(JooqPassRepository::toPass);
    }

    private static Condition isRunningOut(Threshold threshold) {
        MemberPass renewal = MEMBER_PASS.as("renewal");
        Condition usedRecently = DSL.exists(DSL.selectOne()
                .from(BOOKING)
                .where(BOOKING.PASS_ID.eq(MEMBER_PASS.ID), BOOKING.STARTS_AT.gt(threshold.usedAfter())));
        return MEMBER_PASS
                .REVOKED
                .isFalse()
                .andNot(endsBefore(MEMBER_PASS, threshold.today()))
                .andNot(hasPlenty(MEMBER_PASS, threshold))
                .and(remaining(MEMBER_PASS).gt(0).or(MEMBER_PASS.VISITS.gt(1).and(usedRecently)))
                .andNotExists(DSL.selectOne()
                        .from(renewal)
                        .where(renewal.MEMBER_ID.eq(MEMBER_PASS.MEMBER_ID))
                        .andNot(renewal.REVOKED)
                        .and(coversAsMuch(renewal, MEMBER_PASS))
                        .and(hasPlenty(renewal, threshold)));
    }

    private static Condition hasPlenty(MemberPass pass, Threshold threshold) {
        return remaining(pass)
                .gt(threshold.visits())
                .andNot(endsBefore(pass, threshold.lastDay().plusDays(1)));
    }

    private static Condition endsBefore(MemberPass pass, LocalDate day) {
        return pass.VALID_UNTIL.isNotNull().and(pass.VALID_UNTIL.lt(day));
    }

    private static Field<Integer> remaining(MemberPass pass) {
        return pass.VISITS.minus(JooqPassRepository.used(pass));
    }

    /** An empty list covers all resources. */
    private static Condition coversAsMuch(MemberPass renewal, MemberPass current) {
        return DSL.cardinality(renewal.RESOURCE_IDS)
                .eq(0)
                .or(DSL.cardinality(current.RESOURCE_IDS)
                        .gt(0)
                        .and(renewal.RESOURCE_IDS.contains(current.RESOURCE_IDS)));
    }
}
