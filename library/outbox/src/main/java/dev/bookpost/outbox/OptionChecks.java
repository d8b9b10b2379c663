package dev.bookpost.outbox;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Checks values that are given to the builder, and throws {@link IllegalArgumentException} for invalid ones. */
@NullMarked
final class OptionChecks {
    private static final int MIN_KEY_LENGTH = 32;

    /** Reads a file that an option names. */
    interface Loader<T> {
        T load() throws IOException;
    }

    private OptionChecks() {}

    static <T> T read(Loader<T> file) {
        try {
            return file.load();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static URI webhook(URI url) {
        EmailLimits.require(
                url.getHost() != null && List.of("http", "https").contains(String.valueOf(url.getScheme())),
                "The alert webhook must be an http or https URL");
        return url;
    }

    static String secretKey(String key) {
        EmailLimits.require(
                key.length() >= MIN_KEY_LENGTH,
                // Someone who has only forgotten the variable must not generate another key.
                key.startsWith("${")
                        ? "The secret key is an unresolved ${...} placeholder. Set that variable to your key of at least 32 characters"
                        : "The secret key must have at least 32 characters. Generate one with: openssl rand -hex 32");
        return key;
    }
}
