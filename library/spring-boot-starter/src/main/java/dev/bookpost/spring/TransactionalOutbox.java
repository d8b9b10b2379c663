package dev.bookpost.spring;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.internal.transaction.EmailBatch;
import dev.bookpost.spring.internal.transaction.Enqueuer;
import dev.bookpost.spring.internal.transaction.OutboxConnections;
import java.util.UUID;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Enqueues emails in the current Spring transaction, whether JPA or JDBC manages it. The starter declares this bean,
 * which is thread-safe. To look up or operate emails, inject {@link JdbcMailOutbox}.
 */
@NullMarked
public class TransactionalOutbox {
    private final Enqueuer enqueuer;

    /**
     * Creates one by hand, for an application that does not use the starter's bean.
     *
     * @param dataSource the data source that the application's transaction manager uses, which must reach the outbox's
     *     database
     */
    public TransactionalOutbox(MailOutbox outbox, DataSource dataSource) {
        this(outbox, new OutboxConnections(dataSource, 0, () -> false), Runnable::run);
    }

    TransactionalOutbox(MailOutbox outbox, OutboxConnections connections, Executor outsideJta) {
        enqueuer = new Enqueuer(outbox, connections, outsideJta);
    }

    /**
     * Stores the email in the current transaction. Sending starts as soon as that commits, and a rollback removes the
     * email. A failure of the database causes one of Spring's {@code DataAccessException}s. If you catch it, your
     * other changes can still commit. If the database has rolled them back, as after a deadlock, the commit throws.
     *
     * @return the id of the email to the first recipient, or the id of the first email with the same deduplication key
     * @throws IllegalArgumentException if the email is incomplete or has no sender
     * @throws IllegalTransactionStateException if there is no transaction on the outbox's data source, or it is on
     *     another database than the one that the outbox sends from
     */
    public UUID enqueue(OutgoingEmail email) {
        return enqueuer.enqueue(email);
    }

    /**
     * Cancels a queued or dead email in the current transaction.
     *
     * @return false if the email is in flight, finished or unknown
     * @throws IllegalTransactionStateException if there is no transaction on the outbox's data source
     */
    public boolean withdraw(UUID id) {
        return enqueuer.withdraw(id);
    }

    /** The mail sender enqueues through this bean, because an application or its tests can replace it. */
    void enqueueInCurrentOrNewTransaction(EmailBatch batch) {
        enqueuer.enqueueInCurrentOrNewTransaction(batch);
    }
}
