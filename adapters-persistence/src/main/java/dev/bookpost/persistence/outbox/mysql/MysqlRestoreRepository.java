package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.persistence.outbox.sql.RestoreTables;
import dev.bookpost.persistence.outbox.sql.SqlRestoreRepository;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.SelectConditionStep;
import org.jooq.Table;
import org.jooq.UpdateSetMoreStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Recognises and records restores in MySQL, MariaDB and H2. */
@NullMarked
final class MysqlRestoreRepository extends SqlRestoreRepository {

    static final Condition IS_SET_ASIDE =
            RestoreTables.isSetAside(EMAIL.STATE, EMAIL.REASON, EMAIL.SET_ASIDE_AT, EMAIL.DUE_AT);

    private static final RestoreTables TABLES = new RestoreTables(
            new RestoreTables.Queue(
                    EMAIL.ID,
                    EMAIL.SEQ,
                    EMAIL.STATE,
                    EMAIL.ENQUEUED_AT,
                    EMAIL.DUE_AT,
                    EMAIL.NEXT_ATTEMPT_AT,
                    IS_SET_ASIDE),
            MysqlHeartbeats.HEARTBEATS,
            MysqlResendRepository.TABLES);

    MysqlRestoreRepository(DSLContext db) {
        super(db, TABLES);
    }

    static Condition matches(EmailQuery.Restored filter) {
        return RestoreTables.matches(filter, IS_SET_ASIDE);
    }

    @Override
    protected Table<?> queueInOrder() {
        return Sql.forceIndex(db, EMAIL, "by_seq");
    }

    @Override
    protected Table<?> queueById() {
        return Sql.byKey(db, EMAIL);
    }

    @Override
    protected SelectConditionStep<?> selectDeadUpTo(Instant time) {
        return DSL.selectOne().from(Lane.index(db)).where(Lane.DEAD.hasEmail(), EMAIL.NEXT_ATTEMPT_AT.le(time));
    }

    @Override
    protected UpdateSetMoreStep<?> startSettingAside(Instant time) {
        return EmailWrites.enter(db, MailState.DEAD, DetectedRestore.REASON)
                .set(EMAIL.UNCERTAIN, true)
                .set(EMAIL.SET_ASIDE_AT, time)
                .setNull(EMAIL.LEASE)
                .setNull(EMAIL.PUBLISHED_AT)
                .setNull(EMAIL.PUBLISHED_POSITION)
                .set(EMAIL.REPUBLISH_COUNT, 0)
                .set(MysqlWaits.columns(WaitRepository.Wait.NONE));
    }

    @Override
    protected Condition isSetAsideAmongAll() {
        return IS_SET_ASIDE;
    }
}
