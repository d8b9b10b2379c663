package dev.bookpost.persistence.outbox.postgres;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.persistence.jdbc.CallerSavepoint;
import dev.bookpost.persistence.jdbc.QualifiedNames;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores an application's emails on its own connection. */
@NullMarked
final class MessageInserts {

    private final String store;
    private final String share;
    private final String keepSubject;
    private final TrackedInserts tracked;

    /** Names are qualified, because even SET LOCAL would affect the caller's own SQL. */
    MessageInserts(@Nullable String schema, Supplier<Origin> origin) {
        tracked = new TrackedInserts(schema, origin);
        store = "select " + QualifiedNames.of(schema, "outbox_store")
                + "(?, ?::jsonb, ?, ?, ?, ?, ?, ?, ?, ?, ?::uuid)";
        share = "select " + QualifiedNames.of(schema, "outbox_share") + "(?, ?::jsonb)";
        keepSubject = "update " + QualifiedNames.of(schema, "email_outbox")
                + " set subject = ? where id = any (?::uuid[]) and subject is null and enqueued_at = now()";
    }

    /** A plain insert is quicker than the function, which is left to find the original of a duplicate. */
    UUID insert(CallerSavepoint connection, EncodedEmail email) throws SQLException {
        UUID contentId = storeSharedContents(connection, email);
        Optional<TrackingCode> inserted = tracked.insertIfNew(connection, email, contentId);
        return inserted.isPresent() ? inserted.get().emailId() : store(connection, email, contentId);
    }

    AddedEmail insertReturningCode(CallerSavepoint connection, EncodedEmail email, @Nullable UUID sharedId)
            throws SQLException {
        UUID contentId = storeSharedContents(connection, email);
        Optional<TrackingCode> inserted = tracked.insertIfNew(connection, email, contentId);
        if (inserted.isPresent()) {
            return AddedEmail.inserted(inserted.get(), sharedId);
        }
        UUID original = store(connection, email, contentId); // also deletes the duplicate's contents
        return AddedEmail.of(original, tracked.codeOfOriginal(connection, original, sharedId != null));
    }

    /** Stores the contents unless a sibling has, and returns their id. Returns null if the email shares none. */
    private @Nullable UUID storeSharedContents(CallerSavepoint connection, EncodedEmail email) throws SQLException {
        UUID key = email.contentKey();
        if (key == null) {
            return null;
        }
        UUID existing = share(connection, key, null);
        return existing != null
                ? existing
                : share(connection, key, email.contents().get());
    }

    private UUID store(CallerSavepoint connection, EncodedEmail email, @Nullable UUID contentId) throws SQLException {
        NewMessage message = email.message();
        try (PreparedStatement statement = connection.prepareStatement(store)) {
            statement.setString(1, message.recipient().value());
            statement.setString(2, contentId == null ? email.payload() : email.envelopeJson());
            statement.setString(3, message.kind());
            statement.setString(4, message.reference());
            statement.setString(5, message.group());
            statement.setObject(6, inUtc(message.dueAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setObject(7, inUtc(message.expiresAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setString(8, message.dedupKey());
            statement.setBoolean(9, message.bulk());
            statement.setInt(10, email.version());
            statement.setObject(11, contentId, Types.OTHER);
            return requireNonNull(idFrom(statement));
        }
    }

    /** Sets the subject of emails that this transaction has stored. The original of a duplicate is neither changed nor locked. */
    void keepSubject(CallerSavepoint connection, List<UUID> ids, String subject) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(keepSubject)) {
            statement.setString(1, subject);
            statement.setString(2, ids.stream().map(UUID::toString).collect(Collectors.joining(",", "{", "}")));
            statement.executeUpdate();
        }
    }

    /** Takes the first email with its contents, which are deleted again if it is a duplicate. */
    boolean wasDuplicate(CallerSavepoint connection, EncodedEmail first) throws SQLException {
        UUID key = first.contentKey();
        return first.message().dedupKey() != null && key != null && share(connection, key, null) == null;
    }

    private @Nullable UUID share(CallerSavepoint connection, UUID key, @Nullable String contents) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(share)) {
            statement.setObject(1, key);
            statement.setString(2, contents);
            return idFrom(statement);
        }
    }

    private static @Nullable UUID idFrom(PreparedStatement statement) throws SQLException {
        try (ResultSet result = statement.executeQuery()) {
            result.next();
            return result.getObject(1, UUID.class);
        }
    }

    static @Nullable OffsetDateTime inUtc(@Nullable Instant time) {
        return time == null ? null : time.atOffset(ZoneOffset.UTC);
    }
}
