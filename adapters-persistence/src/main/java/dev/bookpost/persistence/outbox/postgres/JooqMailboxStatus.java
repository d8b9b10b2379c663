package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.OutboxMailboxFailure.OUTBOX_MAILBOX_FAILURE;
import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.greatest;
import static org.jooq.impl.DSL.noCondition;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.persistence.generated.tables.OutboxMailboxFailure;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** Stores the status of one reader of the bounce mailbox in PostgreSQL. Each reader needs its own instance. */
@NullMarked
public final class JooqMailboxStatus implements MailboxStatus {

    private static final OutboxMailboxFailure FAILURE = OUTBOX_MAILBOX_FAILURE;
    private static final Field<Instant> NOW = field("now()", SQLDataType.INSTANT);
    private static final Field<Instant> IN_FIVE_MINUTES = field("now() + interval '5 minutes'", SQLDataType.INSTANT);

    /** Keeps the failure of a reader that polls rarely from expiring between two reads. */
    private static final Field<Instant> AFTER_TWO_MORE_READS =
            field("now() + 2 * (now() - {0})", SQLDataType.INSTANT, FAILURE.SEEN_AT);

    private final UUID reader = UUID.randomUUID();
    private final JdbcTransactions transactions;
    private volatile boolean hasSucceeded;

    public JooqMailboxStatus(JdbcTransactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A new reader usually replaces one whose settings were wrong, so its first success ends every failure. Readers that
     * are still running report theirs again.
     */
    @Override
    public void recordSuccess() {
        transactions.call(db -> db.deleteFrom(FAILURE)
                .where(hasSucceeded ? FAILURE.READER.eq(reader) : noCondition())
                .execute());
        hasSucceeded = true;
    }

    @Override
    public void recordFailure(String error) {
        // Only ASCII can be stored in every database encoding.
        String storable = new Reply(0, error).redacted().replaceAll("[^ -~]+", "...");
        transactions.call(db -> db.insertInto(FAILURE)
                .set(FAILURE.READER, reader)
                .set(FAILURE.ERROR, storable)
                .set(FAILURE.EXPIRES_AT, IN_FIVE_MINUTES)
                .onConflict(FAILURE.READER)
                .doUpdate()
                .set(FAILURE.ERROR, storable)
                .set(FAILURE.SEEN_AT, NOW)
                .set(FAILURE.EXPIRES_AT, greatest(IN_FIVE_MINUTES, AFTER_TWO_MORE_READS))
                .execute());
    }

    /** Returns the most recently reported failure of any reader that is still running. */
    public static Optional<Failure> currentFailure(DSLContext db) {
        return db.selectFrom(FAILURE)
                .where(FAILURE.EXPIRES_AT.gt(NOW))
                .orderBy(FAILURE.SEEN_AT.desc())
                .limit(1)
                .fetchOptional(row -> new Failure(row.getSince(), row.getError()));
    }
}
