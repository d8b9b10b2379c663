package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.ContentIds;
import dev.bookpost.smtp.outbox.payload.JsonFields;
import dev.bookpost.smtp.outbox.payload.Payloads;
import jakarta.mail.Address;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.simplejavamail.api.email.ContentTransferEncoding;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.api.email.Recipient;
import org.simplejavamail.email.EmailBuilder;

/** Composes the emails that applications enqueue through the library or {@code outbox_enqueue}. */
@NullMarked
public final class ApplicationComposer implements EmailComposer {

    /** Quotes inside JSON strings are escaped, so this can only match the field. */
    private static final Pattern HAS_MIME = Pattern.compile("\"mime\"\\s*:\\s*\"");

    /** These hold links or ids, in which nothing is decoded. */
    private static final Pattern STRUCTURED_HEADER =
            Pattern.compile("(?i)list-(?!id$).*|references|in-reply-to|content-id");

    /** {@link MessageContent} with Base64 decoded during parsing, which avoids several copies of a large email. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Decoded(
            @Nullable String from,
            @Nullable String fromName,
            @Nullable String replyTo,
            @Nullable String subject,
            @Nullable String text,
            @Nullable String html,
            List<MessageContent.Header> headers,
            List<DecodedFile> attachments,
            byte @Nullable [] mime) {}

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record DecodedFile(String name, String contentType, byte[] content) {}

    private final @Nullable EmailAddress sender;
    private final @Nullable String senderName;
    private final Map<EmailAddress, String> spellings;

    /** Takes the sender for emails that do not name their own. */
    public ApplicationComposer(@Nullable EmailAddress sender, @Nullable String senderName) {
        this(sender, senderName, Map.of());
    }

    /** Also takes how the default sender and Reply-To address were spelled, because an {@link EmailAddress} is in lower case. */
    public ApplicationComposer(
            @Nullable EmailAddress sender, @Nullable String senderName, Map<EmailAddress, String> spellings) {
        this.sender = sender;
        this.senderName = senderName;
        this.spellings = Map.copyOf(spellings);
    }

    @Override
    public String spellingOf(EmailAddress configured) {
        return spellings.getOrDefault(configured, configured.value());
    }

    private static Decoded decode(Mail mail) throws IOException {
        JsonFields message = Payloads.messageFields(Payloads.of(mail), Set.of("base64", "mime"));
        return new Decoded(
                message.string("from"),
                message.string("fromName"),
                message.string("replyTo"),
                message.string("subject"),
                message.string("text"),
                message.string("html"),
                Payloads.headersOf(message),
                message.list(
                        "attachments",
                        file -> new DecodedFile(
                                file.required("name", String.class),
                                file.required("contentType", String.class),
                                file.required("base64", byte[].class))),
                message.optional("mime", byte[].class));
    }

    @Override
    public Optional<MimeMessage> prebuilt(Mail mail) throws IOException, MessagingException {
        String payload = Payloads.of(mail);
        int start = payload.indexOf("\"mime\""); // much faster than the pattern
        if (start < 0 || !HAS_MIME.matcher(payload).find(start)) {
            return Optional.empty();
        }
        Decoded content = decode(mail);
        byte[] mime = content.mime();
        if (mime == null) {
            return Optional.empty();
        }
        MimeMessage message = new StoredMessage(mime);
        if (message.getFrom() == null) {
            Recipient from = senderOf(content);
            Address[] address = {new InternetAddress(from.getAddress(), from.getName(), UTF_8.name())};
            // setFrom would leave the name unencoded.
            message.setHeader("From", InternetAddress.toString(address, "From: ".length()));
        }
        return Optional.of(message);
    }

    @Override
    public EmailPopulatingBuilder describe(Mail mail) throws IOException {
        Decoded content = decode(mail);
        EmailPopulatingBuilder email = EmailBuilder.startingBlank()
                .from(senderOf(content))
                .withSubject(HeaderText.literal(content.subject()))
                .withPlainText(content.text())
                .withHTMLText(content.html())
                .fixingSentDate(Date.from(mail.dueAt()));
        String text = content.text();
        if (text != null && content.html() != null) {
            // This lets the email use EncodedBody. It stays in Base64 only where a provider compares repeated requests.
            email.withContentTransferEncoding(ContentTransferEncoding.BASE_64)
                    .withPlainText(TextEncoding.withCrLf(text));
        }
        if (content.replyTo() != null) {
            email.withReplyTo(Recipients.of(null, content.replyTo(), null));
        }
        addHeaders(email, content.headers());
        if (email.getRecipients().stream()
                .noneMatch(recipient -> Message.RecipientType.TO.equals(recipient.getType()))) {
            email.withRecipients(Recipients.of(
                    null, Payloads.envelopeOf(mail).spellingOf(mail.recipient()), Message.RecipientType.TO));
        }
        content.attachments().forEach(file -> addFile(email, file, content.html()));
        return email;
    }

    private static void addHeaders(EmailPopulatingBuilder email, List<MessageContent.Header> headers)
            throws IOException {
        for (MessageContent.Header header : headers) {
            switch (header.name()) {
                case "To" -> email.withRecipients(recipient(header.value(), Message.RecipientType.TO));
                case "Cc" -> email.withRecipients(recipient(header.value(), Message.RecipientType.CC));
                default -> {
                    boolean isText = !STRUCTURED_HEADER.matcher(header.name()).matches();
                    email.withHeader(header.name(), isText ? HeaderText.literal(header.value()) : header.value());
                }
            }
        }
    }

    private static Recipient recipient(String encoded, Message.RecipientType type) throws IOException {
        try {
            InternetAddress address = new InternetAddress(encoded);
            return Recipients.of(HeaderText.literal(address.getPersonal()), address.getAddress(), type);
        } catch (AddressException e) {
            throw new IOException("The " + type + " header is invalid", e);
        }
    }

    private static void addFile(EmailPopulatingBuilder email, DecodedFile file, @Nullable String html) {
        if (ContentIds.isInline(file.name(), html)) {
            email.withEmbeddedImage(file.name(), file.content(), file.contentType());
            return;
        }
        // Base64 keeps line endings as they are, but MIME does not allow it for attached messages.
        String type = file.contentType().matches("(?i)(message|multipart)/.*")
                ? "application/octet-stream"
                : file.contentType();
        email.withAttachment(file.name(), file.content(), type, null, ContentTransferEncoding.BASE_64);
    }

    private Recipient senderOf(Decoded content) throws IOException {
        if (content.from() != null) {
            return Recipients.of(HeaderText.literal(content.fromName()), content.from(), null);
        }
        if (sender == null) {
            throw new IOException("The email has no sender, and no default sender is configured");
        }
        return Recipients.of(HeaderText.literal(senderName), spellingOf(sender), null);
    }
}
