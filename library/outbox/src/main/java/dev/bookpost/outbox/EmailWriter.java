package dev.bookpost.outbox;

import dev.bookpost.application.outbox.provisional.ProvisionalMessage;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.KeptSubjects;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.persistence.jdbc.SessionProbe;
import dev.bookpost.smtp.outbox.mime.Subjects;
import dev.bookpost.wiring.outbox.ProviderChoice;
import jakarta.mail.internet.MimeMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Validates an email, encodes its siblings, and stores them in the application's transaction. */
@NullMarked
final class EmailWriter {

    private final OutboxStore store;
    private final LibraryWiring wiring;
    private final boolean keepsSubjects;
    private final EmailEncoder encoder;
    private final ManySiblingsHint manySiblings;

    EmailWriter(OutboxStore store, LibraryWiring wiring, boolean keepsSubjects) {
        this.store = store;
        this.wiring = wiring;
        this.keepsSubjects = keepsSubjects;
        encoder = new EmailEncoder(wiring.sending(), wiring.cipher());
        ProviderChoice choice = wiring.sending().providers();
        manySiblings = new ManySiblingsHint(
                choice.usesPlainMailServer() && !choice.options().combinedRecipients());
    }

    /** Returns the id of the first sibling. */
    UUID enqueue(Connection connection, OutgoingEmail email) throws SQLException {
        return add(connection, email, email.submissions(), false).id();
    }

    /** Stores the siblings without taking their deduplication keys. */
    ProvisionalMessage enqueueProvisional(Connection connection, OutgoingEmail email) throws SQLException {
        List<Submission> submissions = email.submissions();
        AddedEmail added = add(
                connection,
                email,
                submissions.stream().map(Submission::withKeyPending).toList(),
                true);
        NewMessage first = submissions.getFirst().message();
        return new ProvisionalMessage(
                Stream.concat(Stream.of(added.id()), added.siblings().stream()).toList(),
                submissions.stream()
                        .flatMap(each -> Stream.ofNullable(each.message().dedupKey()))
                        .toList(),
                first.dueAt(),
                first.expiresAt());
    }

    private AddedEmail add(
            Connection connection, OutgoingEmail email, List<Submission> submissions, boolean needsAllIds)
            throws SQLException {
        if (!new SessionProbe(connection).isInTransaction()) {
            throw new IllegalStateException(
                    "The connection is in auto-commit mode, so the email would be sent even if your"
                            + " other changes fail. Call setAutoCommit(false), and enqueue on the connection that makes them."
                            + " With JTA, use a pool that joins the transaction, and turn off its default auto-commit.");
        }
        submissions.forEach(manySiblings::onEnqueue);
        OutboxTracing tracing = wiring.tracing();
        return tracing == null
                ? add(connection, email, submissions, needsAllIds, Map.of())
                : tracing.enqueue(
                        submissions.getFirst().message().kind(),
                        trace -> add(connection, email, submissions, needsAllIds, trace));
    }

    private AddedEmail add(
            Connection connection,
            OutgoingEmail email,
            List<Submission> submissions,
            boolean needsAllIds,
            Map<String, String> trace)
            throws SQLException {
        List<EncodedEmail> encoded =
                submissions.stream().map(each -> encoder.encode(each, trace)).toList();
        EncodedEmail first = encoded.getFirst();
        boolean keepsSubject =
                keepsSubjects && !submissions.getFirst().envelope().sensitive();
        SiblingEmails siblings = new SiblingEmails(encoded, keepsSubject ? subjectOf(first) : null);
        Optional<MimeMessage> original = email.messageAwaitingId();
        if (original.isEmpty() && !needsAllIds) {
            return AddedEmail.of(store.add(connection, siblings), Optional.empty());
        }
        MessageIds ids = new MessageIds(wiring.sending());
        AddedEmail added = store.addReturningCode(
                connection, siblings, ids.sharedId(first, submissions.getFirst().envelope()));
        original.ifPresent(message -> ids.writeTo(message, first, added));
        return added;
    }

    private @Nullable String subjectOf(EncodedEmail email) {
        return Subjects.of(email.message().content())
                .map(subject -> new KeptSubjects(wiring.key()).encode(subject))
                .orElse(null);
    }
}
