package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.Email.EMAIL;
import static dev.bookpost.persistence.generated.tables.EmailDedup.EMAIL_DEDUP;
import static dev.bookpost.persistence.generated.tables.EmailHistory.EMAIL_HISTORY;

import java.time.Instant;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Deletes old history with its deduplication keys. It skips locked rows, and so never waits for an application. */
@NullMarked
record ExpiredHistory(DSLContext db, Instant before) {

    /** Keeps an email whose key an application is using at this moment. Returns the limit if there may be more. */
    int delete(int limit) {
        UUID[] old = db.select(EMAIL_HISTORY.ID)
                .from(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.FINISHED_AT.lt(before))
                .limit(limit)
                .forUpdate()
                .skipLocked()
                .fetchArray(EMAIL_HISTORY.ID);
        deleteUnlockedKeys(EMAIL_DEDUP.EMAIL_ID.eq(DSL.any(old)), limit);
        int deleted = db.deleteFrom(EMAIL_HISTORY)
                .where(EMAIL_HISTORY.ID.eq(DSL.any(old)))
                .andNotExists(DSL.selectOne().from(EMAIL_DEDUP).where(EMAIL_DEDUP.EMAIL_ID.eq(EMAIL_HISTORY.ID)))
                .execute();
        if (deleted > 0 && old.length == limit) {
            return limit;
        }
        // Only after the last batch, because it reads every key.
        Condition hasNoEmail = DSL.notExists(DSL.selectOne().from(EMAIL).where(EMAIL.ID.eq(EMAIL_DEDUP.EMAIL_ID)));
        return Math.max(
                deleted, deleteUnlockedKeys(EMAIL_DEDUP.CREATED_AT.lt(before).and(hasNoEmail), limit));
    }

    private int deleteUnlockedKeys(Condition which, int limit) {
        return db.deleteFrom(EMAIL_DEDUP)
                .where(EMAIL_DEDUP.KEY.eq(DSL.any(DSL.array(DSL.select(EMAIL_DEDUP.KEY)
                        .from(EMAIL_DEDUP)
                        .where(which)
                        .limit(limit)
                        .forUpdate()
                        .skipLocked()))))
                .execute();
    }
}
