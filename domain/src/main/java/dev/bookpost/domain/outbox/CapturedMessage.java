package dev.bookpost.domain.outbox;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a captured email. A signed or encrypted message, or one that cannot be parsed, has only its source.
 *
 * @param source the MIME message that a mail server would have received
 */
@NullMarked
public record CapturedMessage(
        CapturedEmail email,
        @Nullable String text,
        @Nullable String html,
        List<Attachment> attachments,
        byte[] source) {

    /** An attached file, or an inline image if it has a {@code contentId}, which has no angle brackets. */
    public record Attachment(
            String name, String contentType, @Nullable String contentId, byte[] content) {}
}
