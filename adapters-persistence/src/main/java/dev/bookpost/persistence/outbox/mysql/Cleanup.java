package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.ACT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CAPTURE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DEDUP;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DISPATCHER;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.MAILBOX_FAILURE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.PROVIDER;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Removes what is older than the retention period. It skips locked rows, and so never waits for an application. */
@NullMarked
record Cleanup(DSLContext db, Instant before, boolean endsAllDead) {

    /** Returns the limit if there may be more to do. Locked emails count too, unless nothing else was left in their batch. */
    int apply(int limit) {
        for (TableField<?, Instant> seenAt : List.of(MAILBOX_FAILURE.SEEN_AT, PROVIDER.SEEN_AT, ACT.ACTED_AT)) {
            Sql.deleteFew(db, requireNonNull(seenAt.getTable()), seenAt.lt(before));
        }
        Sql.deleteFew(db, DISPATCHER, MysqlHeartbeats.HEARTBEATS.isObsolete(db, before));
        Sql.deleteFew(db, CAPTURE, CAPTURE.CAPTURED_AT.lt(before));
        Sql.delete(db, DELIVERY.EMAIL_ID, orphanedDeliveries(limit));
        List<UUID> finished = findOld(Lane.FINISHED, limit);
        // Choosing among dead emails reads their contents, so that waits for the last batch.
        List<UUID> dead = endsAllDead || finished.size() < limit ? findOld(Lane.DEAD, limit) : List.of();
        List<UUID> locked = Sql.lockAvailable(db, EMAIL.ID, dead, isOld(Lane.DEAD));
        List<UUID> discarded =
                new Contents(db).inPortions(locked).stream().findFirst().orElse(List.of());
        new EmailWrites(db).discard(discarded, Reason.TOO_OLD);
        if (discarded.size() < locked.size() || new Contents(db).deleteUnused()) {
            return limit;
        }

        // Last, because an enqueue with one of these keys has to wait for our commit.
        int deleted = deleteWithKeys(Sql.lockAvailable(db, EMAIL.ID, finished, isOld(Lane.FINISHED)));
        int batch = Math.max(discarded.isEmpty() ? 0 : dead.size(), deleted == 0 ? 0 : finished.size());
        return batch == limit ? limit : Math.max(batch, deleteKeysWithoutEmail(limit));
    }

    /** It reads every key, and so runs only after the last batch. The age of a key is that of its email's id. */
    private int deleteKeysWithoutEmail(int limit) {
        Condition isOld = DEDUP.EMAIL_ID.lt(RowIds.firstAt(before));
        List<String> keys = db.select(DEDUP.DEDUP_KEY)
                .from(DEDUP)
                .where(isOld)
                .andNotExists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(DEDUP.EMAIL_ID)))
                .limit(limit)
                .fetch(DEDUP.DEDUP_KEY);
        List<String> free = Sql.lockAvailable(db, DEDUP.DEDUP_KEY, keys, isOld);
        Sql.delete(db, DEDUP.DEDUP_KEY, free);
        return free.size();
    }

    /** An event can arrive while its email is being deleted. */
    private List<UUID> orphanedDeliveries(int limit) {
        return db.select(DELIVERY.EMAIL_ID)
                .from(DELIVERY)
                .where(DELIVERY.ASSIGNED_AT.lt(before))
                .andNotExists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(DELIVERY.EMAIL_ID)))
                .limit(limit)
                .fetch(DELIVERY.EMAIL_ID);
    }

    private Condition isOld(Lane lane) {
        Condition isOld = lane.hasEmail().and(EMAIL.NEXT_ATTEMPT_AT.lt(before));
        return lane != Lane.DEAD || endsAllDead
                ? isOld
                : isOld.and(DSL.or(
                        EMAIL.EXPIRES_AT.lt(Sql.NOW),
                        MysqlProvisional.REASONS.isRolledBack(),
                        MysqlResendRepository.isSensitive(db)));
    }

    private List<UUID> findOld(Lane lane, int limit) {
        return db.select(EMAIL.ID)
                .from(Lane.index(db))
                .where(isOld(lane))
                .limit(limit)
                .fetch(EMAIL.ID);
    }

    /** Keeps an email whose key an application is using at this moment. */
    private int deleteWithKeys(List<UUID> ids) {
        Map<String, UUID> byKey = db.select(DEDUP.DEDUP_KEY, EMAIL.ID)
                .from(Sql.byKey(db, EMAIL))
                .join(DEDUP)
                .on(DEDUP.DEDUP_KEY.eq(EMAIL.DEDUP_KEY), DEDUP.EMAIL_ID.eq(EMAIL.ID))
                .where(EMAIL.ID.in(ids))
                .fetchMap(DEDUP.DEDUP_KEY, EMAIL.ID);
        List<String> free = Sql.lockAvailable(db, DEDUP.DEDUP_KEY, byKey.keySet(), DSL.noCondition());
        free.forEach(byKey::remove);
        List<UUID> deleted = new ArrayList<>(ids);
        deleted.removeAll(byKey.values());
        new EmailWrites(db).delete(deleted);
        Sql.delete(db, DEDUP.DEDUP_KEY, free);
        return deleted.size();
    }
}
