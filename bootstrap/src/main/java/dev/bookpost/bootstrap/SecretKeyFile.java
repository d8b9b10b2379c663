package dev.bookpost.bootstrap;

import dev.bookpost.bootstrap.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/** The secret key that the service keeps in its data directory, unless one is set. */
@NullMarked
final class SecretKeyFile {

    static final int MIN_LENGTH = 32;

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
