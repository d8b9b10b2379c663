package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.settings.SettingsFile;
import dev.bookpost.db.schema.MaintenanceTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/** The secret key that embedded mode keeps in its data directory. */
@NullMarked
final class SecretKeyFile {

    static final int MIN_LENGTH = 32;
    private static final String ENCRYPTED_PAYLOAD = "%oken\": \"enc:v1:%";

    private SecretKeyFile() {}

    static Path in(Path dataDir) {
        return dataDir.resolve("secret-key");
    }

    /** Never replaces an existing file, even a damaged one: queued emails may be encrypted with its key. */
    static String readOrCreate(Path dataDir) throws IOException {
        Path file = in(dataDir);
        if (!Files.exists(file)) {
            create(Files.createDirectories(dataDir), file);
        }
        String key = SettingsFile.readText(file).strip();
        if (key.length() < MIN_LENGTH) {
            throw new IOException("The key in " + file + " is shorter than " + MIN_LENGTH
                    + " characters. Restore the file from your copy, or delete it to generate a new key.");
        }
        return key;
    }

    /** An external database outlives the data directory, so a missing file does not prove that there is no key yet. */
    static void checkNewKeyIsSafe(DatabaseSettings settings) throws IOException {
        if (!settings.embedded && !settings.dataDir.isAbsolute()) {
            throw new IOException("There is no secret key. Set BOOKPOST_SECRET_KEY (openssl rand -hex 32), or set"
                    + " BOOKPOST_DATA_DIR to an absolute path where Bookpost can generate and keep one.");
        }
        if (hasEncryptedEmails(settings)) {
            throw new IOException("The database has encrypted emails, but "
                    + in(settings.dataDir).toAbsolutePath()
                    + " does not exist. Put the original key there or in BOOKPOST_SECRET_KEY. If it is lost, set"
                    + " a new key and discard those emails.");
        }
    }

    private static boolean hasEncryptedEmails(DatabaseSettings settings) throws IOException {
        String schema = settings.outboxSchema == null ? "" : MaintenanceTransaction.quote(settings.outboxSchema) + ".";
        String table = schema + "email_outbox";
        try (HikariDataSource pool = settings.pool();
                MaintenanceTransaction snapshot = MaintenanceTransaction.snapshot(pool)) {
            // Plain SQL, because the schema has not been migrated yet.
            return snapshot.exists("select where to_regclass(?) is not null", table)
                    && snapshot.exists("select from " + table + " where payload::text like ?", ENCRYPTED_PAYLOAD);
        } catch (SQLException e) {
            throw new IOException("Could not check the database for encrypted emails: " + e.getMessage(), e);
        }
    }

    private static void create(Path dataDir, Path file) throws IOException {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        Path draft = Files.createTempFile(dataDir, "secret-key", ".tmp"); // Readable only by its owner.
        try {
            Files.writeString(draft, HexFormat.of().formatHex(key) + "\n", StandardOpenOption.SYNC);
            Files.move(draft, file); // Fails if the file has appeared meanwhile.
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
