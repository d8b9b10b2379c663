package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.Tables.EMAIL_BOUNCE;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.persistence.outbox.internal.resend.SqlLossRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Finds and dismisses undelivered emails in PostgreSQL. */
@NullMarked
final class JooqLossRepository extends SqlLossRepository {

    JooqLossRepository(DSLContext db) {
        super(db, JooqResendRepository.TABLES);
    }

    @Override
    protected Table<?> bouncesByTime() {
        return EMAIL_BOUNCE;
    }

    /** The reason is inlined, or the planner could not use the partial index. */
    @Override
    protected List<UUID> skippedAfter(Instant time, int limit) {
        return db.select(EMAIL_HISTORY.ID)
                .from(EMAIL_HISTORY)
                .where(
                        EMAIL_HISTORY.REASON.eq(DSL.inline(Reason.SUPPRESSED.name())),
                        EMAIL_HISTORY.DISMISSED_AT.isNull(),
                        EMAIL_HISTORY.FINISHED_AT.gt(time))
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
}
