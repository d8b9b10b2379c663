package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.EncodedEmail;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.domain.outbox.internal.storage.AddedEmail;
import dev.bookpost.domain.outbox.internal.storage.KeptSubjects;
import dev.bookpost.domain.outbox.internal.storage.SiblingEmails;
import dev.bookpost.smtp.outbox.internal.Subjects;
import jakarta.mail.internet.MimeMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Encodes the siblings of a validated email, and stores them in the application's transaction. */
@NullMarked
record EmailWriter(LibraryStore store, EmailEncoder encoder, LibraryWiring wiring, boolean keepsSubjects) {
    /** Returns the id of the first sibling. */
    UUID add(Connection connection, OutgoingEmail email, List<Submission> submissions, Map<String, String> trace)
            throws SQLException {
        List<EncodedEmail> encoded =
                submissions.stream().map(each -> encoder.encode(each, trace)).toList();
        EncodedEmail first = encoded.getFirst();
        boolean keepsSubject =
                keepsSubjects && !submissions.getFirst().envelope().sensitive();
        SiblingEmails siblings = new SiblingEmails(encoded, keepsSubject ? subjectOf(first) : null);
        Optional<MimeMessage> original = email.messageAwaitingId();
        if (original.isEmpty()) {
            return siblings.addTo(store, connection);
        }
        MessageIds ids = new MessageIds(wiring.sending());
        AddedEmail added = store.addReturningCode(
                connection, siblings, ids.sharedId(first, submissions.getFirst().envelope()));
        ids.writeTo(original.get(), first, added);
        return added.id();
    }

    private @Nullable String subjectOf(EncodedEmail email) {
        return Subjects.of(email.message().content())
                .map(subject -> new KeptSubjects(wiring.key()).encode(subject))
                .orElse(null);
    }
}
