package dev.bookpost.domain.outbox;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a captured email. An encrypted message has no text, and one that cannot be parsed has only its source.
 *
 * @param email its id, recipient and subject
 * @param text the plain-text body, or null if it has none
 * @param html the HTML body, or null if it has none. It is not sanitised
 * @param attachments its attached files and inline images
 * @param source the MIME message that a mail server would have received
 */
@NullMarked
public record CapturedMessage(
        CapturedEmail email,
        @Nullable String text,
        @Nullable String html,
        List<Attachment> attachments,
        byte[] source) {

    /**
     * An attached file or an inline image.
     *
     * @param name the file name
     * @param contentType the MIME type, such as {@code application/pdf}
     * @param contentId what the HTML refers to after {@code cid:}, without angle brackets; null unless it is an inline
     *     image
     * @param content the decoded bytes
     */
    public record Attachment(
            String name, String contentType, @Nullable String contentId, byte[] content) {}
}
