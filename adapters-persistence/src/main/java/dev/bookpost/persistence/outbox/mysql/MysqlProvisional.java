package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DEDUP;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import dev.bookpost.persistence.outbox.sql.StoredReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes provisional emails in MySQL, MariaDB and H2. */
@NullMarked
record MysqlProvisional(DSLContext db) implements ProvisionalRepository {

    static final StoredReasons REASONS =
            new StoredReasons(EMAIL.STATE, EMAIL.REASON, EMAIL.ROLLED_BACK_AT, EMAIL.DUE_AT);

    private static final Condition IS_QUEUED = EMAIL.STATE.eq(MailState.PENDING.name());

    /** Returns the index in which the emails that were rolled back are in the order of their deaths. */
    static Table<?> rollbackIndex(DSLContext db) {
        return Sql.forceIndex(db, EMAIL, "by_rollback");
    }

    @Override
    public List<UUID> lockQueued(List<UUID> ids) {
        return Sql.lock(db, EMAIL.ID, ids, IS_QUEUED);
    }

    @Override
    public void makeDue(List<UUID> ids, Duration delay, @Nullable Instant notBefore) {
        Field<Instant> dueAt =
                notBefore == null ? Sql.after(delay) : DSL.greatest(Sql.after(delay), DSL.val(notBefore, EMAIL.DUE_AT));
        for (List<UUID> batch : Sql.batches(ids)) {
            List<UUID> locked = Sql.lockAvailable(db, EMAIL.ID, batch, IS_QUEUED);
            if (!locked.isEmpty()) {
                db.update(Sql.byKey(db, EMAIL))
                        .set(EMAIL.DUE_AT, dueAt)
                        .set(EMAIL.NEXT_ATTEMPT_AT, dueAt)
                        .where(EMAIL.ID.in(locked))
                        .execute();
            }
        }
    }

    @Override
    public void leaveGroups(List<UUID> ids) {
        Sql.batches(ids)
                .forEach(batch -> db.update(Sql.byKey(db, EMAIL))
                        .setNull(EMAIL.GROUP_KEY)
                        .where(EMAIL.ID.in(batch))
                        .execute());
    }

    @Override
    public void markRolledBack(List<UUID> ids) {
        Sql.batches(ids)
                .forEach(batch -> EmailWrites.enter(db, MailState.DEAD, StoredReasons.OF_ROLLBACK)
                        .set(EMAIL.DUE_AT, Sql.NOW)
                        .set(EMAIL.NEXT_ATTEMPT_AT, Sql.NOW)
                        .set(EMAIL.ROLLED_BACK_AT, Sql.NOW)
                        .where(EMAIL.ID.in(batch))
                        .execute());
    }

    @Override
    public void withdraw(List<UUID> ids) {
        new EmailWrites(db).end(ids, MailState.WITHDRAWN, null);
    }

    /** It reads first, because an insert would also wait for a transaction that is only repeating the key. */
    @Override
    public boolean takeKey(String key, UUID id) {
        UUID owner = db.select(DEDUP.EMAIL_ID)
                .from(DEDUP)
                .where(DEDUP.DEDUP_KEY.eq(key))
                .fetchOne(DEDUP.EMAIL_ID);
        if (owner != null) {
            return owner.equals(id);
        }
        boolean isTaken =
                new CallerWrites(db, Origin.UNMARKED, null).reserve(key, id).equals(id);
        if (isTaken) {
            db.update(Sql.byKey(db, EMAIL))
                    .set(EMAIL.DEDUP_KEY, key)
                    .where(EMAIL.ID.eq(id))
                    .execute();
        }
        return isTaken;
    }
}
