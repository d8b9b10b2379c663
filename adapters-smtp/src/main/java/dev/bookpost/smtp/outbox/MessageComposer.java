package dev.bookpost.smtp.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.Date;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.simplejavamail.api.email.ContentTransferEncoding;
import org.simplejavamail.api.email.EmailPopulatingBuilder;
import org.simplejavamail.api.email.Recipient;
import org.simplejavamail.email.EmailBuilder;

/** Composes the emails that applications enqueue through the library or {@code outbox_enqueue}. */
@NullMarked
public final class MessageComposer implements EmailComposer {

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
    private static final Session SESSION = Session.getInstance(new Properties());

    private final @Nullable EmailAddress sender;
    private final @Nullable String senderName;

    /** Takes the sender for emails that do not name their own. */
    public MessageComposer(@Nullable EmailAddress sender, @Nullable String senderName) {
        this.sender = sender;
        this.senderName = senderName;
    }

    /** Reads the stored payload of an email. */
    public static MessageContent read(Mail mail) throws IOException {
        if (!MessageContent.isPayloadOf(mail)) {
            throw new IOException("Emails of kind " + mail.kind() + " need another composer");
        }
        return JSON.readValue(mail.contents(), MessageContent.Payload.class).message();
    }

    /** Returns the payload as it is stored. */
    public static String write(MessageContent content) {
        return JSON.valueToTree(new MessageContent.Payload(content)).toString();
    }

    @Override
    public Optional<MimeMessage> prebuilt(Mail mail) throws IOException, MessagingException {
        MessageContent content = read(mail);
        String mime = content.mime();
        if (mime == null) {
            return Optional.empty();
        }
        MimeMessage message = new MimeMessage(
                SESSION, new ByteArrayInputStream(Base64.getDecoder().decode(mime)));
        if (message.getFrom() == null) {
            Recipient from = senderOf(content);
            message.setFrom(new InternetAddress(from.getAddress(), from.getName(), UTF_8.name()));
        }
        return Optional.of(message);
    }

    @Override
    public EmailPopulatingBuilder describe(Mail mail) throws IOException {
        MessageContent content = read(mail);
        EmailPopulatingBuilder email = EmailBuilder.startingBlank()
                .from(senderOf(content))
                .to(new Recipient(null, mail.recipient(), Message.RecipientType.TO))
                .withSubject(content.subject())
                .withPlainText(content.text())
                .withHTMLText(content.html())
                .fixingSentDate(Date.from(mail.dueAt()));
        String text = content.text();
        if (text != null && content.html() != null) {
            // Base64 lets the email use EncodedBody. Unlike the default encoding, it does not convert line endings.
            email.withContentTransferEncoding(ContentTransferEncoding.BASE_64)
                    .withPlainText(text.replaceAll("\r\n?|\n", "\r\n"));
        }
        if (content.replyTo() != null) {
            email.withReplyTo(new Recipient(null, content.replyTo(), null));
        }
        content.headers().forEach(header -> email.withHeader(header.name(), header.value()));
        for (MessageContent.Attachment file : content.attachments()) {
            // Base64 keeps line endings as they are, but MIME does not allow it for attached messages.
            String type = file.contentType().matches("(?i)(message|multipart)/.*")
                    ? "application/octet-stream"
                    : file.contentType();
            email.withAttachment(
                    file.name(),
                    Base64.getDecoder().decode(file.base64()),
                    type,
                    null,
                    ContentTransferEncoding.BASE_64);
        }
        return email;
    }

    private Recipient senderOf(MessageContent content) throws IOException {
        if (content.from() != null) {
            return new Recipient(content.fromName(), content.from(), null);
        }
        if (sender == null) {
            throw new IOException("The email has no sender, and no default sender is configured");
        }
        return new Recipient(senderName, sender.value(), null);
    }
}
