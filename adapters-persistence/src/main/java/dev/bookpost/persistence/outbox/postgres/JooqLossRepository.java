package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.persistence.outbox.sql.SqlLossRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record1;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.SelectConditionStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Finds and dismisses undelivered emails in PostgreSQL. */
@NullMarked
final class JooqLossRepository extends SqlLossRepository {

    /** The reason is inlined, or the planner could not use the partial index. */
    private static final Condition IS_SKIPPED = EMAIL_HISTORY.REASON.eq(DSL.inline(Reason.SUPPRESSED.name()));

    JooqLossRepository(DSLContext db) {
        super(db, JooqResendRepository.TABLES);
    }

    @Override
    protected SelectConditionStep<Record2<UUID, String>> unmarkedBounces() {
        return db.select(EMAIL_BOUNCE.EMAIL_ID, EMAIL_BOUNCE.TYPE)
                .from(EMAIL_BOUNCE)
                .where(DSL.not(EMAIL_BOUNCE.SETTLED));
    }

    @Override
    protected SelectConditionStep<Record1<UUID>> unmarkedSkips() {
        return db.select(EMAIL_HISTORY.ID).from(EMAIL_HISTORY).where(IS_SKIPPED).andNot(EMAIL_HISTORY.SETTLED);
    }

    @Override
    protected List<UUID> skippedAfter(Instant time, int limit) {
        return unmarkedSkips()
                .and(EMAIL_HISTORY.FINISHED_AT.gt(time))
                .orderBy(EMAIL_HISTORY.FINISHED_AT.desc())
                .limit(limit)
                .fetch(EMAIL_HISTORY.ID);
    }

    @Override
    protected int markDismissed(Collection<UUID> ids) {
        return db.update(EMAIL_HISTORY)
                .set(EMAIL_HISTORY.DISMISSED_AT, JooqOutboxRepository.currentInstant())
                .where(EMAIL_HISTORY.ID.in(ids))
                .execute();
    }

    @Override
    protected int setClosed(Collection<UUID> ids) {
        return db.update(EMAIL_HISTORY)
                        .set(EMAIL_HISTORY.SETTLED, true)
                        .where(EMAIL_HISTORY.ID.in(ids), IS_SKIPPED)
                        .execute()
                + db.update(EMAIL_BOUNCE)
                        .set(EMAIL_BOUNCE.SETTLED, true)
                        .where(EMAIL_BOUNCE.EMAIL_ID.in(ids))
                        .execute();
    }

    @Override
    protected Condition matches(EmailQuery query) {
        return JooqOperatorRepository.matches(query);
    }

    @Override
    public List<DeadEmail> latestDead(int limit) {
        return db.select(
                        EMAIL_OUTBOX.ID,
                        JooqProvisional.REASONS.name().convertFrom(Reason::valueOf),
                        DSL.field(JooqRestoreRepository.IS_SET_ASIDE),
                        EMAIL_OUTBOX.NEXT_ATTEMPT_AT,
                        EMAIL_OUTBOX.EXPIRES_AT)
                .from(EMAIL_OUTBOX)
                .where(EMAIL_OUTBOX.DEAD)
                .orderBy(EMAIL_OUTBOX.NEXT_ATTEMPT_AT.desc())
                .limit(limit)
                .fetch(Records.mapping(DeadEmail::new));
    }
}
