package dev.bookpost.domain.outbox;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The contents of an email that an application enqueued. An email that was enqueued as a complete message has only
 * {@code mime} and {@code from}.
 *
 * @param from the sender's address, or null if the default sender is added when the email is sent
 * @param fromName the sender's display name, or null
 * @param replyTo the email's own Reply-To address, or null
 * @param subject the subject as plain text; null only for a complete message
 * @param text the plain-text body, or null
 * @param html the HTML body, or null
 * @param headers the custom headers, after any To and Cc headers. The list is unmodifiable
 * @param attachments the files and inline images. The list is unmodifiable
 * @param mime a complete message in Base64, which is sent instead of the other fields, or null
 */
@NullMarked
public record MessageContent(
        @Nullable String from,
        @Nullable String fromName,
        @Nullable String replyTo,
        @Nullable String subject,
        @Nullable String text,
        @Nullable String html,
        List<Header> headers,
        List<Attachment> attachments,
        @Nullable String mime) {

    /** Copies the lists. A null list becomes an empty one, because stored emails can leave them out. */
    public MessageContent {
        headers = List.copyOf(requireNonNullElse(headers, List.of()));
        attachments = List.copyOf(requireNonNullElse(attachments, List.of()));
    }

    /**
     * A custom header, or the To or Cc header of an email with names or several recipients.
     *
     * @param name the name, without a colon
     * @param value the text after the colon
     */
    public record Header(String name, String value) {}

    /**
     * An attached file, or an inline image if the HTML refers to {@code cid:} and its name.
     *
     * @param name the file name
     * @param contentType the MIME type, such as {@code application/pdf}
     * @param base64 the file's bytes in Base64
     */
    public record Attachment(String name, String contentType, String base64) {}

    /** Whether an application enqueued the email, so that it has such contents. The booking service's emails do not. */
    public static boolean isPayloadOf(Mail mail) {
        return mail.contents().startsWith("{\"message\":");
    }
}
