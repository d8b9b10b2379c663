package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Checks at startup that the secret key suits the emails that are already queued. */
@NullMarked
final class SecretKeyCheck {

    private static final String ENCRYPTED_PAYLOAD = "%oken\": \"enc:v1:%";

    /** Reads at most 1,000 small emails, so that a backlog does not delay the start. Rows from before V5 have no payload_bytes. */
    private static final String OLDEST_ENCRYPTED = """
            select id, payload::text
            from (select id, seq, payload from email_outbox
                  where coalesce(payload_bytes, pg_column_size(payload)) < 10000 order by seq limit 1000) oldest
            where payload::text like ? order by seq""";

    private SecretKeyCheck() {}

    /** An external database outlives the data directory, so a missing file does not prove that there is no key yet. */
    static void checkNewKeyIsSafe(DatabaseSettings settings) throws IOException {
        if (!settings.embedded && !settings.dataDir.isAbsolute()) {
            throw new IOException("There is no secret key. Set BOOKPOST_SECRET_KEY (openssl rand -hex 32), or set"
                    + " BOOKPOST_DATA_DIR to an absolute path where Bookpost can generate and keep one.");
        }
        if (hasEncryptedEmails(settings)) {
            throw new IOException("The database has encrypted emails, but "
                    + SecretKeyFile.in(settings.dataDir).toAbsolutePath()
                    + " does not exist. Put the original key there or in BOOKPOST_SECRET_KEY. If it is lost, set"
                    + " a new key and discard those emails.");
        }
    }

    /**
     * Warns if the cipher cannot read one of the booking service's 1,000 oldest small emails. The dispatcher notices a wrong key only when
     * such an email is due. For a reminder in a restored backup that can take days, and meanwhile new emails get the wrong key.
     */
    static void warnIfUnreadable(AesPayloadCipher cipher, DataSource database) {
        try {
            findUnreadable(cipher, database)
                    .ifPresent(id -> System.err.println("bookpost: Some waiting or dead emails, such as " + id
                            + ", were encrypted with a secret key that this process does not have. If you have just restored the"
                            + " database or changed the key, restart with the original key before new emails are queued."
                            + " If their key is lost, discard those emails. See docs/install.md#the-secret-key"));
        } catch (SQLException e) {
            System.err.println("bookpost: Could not check the secret key against the queued emails: " + e.getMessage());
        }
    }

    /** Returns the id of the oldest email that the cipher cannot read. */
    private static Optional<String> findUnreadable(AesPayloadCipher cipher, DataSource database) throws SQLException {
        try (MaintenanceTransaction transaction = MaintenanceTransaction.readOnlyWithTimeout(database);
                PreparedStatement query = transaction.connection().prepareStatement(OLDEST_ENCRYPTED)) {
            query.setString(1, ENCRYPTED_PAYLOAD);
            query.setFetchSize(20);
            try (ResultSet emails = query.executeQuery()) {
                while (emails.next()) {
                    if (cipher.decrypt(emails.getString("payload")).isEmpty()) {
                        return Optional.of(emails.getString("id"));
                    }
                }
                return Optional.empty();
            }
        }
    }

    private static boolean hasEncryptedEmails(DatabaseSettings settings) throws IOException {
        try (HikariDataSource pool = settings.pool();
                MaintenanceTransaction snapshot = MaintenanceTransaction.snapshot(pool)) {
            // Plain SQL, because the schema has not been migrated yet.
            return snapshot.hasTable("email_outbox")
                    && snapshot.exists("select from email_outbox where payload::text like ?", ENCRYPTED_PAYLOAD);
        } catch (SQLException e) {
            throw new IOException("Could not check the database for encrypted emails: " + e.getMessage(), e);
        }
    }
}
