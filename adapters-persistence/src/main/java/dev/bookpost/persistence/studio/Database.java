package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.OUTBOX_CONTROL;

import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.search.InvalidCursorException;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.postgres.JooqBounceRepository;
import dev.bookpost.persistence.outbox.postgres.JooqOutbox;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.exception.DataAccessException;
import org.jooq.exception.DataException;
import org.jooq.impl.DSL;

/**
 * The entrance to this adapter.
 *
 * @param dataSource usually a connection pool
 * @param schema where the tables are; null to use the search path
 */
public record Database(DataSource dataSource, String schema) {

    /**
     * SQLSTATEs for input that PostgreSQL cannot hold: a NUL, a character outside its encoding, and a time out of range.
     * Any other data error is our bug.
     */
    private static final Set<String> UNSTORABLE = Set.of("22021", "22P05", "22008", "22009");

    /** @param afterNewMail is run after each commit that enqueued a mail */
    public Transactions transactions(Runnable afterNewMail) {
        return transactions(afterNewMail, new AesPayloadCipher(null), Origin.UNMARKED);
    }

    /** @param cipher encrypts the secrets in the emails that are enqueued */
    public Transactions transactions(Runnable afterNewMail, PayloadCipher cipher, Origin origin) {
        return new Transactions() {
            @Override
            public <R> R call(Function<Transaction, R> work) {
                AtomicBoolean newMail = new AtomicBoolean();
                R result;
                try {
                    result = inTransaction(db -> work.apply(new JooqTransaction(db, new JooqOutbox(db, newMail, cipher, origin))));
                } catch (InvalidCursorException e) {
                    throw new Refusal(Map.of("cursor", "fault.cursor"));
                } catch (DataException e) {
                    throw UNSTORABLE.contains(e.sqlState()) ? new Refusal(Refusal.Code.INVALID_REQUEST) : e;
                }
                if (newMail.get()) {
                    afterNewMail.run();
                }
                return result;
            }
        };
    }

    public BounceRepository bounces() {
        return new JooqBounceRepository(JdbcTransactions.withCustomPlans(dataSource, schema)::call);
    }

    /** Returns whether the database accepts writes. A standby does not, even though it answers queries. */
    public boolean isWritable() {
        try {
            // Changes no row. The error from a read-only server also makes the pool drop that connection.
            inTransaction(db -> db.deleteFrom(OUTBOX_CONTROL).where(DSL.falseCondition()).execute());
            return true;
        } catch (DataAccessException e) {
            return false;
        }
    }

    private <R> R inTransaction(Function<DSLContext, R> work) {
        return new JdbcTransactions(dataSource, schema).call(work);
    }
}
