package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.Tables.EMAIL_DEDUP;
import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import dev.bookpost.persistence.outbox.sql.StoredReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes provisional emails in PostgreSQL. */
@NullMarked
record JooqProvisional(DSLContext db) implements ProvisionalRepository {

    static final StoredReasons REASONS = reasonsIn(EMAIL_OUTBOX);

    private static final Condition IS_QUEUED =
            ClaimQueries.hiddenFromPlanner(EMAIL_OUTBOX.STATE.eq(MailState.PENDING.name()));

    /** Takes the queue's table, or the view of all emails. */
    static StoredReasons reasonsIn(Table<?> emails) {
        return new StoredReasons(
                requireNonNull(emails.field(EMAIL_OUTBOX.STATE)),
                requireNonNull(emails.field(EMAIL_OUTBOX.REASON)),
                requireNonNull(emails.field(EMAIL_OUTBOX.ROLLED_BACK_AT)),
                requireNonNull(emails.field(EMAIL_OUTBOX.DUE_AT)));
    }

    @Override
    public List<UUID> lockQueued(List<UUID> ids) {
        return db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(JooqOutboxRepository.isOneOf(ids), IS_QUEUED)
                .forUpdate()
                .fetch(EMAIL_OUTBOX.ID);
    }

    @Override
    public void makeDue(List<UUID> ids, Duration delay, @Nullable Instant notBefore) {
        // An application's transaction may have begun long ago.
        Field<Instant> now = DSL.field("statement_timestamp()", SQLDataType.INSTANT);
        Field<Instant> dueAt = DSL.greatest(
                KeptInserts.plusMillis(now, DSL.val(delay.toMillis())), DSL.val(notBefore, EMAIL_OUTBOX.DUE_AT));
        db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.DUE_AT, dueAt)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, dueAt)
                .where(EMAIL_OUTBOX.ID.eq(DSL.any(DSL.array(DSL.select(EMAIL_OUTBOX.ID)
                        .from(EMAIL_OUTBOX)
                        .where(JooqOutboxRepository.isOneOf(ids), IS_QUEUED)
                        .forUpdate()
                        .skipLocked()))))
                .execute();
    }

    @Override
    public void leaveGroups(List<UUID> ids) {
        db.update(EMAIL_OUTBOX)
                .setNull(EMAIL_OUTBOX.GROUP_KEY)
                .where(JooqOutboxRepository.isOneOf(ids), EMAIL_OUTBOX.GROUP_KEY.isNotNull())
                .execute();
    }

    @Override
    public void markRolledBack(List<UUID> ids) {
        Field<Instant> now = JooqOutboxRepository.currentInstant();
        db.update(EMAIL_OUTBOX)
                .set(EMAIL_OUTBOX.DEAD, true)
                .set(EMAIL_OUTBOX.REASON, StoredReasons.OF_ROLLBACK.name())
                .set(EMAIL_OUTBOX.DUE_AT, now)
                .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, now)
                .set(EMAIL_OUTBOX.ROLLED_BACK_AT, now)
                .where(JooqOutboxRepository.isOneOf(ids))
                .execute();
    }

    @Override
    public void withdraw(List<UUID> ids) {
        History.receive(db, JooqOutboxRepository.isOneOf(ids), MailState.WITHDRAWN, null);
    }

    /** It reads first, because an insert would also wait for a transaction that is only repeating the key. */
    @Override
    public boolean takeKey(String key, UUID id) {
        return id.equals(ownerOf(key)
                .or(() -> {
                    db.insertInto(EMAIL_DEDUP)
                            .set(EMAIL_DEDUP.KEY, key)
                            .set(EMAIL_DEDUP.EMAIL_ID, id)
                            .onConflictDoNothing()
                            .execute();
                    return ownerOf(key);
                })
                .orElse(id));
    }

    private Optional<UUID> ownerOf(String key) {
        return db.select(EMAIL_DEDUP.EMAIL_ID)
                .from(EMAIL_DEDUP)
                .where(EMAIL_DEDUP.KEY.eq(key))
                .fetchOptional(EMAIL_DEDUP.EMAIL_ID);
    }
}
