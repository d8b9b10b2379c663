package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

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

/** Finds and dismisses undelivered emails in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlLossRepository extends SqlLossRepository {

    private static final Condition IS_UNMARKED_SKIP =
            EMAIL.SETTLED.eq(false).and(EMAIL.REASON.eq(Reason.SUPPRESSED.name()));

    MysqlLossRepository(DSLContext db) {
        super(db, MysqlResendRepository.TABLES);
    }

    @Override
    protected SelectConditionStep<Record2<UUID, String>> unmarkedBounces() {
        return db.select(BOUNCE.EMAIL_ID, BOUNCE.TYPE)
                .from(Sql.forceIndex(db, BOUNCE, "by_settled"))
                .where(BOUNCE.SETTLED.eq(false));
    }

    @Override
    protected SelectConditionStep<Record1<UUID>> unmarkedSkips() {
        return db.select(EMAIL.ID).from(Sql.forceIndex(db, EMAIL, "by_settled")).where(IS_UNMARKED_SKIP);
    }

    /** No index has both the reason and the time. One that did would have to be changed by every claim. */
    @Override
    protected List<UUID> skippedAfter(Instant time, int limit) {
        if (time.equals(Instant.EPOCH)) {
            return unmarkedSkips().orderBy(EMAIL.SEQ.desc()).limit(limit).fetch(EMAIL.ID);
        }
        List<Instant> times = new MysqlProblems(db).timesOfDiscardsAfter(time);
        return times.isEmpty()
                ? List.of()
                : db.select(EMAIL.ID)
                        .from(Lane.index(db))
                        .where(Lane.FINISHED.hasEmail(), EMAIL.NEXT_ATTEMPT_AT.in(times), IS_UNMARKED_SKIP)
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

    @Override
    protected int setClosed(Collection<UUID> ids) {
        return db.update(Sql.byKey(db, EMAIL))
                        .set(EMAIL.SETTLED, true)
                        .where(EMAIL.ID.in(ids), IS_UNMARKED_SKIP)
                        .execute()
                + db.update(Sql.byKey(db, BOUNCE))
                        .set(BOUNCE.SETTLED, true)
                        .where(BOUNCE.EMAIL_ID.in(ids))
                        .execute();
    }

    @Override
    protected Condition matches(EmailQuery query) {
        return new EmailSearch(db, query).matches();
    }

    @Override
    public List<DeadEmail> latestDead(int limit) {
        return db.select(
                        EMAIL.ID,
                        MysqlProvisional.REASONS.name().convertFrom(Reason::valueOf),
                        DSL.field(MysqlRestoreRepository.IS_SET_ASIDE),
                        EMAIL.NEXT_ATTEMPT_AT,
                        EMAIL.EXPIRES_AT)
                .from(Lane.index(db))
                .where(Lane.DEAD.hasEmail())
                .orderBy(EMAIL.NEXT_ATTEMPT_AT.desc())
                .limit(limit)
                .fetch(Records.mapping(DeadEmail::new));
    }
}
