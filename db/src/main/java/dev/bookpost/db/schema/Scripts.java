package dev.bookpost.db.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Reads the SQL scripts that ship with Bookpost. */
@NullMarked
public final class Scripts {

    private Scripts() {}

    /** Returns the text of a class path resource. */
    public static String read(String resource) {
        try (InputStream script = Scripts.class.getResourceAsStream("/" + resource)) {
            return new String(Objects.requireNonNull(script, resource).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
