package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.tables.EmailDedup.EMAIL_DEDUP;
import static dev.bookpost.persistence.generated.tables.EmailHistory.EMAIL_HISTORY;

import java.time.Instant;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Deletes old history with its deduplication keys. It skips locked rows, and so never waits for an application. */
@NullMarked
record ExpiredHistory(DSLContext db, Instant before) {

    /**
     * Keeps an email whose key an application is using at this moment. Returns the size of the batch, which includes such
     * emails unless there were no others.
     */
    int delete(int limit) {
        UUID[] old = db.select(EMAIL_HISTORY.ID)
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.FINISHED_AT.lt(before))
                .limit(limit)
                .forUpdate()
                .skipLocked()
                .fetchArray(EMAIL_HISTORY.ID);
        deleteUnlockedKeys(old);
        int deleted = db.deleteFrom(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.ID.eq(DSL.any(old)))
                .andNotExists(DSL.selectOne().from(EMAIL_DEDUP).where(EMAIL_DEDUP.EMAIL_ID.eq(EMAIL_HISTORY.ID)))
                .execute();
        return deleted == 0 ? 0 : old.length;
    }

    private void deleteUnlockedKeys(UUID[] emails) {
        db.deleteFrom(EMAIL_DEDUP)
                .where(EMAIL_DEDUP.KEY.eq(DSL.any(DSL.array(DSL.select(EMAIL_DEDUP.KEY)
                        .from(EMAIL_DEDUP)
                        .where(EMAIL_DEDUP.EMAIL_ID.eq(DSL.any(emails)))
                        .forUpdate()
                        .skipLocked()))))
                .execute();
    }
}
