package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.NewMessage;
import dev.bookpost.domain.outbox.internal.Envelope;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email. It needs a subject, and text or HTML. Each method changes and returns this object, and
 * throws {@link IllegalArgumentException} for invalid input.
 */
@NullMarked
public final class OutgoingEmail {

    private final Mailbox recipient;
    private final List<Mailbox> copyRecipients = new ArrayList<>();
    private final List<MessageContent.Header> ccHeaders = new ArrayList<>();
    private final List<MessageContent.Header> headers = new ArrayList<>();
    private final List<MessageContent.Attachment> attachments = new ArrayList<>();
    private long attachmentBytes;
    private @Nullable String from;
    private @Nullable String fromName;
    private @Nullable String replyTo;
    private @Nullable String subject;
    private @Nullable String text;
    private @Nullable String html;
    private @Nullable CompleteMessage complete;
    private @Nullable UUID completeKey;
    private @Nullable String envelopeFrom;
    private @Nullable String reference;
    private @Nullable String group;
    private @Nullable String dedupKey;
    private String kind = "email";
    private @Nullable Instant dueAt;
    private @Nullable Instant expiresAt;
    private boolean bulk;
    private boolean retriesRefused;

    private OutgoingEmail(Mailbox recipient) {
        this.recipient = recipient;
    }

    /** Begins an email to one bare address, such as {@code ann@example.com}. */
    public static OutgoingEmail to(String recipient) {
        return new OutgoingEmail(Mailbox.of("recipient", recipient));
    }

    /** Begins an email to an address with a display name. */
    public static OutgoingEmail to(String recipient, String name) {
        return new OutgoingEmail(Mailbox.of("recipient", recipient).named(name));
    }

    /**
     * Returns one email for each To, Cc and Bcc recipient of a complete message of up to 8 MiB. Every copy shows the To
     * and Cc headers, and none has the Bcc header. Their content cannot be changed afterwards. It is stored once
     * for all copies that are enqueued in the same transaction.
     */
    public static List<OutgoingEmail> copiesOf(MimeMessage message) throws IOException, MessagingException {
        CompleteMessage complete = CompleteMessage.of(message);
        UUID key = complete.recipients().size() > 1 ? UUID.randomUUID() : null;
        return complete.recipients().stream()
                .map(recipient -> copyOf(complete, recipient, key))
                .toList();
    }

    /** Like {@link #copiesOf}, but returns one email with all the recipients, so that an option applies to them together. */
    public static OutgoingEmail of(MimeMessage message) throws IOException, MessagingException {
        CompleteMessage complete = CompleteMessage.of(message);
        OutgoingEmail email = copyOf(complete, complete.recipients().getFirst(), null);
        complete.recipients().stream().skip(1).forEach(email.copyRecipients::add);
        return email;
    }

    private static OutgoingEmail copyOf(CompleteMessage complete, Mailbox recipient, @Nullable UUID key) {
        OutgoingEmail copy = new OutgoingEmail(recipient);
        copy.complete = complete;
        copy.completeKey = key;
        copy.from = complete.from();
        Optional.ofNullable(complete.envelopeFrom())
                .filter(address -> !address.isEmpty())
                .ifPresent(copy::envelopeFrom);
        return copy;
    }

    /** Adds a Cc recipient, who gets a separately tracked email. An email can have 100 recipients in all. */
    public OutgoingEmail cc(String address) {
        return cc(Mailbox.of("cc", address));
    }

    /** Adds a Cc recipient with a display name. */
    public OutgoingEmail cc(String address, String name) {
        return cc(Mailbox.of("cc", address).named(name));
    }

    private OutgoingEmail cc(Mailbox mailbox) {
        addRecipient(mailbox);
        ccHeaders.add(mailbox.asHeader("Cc"));
        return this;
    }

    /** Adds a recipient whom no header shows. */
    public OutgoingEmail bcc(String address) {
        addRecipient(Mailbox.of("bcc", address));
        return this;
    }

    private void addRecipient(Mailbox mailbox) {
        requireEditable();
        require(copyRecipients.size() + 1 < EmailLimits.MAX_RECIPIENTS, "An email can have at most 100 recipients");
        if (recipients().noneMatch(other -> other.address().equals(mailbox.address()))) {
            copyRecipients.add(mailbox);
        }
    }

    private Stream<Mailbox> recipients() {
        return Stream.concat(Stream.of(recipient), copyRecipients.stream());
    }

    /** Sets where this email's bounces go. With {@code <>}, there are none. */
    public OutgoingEmail envelopeFrom(String address) {
        envelopeFrom = address.equals(Envelope.NO_SENDER)
                ? address
                : Mailbox.of("envelopeFrom", address.replaceFirst("^<(.*)>$", "$1"))
                        .spelling();
        return this;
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

    /** Adds one of up to 20 attachments, which can total 5 MiB. It is an inline image if the HTML has {@code cid:fileName}. */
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

    /**
     * Tries the address even if it is suppressed because a mail server once said that it does not exist. Acceptance then
     * lifts the suppression. An address that has bounced or is on a provider's suppression list is still not tried.
     */
    public OutgoingEmail retryRefusedAddress() {
        retriesRefused = true;
        return this;
    }

    private void requireEditable() {
        require(complete == null, "The content of a complete message cannot be changed");
    }

    /** Checks that the email is complete, and returns a snapshot of the email to its first recipient. */
    public NewMessage validated() {
        return submissions().getFirst().message();
    }

    /** Like {@link #validated}, but returns the email to each recipient. Implementations of {@link MailOutbox} call this. */
    public List<NewMessage> validatedCopies() {
        return submissions().stream().map(Submission::message).toList();
    }

    List<Submission> submissions() {
        require(complete != null || subject != null, "subject is required");
        require(complete != null || text != null || html != null, "text or html is required");
        require(dueAt == null || expiresAt == null || expiresAt.isAfter(dueAt), "expiresAt must be after dueAt");
        String mime = complete == null ? null : complete.base64();
        MessageContent content =
                new MessageContent(from, fromName, replyTo, subject, text, html, allHeaders(), attachments, mime);
        UUID contentKey = copyRecipients.isEmpty() ? completeKey : UUID.randomUUID();
        return recipients()
                .map(mailbox -> submission(mailbox, content, contentKey))
                .toList();
    }

    private List<MessageContent.Header> allHeaders() {
        List<MessageContent.Header> all = new ArrayList<>();
        if (complete == null && (recipient.name() != null || !copyRecipients.isEmpty())) {
            all.add(recipient.asHeader("To"));
        }
        all.addAll(ccHeaders);
        all.addAll(headers);
        return all;
    }

    private Submission submission(Mailbox mailbox, MessageContent content, @Nullable UUID contentKey) {
        // A given key cannot contain a line break, so the key of a copy never equals one.
        String key = dedupKey == null || mailbox.equals(recipient)
                ? dedupKey
                : dedupKey + "\n" + mailbox.address().value();
        return new Submission(
                new NewMessage(mailbox.address(), content, kind, reference, group, dueAt, expiresAt, key, bulk),
                new Envelope(
                        mailbox.ownSpelling(),
                        envelopeFrom,
                        complete != null && complete.hasOwnId(),
                        retriesRefused,
                        Map.of()),
                contentKey);
    }
}
