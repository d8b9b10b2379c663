package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.persistence.outbox.internal.resend.SqlLossRepository;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jspecify.annotations.NullMarked;

/** Finds and dismisses undelivered emails in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlLossRepository extends SqlLossRepository {

    MysqlLossRepository(DSLContext db) {
        super(db, MysqlResendRepository.TABLES);
    }

    @Override
    protected Table<?> bouncesByTime() {
        return Sql.forceIndex(db, BOUNCE, "by_time");
    }

    /** No index has both the reason and the time. One that did would have to be changed by every claim. */
    @Override
    protected List<UUID> skippedAfter(Instant time, int limit) {
        Condition isSkipped = EMAIL.REASON.eq(Reason.SUPPRESSED.name());
        if (time.equals(Instant.EPOCH)) {
            return db.select(EMAIL.ID)
                    .from(Sql.forceIndex(db, EMAIL, "by_reason"))
                    .where(isSkipped)
                    .orderBy(EMAIL.SEQ.desc())
                    .limit(limit)
                    .fetch(EMAIL.ID);
        }
        List<Instant> times = new MysqlProblems(db).timesOfDiscardsAfter(time);
        return times.isEmpty()
                ? List.of()
                : db.select(EMAIL.ID)
                        .from(Lane.index(db))
                        .where(Lane.FINISHED.hasEmail(), EMAIL.NEXT_ATTEMPT_AT.in(times), isSkipped)
                        .orderBy(EMAIL.NEXT_ATTEMPT_AT.desc())
                        .limit(limit)
                        .fetch(EMAIL.ID);
    }

    @Override
    protected int markDismissed(Collection<UUID> ids) {
        return db.update(Sql.byKey(db, EMAIL))
                .set(EMAIL.DISMISSED_AT, Sql.NOW)
                .where(EMAIL.ID.in(ids))
                .execute();
    }
}
