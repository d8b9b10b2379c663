package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTENT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DEDUP;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DELIVERY;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.contents.StoredCodes;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The writes in an application's transaction, which may be in REPEATABLE READ. There a plain SELECT reads an old
 * snapshot, and locking a row that does not exist blocks other inserts. Nothing is retried, because a deadlock has rolled
 * back the application's work too.
 *
 * <p>If a REPEATABLE READ snapshot shows an email in flight, a withdrawal checks on a second connection, and returns
 * false if the pool has none within three seconds. Operators' actions, bounces and events wait for a transaction that
 * has withdrawn their email.
 *
 * <p>Under REPEATABLE READ, withdrawing an email that no longer exists can lock a gap, which delays other enqueues. So
 * can enqueueing an email whose siblings were sent during the transaction.
 */
@NullMarked
record CallerWrites(DSLContext db, Origin origin, @Nullable String subject) {

    static final Condition IS_WITHDRAWABLE = Lane.IS_WAITING.or(Lane.DEAD.hasEmail());

    private static final int ENGINE_LACKS_SAVEPOINTS = 1178;

    CallerWrites keeping(@Nullable String keptSubject) {
        return new CallerWrites(db, origin, keptSubject);
    }

    /** Chooses the id and the secret of each new row. */
    static List<TrackingCode> newCodes(List<EncodedEmail> emails) {
        return emails.stream()
                .map(email -> new TrackingCode(RowIds.next(email.contentKey()), UUID.randomUUID()))
                .toList();
    }

    /** Takes a code for each sibling. Returns the id in the first or, if that sibling is a duplicate, the id of its original. */
    UUID addSiblings(List<TrackingCode> codes, List<EncodedEmail> siblings) {
        // A failed statement undoes only itself, and a single email releases its key without a savepoint.
        if (siblings.size() == 1 || !trySavepoint()) {
            return addEach(codes, siblings);
        }
        try {
            return addEach(codes, siblings);
        } catch (DataAccessException e) {
            // If the application commits, no recipient may get the email, and the first key must not swallow a retry.
            undoAfter(e, () -> db.execute("rollback to savepoint bookpost_copies"));
            throw e;
        }
    }

    /** MariaDB refuses a savepoint after the transaction has read an Aria table. The emails can still be stored. */
    private boolean trySavepoint() {
        try {
            db.execute("savepoint bookpost_copies");
            return true;
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause && cause.getErrorCode() == ENGINE_LACKS_SAVEPOINTS) {
                return false;
            }
            throw e;
        }
    }

    /**
     * The application needs the first error to decide on a retry, so a failure here must not replace it. For example, MariaDB's
     * error 1020 rolls back the whole transaction, and with it the savepoint.
     */
    private static void undoAfter(DataAccessException error, Runnable undo) {
        if (Sql.isDeadlock(error) || String.valueOf(error.sqlState()).startsWith("08")) {
            return; // the transaction has ended
        }
        try {
            undo.run();
        } catch (DataAccessException failure) {
            requireNonNullElse(error.getCause(), error).addSuppressed(failure);
        }
    }

    private UUID addEach(List<TrackingCode> codes, List<EncodedEmail> siblings) {
        UUID stored = add(codes.getFirst(), siblings.getFirst());
        if (stored.equals(codes.getFirst().emailId())) {
            for (int i = 1; i < siblings.size(); i++) {
                add(codes.get(i), siblings.get(i));
            }
        }
        return stored;
    }

    private UUID add(TrackingCode code, EncodedEmail email) {
        UUID id = code.emailId();
        Contents contents = new Contents(db);
        UUID key = email.contentKey();
        Optional<Contents.Stored> shared = key == null ? Optional.empty() : contents.lockShared(key);
        if (shared.isPresent()) {
            return unlessDuplicate(id, email, () -> insertWith(shared.get(), code, email));
        }
        String json = email.contents().get();
        if (key == null && json.length() <= ClaimLimits.SMALL_BYTES) {
            String payload = EncodedEmail.merge(json, email.envelopeJson());
            int bytes = payload.getBytes(UTF_8).length;
            if (bytes <= ClaimLimits.SMALL_BYTES) {
                return unlessDuplicate(id, email, () -> insert(code, email, payload, null, bytes));
            }
        }
        String encoded = Contents.encode(json);
        contents.requireStorable(encoded);
        return unlessDuplicate(
                id,
                email,
                () -> insertWith(contents.insert(key == null ? id : RowIds.next(), key, encoded), code, email));
    }

    private UUID unlessDuplicate(UUID id, EncodedEmail email, Runnable insert) {
        String key = email.message().dedupKey();
        UUID first = key == null ? id : reserve(key, id);
        if (first.equals(id)) {
            try {
                insert.run();
            } catch (DataAccessException e) {
                if (key != null) {
                    // If the application commits, the key must not swallow a retry.
                    undoAfter(e, () -> Sql.delete(db, DEDUP.DEDUP_KEY, List.of(key)));
                }
                throw e;
            }
        }
        return first;
    }

    /** Waits for a concurrent transaction with the same key, and returns the id of the email that has it. */
    UUID reserve(String key, UUID id) {
        Sql.insertIfAbsent(db.insertInto(DEDUP).set(DEDUP.DEDUP_KEY, key).set(DEDUP.EMAIL_ID, id), DEDUP.DEDUP_KEY);
        // The row count would not tell who has it, because it depends on the driver's settings.
        return db.select(DEDUP.EMAIL_ID)
                .from(DEDUP)
                .where(DEDUP.DEDUP_KEY.eq(key))
                .forUpdate()
                .fetchSingle(DEDUP.EMAIL_ID);
    }

    private void insertWith(Contents.Stored content, TrackingCode code, EncodedEmail email) {
        String envelope = Contents.encode(email.envelopeJson());
        insert(code, email, envelope, content.id(), content.bytes() + envelope.length());
    }

    private void insert(TrackingCode code, EncodedEmail email, String payload, @Nullable UUID contentId, int bytes) {
        NewMessage message = email.message();
        String reference = message.reference();
        Field<Instant> dueAt =
                message.dueAt() == null ? Sql.NOW : DSL.greatest(Sql.NOW, DSL.val(message.dueAt(), EMAIL.DUE_AT));
        UUID id = code.emailId();
        db.insertInto(EMAIL)
                .set(EMAIL.ID, id)
                .set(EMAIL.KIND, message.kind())
                .set(EMAIL.VERSION, email.version())
                .set(EMAIL.REFERENCE, reference == null ? id : References.toId(reference))
                .set(EMAIL.REFERENCE_TEXT, reference)
                .set(EMAIL.GROUP_KEY, message.group())
                .set(EMAIL.DEDUP_KEY, message.dedupKey())
                .set(EMAIL.RECIPIENT, message.recipient().value())
                .set(EMAIL.BULK, message.bulk())
                .set(EMAIL.PAYLOAD, payload)
                .set(EMAIL.CONTENT_ID, contentId)
                .set(EMAIL.PAYLOAD_BYTES, bytes)
                .set(EMAIL.TRACKING_ID, code.secret())
                .set(EMAIL.ENQUEUED_AT, Sql.NOW)
                .set(EMAIL.DUE_AT, dueAt)
                .set(EMAIL.NEXT_ATTEMPT_AT, dueAt)
                .set(EMAIL.EXPIRES_AT, message.expiresAt())
                .set(EMAIL.STATE, MailState.PENDING.name())
                .set(EMAIL.LOG, "[]")
                .set(origin.equals(Origin.UNMARKED) ? Map.of() : Map.of(EMAIL.ORIGIN, origin.id()))
                .set(subject == null ? Map.of() : Map.of(EMAIL.SUBJECT, subject)) // the column may not be migrated yet
                .execute();
    }

    Optional<TrackingCode> trackingCode(UUID id, boolean shared) {
        Field<String> providerId = shared
                ? DSL.field(DSL.select(DELIVERY.PROVIDER_ID).from(DELIVERY).where(DELIVERY.EMAIL_ID.eq(id)))
                : DSL.inline("");
        Field<String> envelope = shared ? EMAIL.PAYLOAD : DSL.inline("{}");
        return db.select(EMAIL.TRACKING_ID, envelope, providerId)
                .from(EMAIL)
                .where(EMAIL.ID.eq(id))
                .fetchOptional(row -> StoredCodes.sharedIn(row.value2())
                        .or(() -> StoredCodes.sharedIn(row.value3()))
                        .orElseGet(() -> new TrackingCode(id, row.value1())));
    }

    /**
     * Shared contents are left to retention, because this transaction's snapshot may not show who else uses them.
     *
     * @param isWithdrawableNow reads the email outside this transaction
     */
    boolean withdraw(UUID id, BooleanSupplier isWithdrawableNow) {
        if (!RowIds.mayExist(id)) {
            return false; // looking for it would lock the gap where new emails go
        }
        // Locking an email in flight would keep its sender from writing the result until this transaction ends.
        String lane = db.select(EMAIL.LANE).from(EMAIL).where(EMAIL.ID.eq(id)).fetchOne(EMAIL.LANE);
        if (Lane.FINISHED.name().equals(lane)
                || (Lane.SENDING.name().equals(lane) && !(readsOldSnapshot() && isWithdrawableNow.getAsBoolean()))) {
            return false;
        }
        Record1<UUID> content = db.select(EMAIL.CONTENT_ID)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.eq(id), IS_WITHDRAWABLE)
                .forUpdate()
                .fetchOne();
        if (content == null) {
            return false;
        }
        EmailWrites.finish(db, MailState.WITHDRAWN, null).where(EMAIL.ID.eq(id)).execute();
        if (id.equals(content.value1())) {
            Sql.delete(db, CONTENT.ID, List.of(id));
        }
        return true;
    }

    private boolean readsOldSnapshot() {
        return db.connectionResult(Connection::getTransactionIsolation) == Connection.TRANSACTION_REPEATABLE_READ;
    }
}
