package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.NewMessage;
import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email to one recipient. It needs a subject, and text or HTML. Each method changes and returns this object, and
 * throws {@link IllegalArgumentException} for invalid input.
 */
@NullMarked
public final class OutgoingEmail {

    private final EmailAddress recipient;
    private final List<MessageContent.Header> headers = new ArrayList<>();
    private final List<MessageContent.Attachment> attachments = new ArrayList<>();
    private long attachmentBytes;
    private @Nullable String from;
    private @Nullable String fromName;
    private @Nullable String replyTo;
    private @Nullable String subject;
    private @Nullable String text;
    private @Nullable String html;
    private @Nullable String mime;
    private @Nullable String reference;
    private @Nullable String group;
    private @Nullable String dedupKey;
    private String kind = "email";
    private @Nullable Instant dueAt;
    private @Nullable Instant expiresAt;
    private boolean bulk;

    private OutgoingEmail(EmailAddress recipient) {
        this.recipient = recipient;
    }

    /** Begins an email to one bare address, such as {@code ann@example.com}. */
    public static OutgoingEmail to(String recipient) {
        return new OutgoingEmail(EmailLimits.address("recipient", recipient));
    }

    /**
     * Returns one email for each To, Cc and Bcc recipient of a complete message of up to 8 MiB. Every copy shows the To
     * and Cc headers, and none has the Bcc header. Their content cannot be changed afterwards.
     */
    public static List<OutgoingEmail> copiesOf(MimeMessage message) throws IOException, MessagingException {
        List<EmailAddress> recipients = addresses("recipient", message.getAllRecipients());
        require(
                !recipients.isEmpty() && recipients.size() <= EmailLimits.MAX_RECIPIENTS,
                "A message must have 1 to 100 recipients");
        List<EmailAddress> senders = addresses("from", message.getFrom());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        message.saveChanges();
        message.writeTo(bytes, new String[] {"Bcc", "Resent-Bcc", "Content-Length"});
        require(bytes.size() <= EmailLimits.MAX_MIME_BYTES, "A message must be at most 8 MiB");
        String encoded = Base64.getEncoder().encodeToString(bytes.toByteArray());
        List<OutgoingEmail> copies = recipients.stream().map(OutgoingEmail::new).toList();
        for (OutgoingEmail copy : copies) {
            copy.mime = encoded;
            copy.from = senders.isEmpty() ? null : senders.getFirst().value();
        }
        return copies;
    }

    /** Replaces each group with its members. The common {@code undisclosed-recipients:;} has none. */
    private static List<EmailAddress> addresses(String field, Address @Nullable [] addresses)
            throws MessagingException {
        Set<EmailAddress> mailboxes = new LinkedHashSet<>();
        for (Address address : addresses == null ? new Address[0] : addresses) {
            if (!(address instanceof InternetAddress internet)) {
                throw new IllegalArgumentException(field + " must be an email address");
            }
            if (internet.isGroup()) {
                mailboxes.addAll(addresses(field, internet.getGroup(true)));
            } else {
                mailboxes.add(EmailLimits.address(field, internet.getAddress()));
            }
        }
        return List.copyOf(mailboxes);
    }

    /** Replaces the outbox's default sender. */
    public OutgoingEmail from(String address) {
        requireEditable();
        from = EmailLimits.address("from", address).value();
        fromName = null;
        return this;
    }

    /** Replaces the outbox's default sender, with a display name. */
    public OutgoingEmail from(String address, String name) {
        from(address);
        fromName = EmailLimits.line("name", name, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sets where replies go. */
    public OutgoingEmail replyTo(String address) {
        requireEditable();
        replyTo = EmailLimits.address("replyTo", address).value();
        return this;
    }

    /** Sets the subject: one line of up to 500 characters. */
    public OutgoingEmail subject(String subject) {
        requireEditable();
        this.subject = EmailLimits.line("subject", subject, EmailLimits.MAX_SUBJECT);
        return this;
    }

    /** Sets the plain-text body, of up to 1 MiB. */
    public OutgoingEmail text(String text) {
        requireEditable();
        this.text = EmailLimits.body("text", text);
        return this;
    }

    /** Sets the HTML body, of up to 1 MiB. It is sent as it is, so escape any text from users. */
    public OutgoingEmail html(String html) {
        requireEditable();
        this.html = EmailLimits.body("html", html);
        return this;
    }

    /** Adds one of up to 50 custom headers. */
    public OutgoingEmail header(String name, String value) {
        requireEditable();
        require(headers.size() < EmailLimits.MAX_HEADERS, "An email can have at most 50 custom headers");
        headers.add(EmailLimits.header(name, value));
        return this;
    }

    /** Adds one of up to 20 attachments, which can total 5 MiB. */
    public OutgoingEmail attach(String fileName, String contentType, byte[] content) {
        requireEditable();
        require(attachments.size() < EmailLimits.MAX_ATTACHMENTS, "An email can have at most 20 attachments");
        require(content.length > 0, "An attachment must not be empty");
        require(
                attachmentBytes + content.length <= EmailLimits.MAX_ATTACHMENT_BYTES,
                "Attachments must total at most 5 MiB");
        attachments.add(new MessageContent.Attachment(
                EmailLimits.line("fileName", fileName, EmailLimits.MAX_KEY),
                EmailLimits.contentType(contentType),
                Base64.getEncoder().encodeToString(content)));
        attachmentBytes += content.length;
        return this;
    }

    /** Sets a category for filters and metrics, such as {@code receipt}. Use only a few different ones. */
    public OutgoingEmail kind(String kind) {
        this.kind = EmailLimits.line("kind", kind, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sets what the email is about, such as {@code order:42}, so that you can look it up. */
    public OutgoingEmail reference(String reference) {
        this.reference = EmailLimits.line("reference", reference, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sends the emails of a group one at a time, in order if their transactions did not overlap. */
    public OutgoingEmail group(String group) {
        this.group = EmailLimits.line("group", group, EmailLimits.MAX_KEY);
        return this;
    }

    /** Makes a repeat with the same key return the first email's id, for as long as its history is kept. */
    public OutgoingEmail dedupKey(String dedupKey) {
        this.dedupKey = EmailLimits.line("dedupKey", dedupKey, EmailLimits.MAX_KEY);
        return this;
    }

    /** Schedules the email. A time in the past means now. */
    public OutgoingEmail dueAt(Instant time) {
        dueAt = EmailLimits.time("dueAt", time);
        return this;
    }

    /** Sets when the email is dropped if it has not been sent. */
    public OutgoingEmail expiresAt(Instant time) {
        expiresAt = EmailLimits.time("expiresAt", time);
        return this;
    }

    /** Gives this email low priority, so that other due emails are sent first. */
    public OutgoingEmail bulk() {
        bulk = true;
        return this;
    }

    private void requireEditable() {
        require(mime == null, "The content of a complete message cannot be changed");
    }

    /** Checks that the email is complete and returns a snapshot. Implementations of {@link MailOutbox} call this. */
    public NewMessage validated() {
        require(mime != null || subject != null, "subject is required");
        require(mime != null || text != null || html != null, "text or html is required");
        require(dueAt == null || expiresAt == null || expiresAt.isAfter(dueAt), "expiresAt must be after dueAt");
        MessageContent content =
                new MessageContent(from, fromName, replyTo, subject, text, html, headers, attachments, mime);
        return new NewMessage(recipient, content, kind, reference, group, dueAt, expiresAt, dedupKey, bulk);
    }
}
