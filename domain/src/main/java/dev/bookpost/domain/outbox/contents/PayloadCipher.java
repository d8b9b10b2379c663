package dev.bookpost.domain.outbox.contents;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Protects the secrets in a payload while it is stored. Secrets are JSON strings whose name ends in "token". */
@NullMarked
public interface PayloadCipher {

    /** Returns the JSON with its secrets encrypted. */
    String encrypt(String json);

    /** Returns the JSON with its secrets readable, or nothing if they were encrypted with another key. */
    Optional<String> decrypt(String json);

    /** Edits the JSON of an application's message. An encrypted one is decrypted for the edit, and encrypted again. */
    String editMessage(String json, UnaryOperator<String> edit);
}
