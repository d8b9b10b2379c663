package dev.bookpost.domain.outbox;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.outbox.internal.storage.AddedEmail;
import dev.bookpost.domain.outbox.internal.storage.SiblingEmails;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The storage behind the library: that of a running outbox, plus what an application does with its own emails. */
@NullMarked
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the standard tag @hidden
public interface LibraryStore extends OutboxStore {

    /**
     * Stores the email in the connection's transaction.
     *
     * @return its id, or that of the first email with the same deduplication key
     * @throws IllegalArgumentException if the database cannot hold it; the transaction must stay usable
     */
    UUID add(Connection connection, EncodedEmail email) throws SQLException;

    /**
     * Stores the copies of one message, each for one recipient, and returns the id of the first. If the first is a
     * duplicate, a store should add none: the keys of the others contain their addresses, so erasure removes them.
     */
    default UUID addCopies(Connection connection, List<EncodedEmail> copies) throws SQLException {
        UUID first = add(connection, copies.getFirst());
        for (EncodedEmail copy : copies.subList(1, copies.size())) {
            add(connection, copy);
        }
        return first;
    }

    /**
     * Like {@link #addCopies}, and keeps a subject with each email and its history, until that is deleted or its recipient is
     * erased. By default the subject is dropped.
     *
     * @param subject opaque ASCII text of up to 4,000 characters, for {@link OperatorRepository#subjects}
     */
    default UUID addWithSubject(Connection connection, List<EncodedEmail> copies, String subject) throws SQLException {
        return addCopies(connection, copies);
    }

    /**
     * Stores the siblings, and returns the first one's id and the code in its Message-ID. By default the code is unknown.
     *
     * <p>A store must not read a new email back to answer. In the application's transaction, that needs another privilege, causes
     * conflicts under SERIALIZABLE, and starts MySQL's snapshot.
     *
     * @param sharedId the id of all siblings if they will be combined, and otherwise null
     * @hidden
     */
    @Internal
    default AddedEmail addReturningCode(Connection connection, SiblingEmails siblings, @Nullable UUID sharedId)
            throws SQLException {
        return new AddedEmail(siblings.addTo(this, connection), Optional.empty());
    }

    /** Withdraws the email in the connection's transaction, unless it is in flight or finished. */
    boolean withdraw(Connection connection, UUID id) throws SQLException;

    /**
     * Checks, before sending starts, for privileges and settings that would stop it. An unavailable database passes.
     *
     * @throws IllegalStateException naming what to change
     */
    default void requireWritable() {}

    /** Returns the email, whether or not it is finished. */
    Optional<TrackedMail> find(UUID id);

    /** Returns all emails with this reference, oldest first. */
    List<TrackedMail> findByReference(UUID reference);

    /**
     * Makes a dead email due again, unless it has expired, is suppressed, was replaced by a later copy or has a later
     * email in its group. The same message to another recipient is not a later email.
     */
    boolean requeue(UUID id);

    /** Returns emails in any of the states, newest first, without their contents. */
    Page<TrackedMail> list(Set<MailState> states, Page.Request page);

    /** Ends the email without sending it, unless it is in flight or finished. */
    boolean discard(UUID id);

    /** Stops or resumes claims in all processes. */
    void setPaused(boolean paused);

    /** Allows emails to a suppressed address again, and returns whether it was suppressed. */
    boolean liftSuppression(EmailAddress address);

    /** Deletes the queued emails to this address, and removes the address from everything else. */
    void erase(EmailAddress address);
}
