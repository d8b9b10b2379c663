package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DEDUP;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.DISPATCHER;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.MAILBOX_FAILURE;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.PROVIDER;

import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Removes what is older than the retention period. It skips locked rows, and so never waits for an application. */
@NullMarked
record Cleanup(DSLContext db, Instant before) {

    /** Returns how many emails it deleted or discarded, whichever is more. */
    int apply(int limit) {
        db.deleteFrom(DISPATCHER).where(DISPATCHER.SEEN_AT.lt(before)).execute();
        db.deleteFrom(MAILBOX_FAILURE).where(MAILBOX_FAILURE.SEEN_AT.lt(before)).execute();
        db.deleteFrom(PROVIDER).where(PROVIDER.SEEN_AT.lt(before)).execute();
        Sql.delete(db, DELIVERY.EMAIL_ID, orphanedDeliveries(limit));
        List<UUID> dead = lockOld(Lane.DEAD, limit);
        new Progress(db).discard(dead, Reason.TOO_OLD);
        new Contents(db).deleteUnused();
        // Last, because an enqueue with one of these keys has to wait for our commit.
        return Math.max(dead.size(), deleteWithKeys(lockOld(Lane.FINISHED, limit)));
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

    private List<UUID> lockOld(Lane lane, int limit) {
        Condition isOld = lane.hasEmail().and(EMAIL.NEXT_ATTEMPT_AT.lt(before));
        List<UUID> ids = db.select(EMAIL.ID)
                .from(Lane.index(db))
                .where(isOld)
                .limit(limit)
                .fetch(EMAIL.ID);
        return Sql.lock(db, EMAIL.ID, ids, isOld);
    }

    /** Keeps an email whose key an application is using at this moment. */
    private int deleteWithKeys(List<UUID> ids) {
        Map<String, UUID> byKey = db.select(DEDUP.DEDUP_KEY, EMAIL.ID)
                .from(Sql.byKey(db, EMAIL))
                .join(DEDUP)
                .on(DEDUP.DEDUP_KEY.eq(EMAIL.DEDUP_KEY), DEDUP.EMAIL_ID.eq(EMAIL.ID))
                .where(EMAIL.ID.in(ids))
                .fetchMap(DEDUP.DEDUP_KEY, EMAIL.ID);
        List<String> free = Sql.lock(db, DEDUP.DEDUP_KEY, byKey.keySet(), DSL.noCondition());
        free.forEach(byKey::remove);
        List<UUID> deleted = new ArrayList<>(ids);
        deleted.removeAll(byKey.values());
        new Progress(db).delete(deleted);
        Sql.delete(db, DEDUP.DEDUP_KEY, free);
        return deleted.size();
    }
}
