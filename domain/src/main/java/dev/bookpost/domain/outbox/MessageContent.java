package dev.bookpost.domain.outbox;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email that an application wrote itself, as opposed to one that Bookpost renders from a template.
 *
 * @param mime a complete message in Base64, which replaces all other fields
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

    /** Stored payloads can leave out the lists. */
    public MessageContent {
        headers = List.copyOf(requireNonNullElse(headers, List.of()));
        attachments = List.copyOf(requireNonNullElse(attachments, List.of()));
    }

    /** Whether the HTML shows the attachment with this name as an inline image, by referring to {@code cid:name}. */
    public static boolean isInline(String name, @Nullable String html) {
        return html != null
                && html.contains("cid:" + name)
                && Pattern.compile("cid:" + Pattern.quote(name) + "(?=[\"')>\\s])")
                        .matcher(html)
                        .find();
    }

    /** A custom header, or the To or Cc header of an email with names or several recipients. */
    public record Header(String name, String value) {}

    /** An attached file, with its content in Base64. */
    public record Attachment(String name, String contentType, String base64) {}

    /** The stored form. Its only key tells it apart from the payloads of templates, whatever the email's kind. */
    public record Payload(MessageContent message) {}

    /** Whether the email's payload has this form. */
    public static boolean isPayloadOf(Mail mail) {
        return mail.contents().startsWith("{\"message\":");
    }
}
