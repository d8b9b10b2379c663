package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_ACT;
import static org.jooq.Records.mapping;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.select;

import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.persistence.generated.tables.records.OutboxActRecord;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The log of what operators have done, inside an open transaction. */
@NullMarked
record JooqActionLog(DSLContext db) {

    /** Adds an action on the whole outbox. */
    void add(String operator, LoggedAction action) {
        db.executeInsert(toRow(UUID.randomUUID(), operator, action, 0));
    }

    /** An action on many emails is added in batches, with the same id. */
    void add(UUID id, String operator, LoggedAction action, int emails) {
        db.insertInto(OUTBOX_ACT)
                .set(toRow(id, operator, action, emails))
                .onConflict(OUTBOX_ACT.ID)
                .doUpdate()
                .set(OUTBOX_ACT.MAILS, OUTBOX_ACT.MAILS.plus(emails))
                .execute();
    }

    private static OutboxActRecord toRow(UUID id, String operator, LoggedAction action, int emails) {
        return new OutboxActRecord(
                id, null, operator, action.category().name(), emails, StoreConventions.exactKind(action));
    }

    int emailsIn(UUID id) {
        return db.select(OUTBOX_ACT.MAILS)
                .from(OUTBOX_ACT)
                .where(OUTBOX_ACT.ID.eq(id))
                .fetchOptional(OUTBOX_ACT.MAILS)
                .orElse(0);
    }

    List<LogEntry> latest(int limit) {
        return db.select(
                        OUTBOX_ACT.AT,
                        OUTBOX_ACT.OPERATOR,
                        coalesce(OUTBOX_ACT.EXACT_KIND, OUTBOX_ACT.KIND),
                        OUTBOX_ACT.MAILS)
                .from(OUTBOX_ACT)
                .orderBy(OUTBOX_ACT.AT.desc())
                .limit(limit)
                .fetch(mapping(LogEntry::new));
    }

    Optional<LogEntry> latestAbout(UUID email) {
        return db.select(OUTBOX_ACT.AT, OUTBOX_ACT.OPERATOR, OUTBOX_ACT.KIND, OUTBOX_ACT.MAILS)
                .from(OUTBOX_ACT)
                .where(OUTBOX_ACT.ID.eq(select(EMAIL.ACT).from(EMAIL).where(EMAIL.ID.eq(email))))
                .fetchOptional(mapping(LogEntry::new));
    }
}
