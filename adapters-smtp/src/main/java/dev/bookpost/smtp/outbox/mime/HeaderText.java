package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Protects text that looks like an encoded word of RFC 2047. Jakarta Mail leaves all ASCII text as it is, so mail
 * clients would decode it and show something else.
 */
@NullMarked
public final class HeaderText {

    private static final Pattern ENCODED_WORD = Pattern.compile("=\\?[^?]*\\?[bBqQ]\\?");

    /** At most 39 bytes, so that an encoded word fits on a line together with the header's name. */
    private static final Pattern CHUNK = Pattern.compile("\\p{ASCII}{10,39}|.{1,9}", Pattern.DOTALL);

    private HeaderText() {}

    /** Returns whether a mail client might decode part of the text. */
    public static boolean looksEncoded(String text) {
        return text.contains("=?") && ENCODED_WORD.matcher(text).find();
    }

    /** Returns a subject, display name or other unstructured value in a form that clients show as the given text. */
    public static @Nullable String literal(@Nullable String text) {
        if (text == null || !looksEncoded(text)) {
            return text;
        }
        return CHUNK.matcher(text)
                .results()
                .map(chunk -> Base64.getEncoder().encodeToString(chunk.group().getBytes(UTF_8)))
                .collect(Collectors.joining("?= =?UTF-8?B?", "=?UTF-8?B?", "?="));
    }
}
