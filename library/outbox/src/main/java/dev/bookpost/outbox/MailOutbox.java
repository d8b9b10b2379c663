package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.TrackedMail;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Sends an email only if the transaction that enqueued it commits. Delivery is at least once: a crash or a lost reply
 * can cause a duplicate. An outbox is thread-safe, so create one for your application and share it.
 *
 * <p>Let your business code depend on this interface, and its unit tests can use the test kit's
 * {@code InMemoryMailOutbox}. The builder returns a {@link JdbcMailOutbox}, which adds the methods for operating the
 * outbox. The {@linkplain dev.bookpost.outbox package overview} has an example.
 *
 * <p>With JTA, a routing data source must lead to the same database inside and outside a transaction. Otherwise,
 * methods that use their own connection, such as {@link #status}, throw inside one.
 */
@NullMarked
public interface MailOutbox extends AutoCloseable {

    /**
     * Returns a builder for an outbox in this PostgreSQL, MySQL, MariaDB or H2 database. The outbox borrows connections from
     * the data source for its own transactions, so pass a pool, which may be a JTA pool.
     */
    static MailOutboxBuilder builder(DataSource dataSource) {
        return new MailOutboxBuilder(dataSource);
    }

    /**
     * Stores the email in the connection's open transaction. It does not commit, and never contacts the mail server.
     * Each To, Cc and Bcc recipient gets an email with its own id; set a {@link OutgoingEmail#reference} to find them
     * all.
     *
     * @param connection a connection to the outbox's database, on which you make your other changes
     * @return the id of the email to the first recipient, or the id of the first email with the same deduplication key
     * @throws IllegalArgumentException if the email is incomplete, or has text that the database cannot store, or if
     *     neither it nor the outbox has a sender; the transaction stays usable
     * @throws IllegalStateException if the connection is in auto-commit mode
     * @throws SQLException if the database fails. This call has then changed nothing, and your other changes can still
     *     commit, unless the database has ended the transaction, as MySQL does after a deadlock
     */
    UUID enqueue(Connection connection, OutgoingEmail email) throws SQLException;

    /**
     * Cancels a queued or dead email in the connection's transaction. It ends as {@code WITHDRAWN} if that transaction
     * commits. Its copies to other recipients are not affected.
     *
     * @return false if the email is in flight, finished or unknown
     * @throws SQLException if the database fails. This call has then changed nothing, and your other changes can still
     *     commit, unless the database has ended the transaction, as MySQL does after a deadlock
     */
    boolean withdraw(Connection connection, UUID id) throws SQLException;

    /**
     * Returns the state and the last ten attempts of an email. The result is empty until the email's transaction has
     * committed, and again once its {@linkplain MailOutboxBuilder#retention history is deleted}. The overview of
     * {@link dev.bookpost.domain.outbox} explains the states and fields.
     *
     * @throws OutboxStoreException if the database fails
     */
    Optional<TrackedMail> status(UUID id);

    /**
     * Returns all committed emails with exactly this {@link OutgoingEmail#reference}, oldest first, for as long as
     * their history is kept.
     *
     * @throws OutboxStoreException if the database fails
     */
    List<TrackedMail> findByReference(String reference);

    /**
     * Makes a dead email due now, with a full set of attempts. {@link JdbcMailOutbox#tryRequeue} also says why one is
     * refused.
     *
     * @return false if the email is not dead, has expired, goes to a suppressed address, was replaced by a later
     *     copy, or has a later email in its group. The same message to another recipient is not a later email
     * @throws OutboxStoreException if the database fails
     */
    boolean requeue(UUID id);

    /**
     * Makes this process look for due emails now instead of at its next poll. Call it after a commit to save up to a
     * {@linkplain MailOutboxBuilder#pollInterval poll interval}. It never blocks, and does nothing unless this process
     * is sending.
     */
    void wakeUp();

    /**
     * Attempts each due email on the calling thread, at most once for each provider, and returns how many were sent. It is
     * meant for tests, with an outbox from {@link MailOutboxBuilder#build}, which does not send in the background.
     *
     * @throws IllegalStateException if no mail server, provider URL or gateway is set
     * @throws OutboxStoreException if the database fails
     */
    int sendDue();

    /**
     * Stops sending in this process. It waits for the sends in flight, for about 30 seconds at most with the default
     * lease. All other emails stay queued, and the data source stays open.
     */
    @Override
    void close();
}
