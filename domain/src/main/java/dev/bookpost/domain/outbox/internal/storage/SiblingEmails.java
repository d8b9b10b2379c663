package dev.bookpost.domain.outbox.internal.storage;

import dev.bookpost.domain.outbox.EncodedEmail;
import dev.bookpost.domain.outbox.LibraryStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The siblings of one message that are to be stored, each for one recipient.
 *
 * @param keptSubject as in {@link LibraryStore#addWithSubject}, or null to keep none
 */
@NullMarked
public record SiblingEmails(
        List<EncodedEmail> emails, @Nullable String keptSubject) {
    /** Stores them with the simplest method that fits, and returns the id of the first. */
    public UUID addTo(LibraryStore store, Connection connection) throws SQLException {
        if (keptSubject != null) {
            return store.addWithSubject(connection, emails, keptSubject);
        }
        return emails.size() == 1 ? store.add(connection, emails.getFirst()) : store.addCopies(connection, emails);
    }
}
