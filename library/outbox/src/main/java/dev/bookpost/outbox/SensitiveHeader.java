package dev.bookpost.outbox;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The header that marks an email as {@linkplain OutgoingEmail#sensitive sensitive}. It is never sent. */
@NullMarked
final class SensitiveHeader {

    static final String NAME = "X-Bookpost-Sensitive";

    private SensitiveHeader() {}

    /** Any value but {@code false} counts, because a mistyped one must not leave a reset link in the database. */
    static boolean isSet(@Nullable String value) {
        return value != null && !value.strip().equalsIgnoreCase("false");
    }
}
