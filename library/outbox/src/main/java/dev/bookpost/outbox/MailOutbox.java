package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.domain.outbox.TrackedMail;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Sends an email only if the transaction that enqueued it commits. Delivery is at least once. It is thread-safe.
 *
 * <pre>{@code
 * MailOutbox outbox = MailOutbox.builder(dataSource).smtp(server).from("hello@shop.example").open();
 * outbox.enqueue(connection, OutgoingEmail.to(address).subject("Welcome").text(body).reference("user:42"));
 * }</pre>
 */
@NullMarked
public interface MailOutbox extends AutoCloseable {

    /**
     * Returns a builder for an outbox in this PostgreSQL, MySQL, MariaDB or H2 database. Pass the pool itself, not a proxy that returns the
     * current transaction's connection, because the outbox commits the connections that it borrows.
     */
    static MailOutboxBuilder builder(DataSource dataSource) {
        return new MailOutboxBuilder(dataSource);
    }

    /** Returns a builder for an outbox in another store. The store creates its own tables, so no schema setting applies. */
    static MailOutboxBuilder builderFor(LibraryStore store) {
        return new MailOutboxBuilder(store);
    }

    /**
     * Stores the email in the connection's open transaction. It does not commit, and never contacts the mail server.
     *
     * @return the id of the email to the first recipient, or the id of the first email with the same deduplication key
     * @throws IllegalArgumentException if the email is invalid or too large; the transaction stays usable
     * @throws IllegalStateException if the connection is in auto-commit mode
     */
    UUID enqueue(Connection connection, OutgoingEmail email) throws SQLException;

    /** Cancels an email in the connection's transaction. Returns false if it is in flight, finished or unknown. */
    boolean withdraw(Connection connection, UUID id) throws SQLException;

    /** Returns the state and the latest attempts of a committed email, for as long as its history is kept. */
    Optional<TrackedMail> status(UUID id);

    /** Returns the committed emails with this reference, oldest first. */
    List<TrackedMail> findByReference(String reference);

    /**
     * Retries a dead email. Returns false if it is not dead, has expired, goes to a suppressed address, or
     * has a later email in its group. A copy of it to another recipient is not a later email.
     */
    boolean requeue(UUID id);

    /** Looks for due emails now instead of at the next poll. Calling it after a commit saves up to a second. */
    void wakeUp();

    /** Sends everything that is due on the calling thread, and returns how many were sent. It is meant for tests. */
    int sendDue();

    /** Waits about 30 seconds at most for sends in flight. All other emails stay queued. */
    @Override
    void close();
}
