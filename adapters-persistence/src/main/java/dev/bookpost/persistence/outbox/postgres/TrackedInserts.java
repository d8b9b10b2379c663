package dev.bookpost.persistence.outbox.postgres;

import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.contents.StoredCodes;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.persistence.jdbc.CallerSavepoint;
import dev.bookpost.persistence.jdbc.QualifiedNames;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the code of an email that is added on PostgreSQL. The function {@code outbox_store} neither takes nor returns an email's
 * secret, so this inserts the same row as it does, with a secret chosen here.
 */
@NullMarked
final class TrackedInserts {
    private final Supplier<Origin> origin;
    private final List<String> readTables;
    private final String insert;
    private final String insertWithKey;
    private final String readCodes;

    TrackedInserts(@Nullable String schema, Supplier<Origin> origin) {
        this.origin = origin;
        UnaryOperator<String> table = name -> QualifiedNames.of(schema, name);
        insert = """
                insert into %s (recipient, payload, kind, reference_text, group_key, due_at, next_attempt_at, expires_at,
                                bulk, version, content_id, id, reference, tracking_id, origin, locale)
                select ?::text, ?::jsonb, ?::text, ?::text, ?::text, greatest(?::timestamptz, now()), greatest(?::timestamptz, now()),
                       ?::timestamptz, ?::boolean, ?::int, ?::uuid, ?::uuid, ?::uuid, ?::uuid, ?::text, 'en'
                """.formatted(table.apply("email_outbox"));
        // One statement, so that a failure cannot leave the key without its email. It waits for a concurrent holder of
        // the key.
        insertWithKey =
                "with reserved as (insert into %s values (?, ?::uuid) on conflict do nothing returning 1) %s from reserved"
                        .formatted(table.apply("email_dedup"), insert);
        readTables = Stream.of("email_outbox", "email_delivery", "email_history")
                .map(table)
                .toList();
        readCodes = """
                select tracking_id, case when content_id is not null then payload::text end from %s where id = ?
                union all
                select tracking_id, (select provider_id from %s where email_id = sent.id) from %s sent where id = ?
                limit 1""".formatted(readTables.toArray());
    }

    /** Returns the email's code, or nothing if its deduplication key is taken. */
    Optional<TrackingCode> insertIfNew(CallerSavepoint connection, EncodedEmail email, @Nullable UUID contentId)
            throws SQLException {
        NewMessage message = email.message();
        UUID id = UUID.randomUUID();
        UUID secret = UUID.randomUUID();
        String key = message.dedupKey();
        String reference = message.reference();
        try (PreparedStatement statement = connection.prepareStatement(key == null ? insert : insertWithKey)) {
            int index = 1;
            if (key != null) {
                statement.setString(index++, key);
                statement.setObject(index++, id);
            }
            statement.setString(index++, message.recipient().value());
            statement.setString(index++, contentId == null ? email.payload() : email.envelopeJson());
            statement.setString(index++, message.kind());
            statement.setString(index++, reference);
            statement.setString(index++, message.group());
            statement.setObject(index++, MessageInserts.inUtc(message.dueAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setObject(index++, MessageInserts.inUtc(message.dueAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setObject(index++, MessageInserts.inUtc(message.expiresAt()), Types.TIMESTAMP_WITH_TIMEZONE);
            statement.setBoolean(index++, message.bulk());
            statement.setInt(index++, email.version());
            statement.setObject(index++, contentId, Types.OTHER);
            statement.setObject(index++, id);
            statement.setObject(index++, reference == null ? id : References.toId(reference));
            statement.setObject(index++, secret);
            statement.setString(index, origin.get().id());
            if (statement.executeUpdate() == 0) {
                return Optional.empty();
            }
        }
        return Optional.of(new TrackingCode(id, secret));
    }

    /** Reads the history too, because the original of a duplicate may have been sent. */
    Optional<TrackingCode> codeOfOriginal(CallerSavepoint connection, UUID id, boolean isShared) throws SQLException {
        if (!isSafeToRead(connection)) {
            return Optional.empty();
        }
        try (PreparedStatement statement = connection.prepareStatement(readCodes)) {
            statement.setObject(1, id);
            statement.setObject(2, id);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                Optional<UUID> secret = Optional.ofNullable(row.getObject(1, UUID.class));
                return StoredCodes.sharedIn(isShared ? row.getString(2) : null)
                        .or(() -> secret.map(own -> new TrackingCode(id, own)));
            }
        }
    }

    /** Under SERIALIZABLE, a read would conflict with other transactions' enqueues. */
    private boolean isSafeToRead(CallerSavepoint connection) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement("select current_setting('transaction_isolation') <> 'serializable'"
                        + " and has_table_privilege(to_regclass(?), 'select')".repeat(readTables.size()))) {
            for (int i = 0; i < readTables.size(); i++) {
                statement.setString(i + 1, readTables.get(i));
            }
            try (ResultSet row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }
}
