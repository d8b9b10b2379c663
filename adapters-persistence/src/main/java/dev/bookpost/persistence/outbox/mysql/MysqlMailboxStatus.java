package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.MAILBOX_FAILURE;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jspecify.annotations.NullMarked;

/** Stores the status of one reader of the bounce mailbox, for operators to query. */
@NullMarked
record MysqlMailboxStatus(OwnTransactions transactions, UUID reader) implements MailboxStatus {

    /** Ends every failure, including that of a reader that was replaced. Those still failing report theirs again. */
    @Override
    public void recordSuccess() {
        transactions.run(db -> Sql.deleteFew(db, MAILBOX_FAILURE, MAILBOX_FAILURE.SEEN_AT.gt(Instant.EPOCH)));
    }

    @Override
    public void recordFailure(String error) {
        Field<String> storable = Sql.text(new Reply(0, error).redacted(), MAILBOX_FAILURE.LAST_ERROR);
        transactions.run(db -> db.insertInto(MAILBOX_FAILURE)
                .set(MAILBOX_FAILURE.READER, reader)
                .set(MAILBOX_FAILURE.LAST_ERROR, storable)
                .set(MAILBOX_FAILURE.FAILING_SINCE, Sql.NOW)
                .set(MAILBOX_FAILURE.SEEN_AT, Sql.NOW)
                .onDuplicateKeyUpdate()
                .set(MAILBOX_FAILURE.LAST_ERROR, storable)
                .set(MAILBOX_FAILURE.SEEN_AT, Sql.NOW)
                .execute());
    }

    /** Returns the latest failure, unless its reader has not reported it again for an hour. */
    static Optional<Failure> currentFailure(DSLContext db) {
        return db.selectFrom(MAILBOX_FAILURE)
                .where(MAILBOX_FAILURE.SEEN_AT.gt(Sql.ago(Duration.ofHours(1))))
                .orderBy(MAILBOX_FAILURE.SEEN_AT.desc())
                .limit(1)
                .fetchOptional(row -> new Failure(row.getFailingSince(), row.getLastError()));
    }
}
