package dev.bookpost.domain.outbox.contents;

import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An application's email in the form that is stored.
 *
 * @param message supplies everything but the payload
 * @param version a process may claim the email only if this is at most its {@link NewMail#VERSION}
 * @param contents a JSON object. It is encoded on demand, because a store may already have it under the content key
 * @param envelopeJson a JSON object with what concerns only this recipient
 * @param contentKey emails with the same key have the same contents, which a store should keep only once; null if no
 *     other email has them
 */
@NullMarked
public record EncodedEmail(
        NewMessage message,
        int version,
        Supplier<String> contents,
        String envelopeJson,
        @Nullable UUID contentKey) {

    /** Returns what a claim must return as the email's contents: one object with the members of both parts, in order. */
    public String payload() {
        return merge(contents.get(), envelopeJson);
    }

    /** Like {@link #payload}, for a store that has kept the two parts apart. */
    public static String merge(String shared, String envelopeJson) {
        return envelopeJson.equals("{}")
                ? shared
                : shared.substring(0, shared.length() - 1) + "," + envelopeJson.substring(1);
    }
}
