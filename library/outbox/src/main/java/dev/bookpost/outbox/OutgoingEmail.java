package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.contents.NewMessage;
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
 * An email to pass to {@link MailOutbox#enqueue}. Begin with {@link #to(String)}, and add a subject and a text or HTML
 * body.
 *
 * <p>Each method changes and returns this object, which is not thread-safe. Changes after {@code enqueue} do not affect
 * the stored email.
 *
 * <p>Invalid input causes an {@link IllegalArgumentException}. An address must be a single bare address, with only
 * ASCII before the {@code @}. Names, kinds, references, groups and keys must be one line of 1 to 200 characters, and
 * times must be in the years 1970 to 9999.
 *
 * <p>A complete message, or all attachments together, can take a twentieth of the heap, up to 25 MiB. Any heap allows a
 * message of 8 MiB, or attachments of 5 MiB.
 *
 * <p>An email's addresses are sent as you spelled them, and so are the builder's {@code from} and {@code replyTo}.
 * Recipients are tracked, suppressed and erased in lower case.
 *
 * <p>An address that a mail server has refused before is tried again, and acceptance lifts its suppression. One that has
 * bounced, or is on a provider's suppression list, is not tried.
 */
@NullMarked
public final class OutgoingEmail {

    private final Mailbox recipient;
    private final List<Mailbox> otherRecipients = new ArrayList<>();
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
    private boolean sensitive;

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
     * Returns one email for each To, Cc and Bcc recipient of a complete message. Every copy shows the To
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

    /**
     * Returns one email for all To, Cc and Bcc recipients of a complete message, which can have 1,000 recipients.
     * You can set options such as {@link #kind} and {@link #dueAt} on it, but cannot change its content or
     * recipients. Use {@link #copiesOf} to set options for each recipient.
     *
     * <p>Unless the message has its own Message-ID, enqueueing gives it the one that its first recipient will receive.
     */
    public static OutgoingEmail of(MimeMessage message) throws IOException, MessagingException {
        CompleteMessage complete = CompleteMessage.of(message);
        OutgoingEmail email = copyOf(complete, complete.recipients().getFirst(), null);
        complete.recipients().stream().skip(1).forEach(email.otherRecipients::add);
        return email;
    }

    private static OutgoingEmail copyOf(CompleteMessage complete, Mailbox recipient, @Nullable UUID key) {
        OutgoingEmail email = new OutgoingEmail(recipient);
        email.complete = complete;
        email.completeKey = key;
        email.sensitive = complete.isSensitive();
        email.from = complete.from();
        Optional.ofNullable(complete.envelopeFrom())
                .filter(address -> !address.isEmpty())
                .ifPresent(email::envelopeFrom);
        return email;
    }

    /** Adds a Cc recipient, who gets a separately tracked email. An email can have 1,000 recipients in all. */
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

    /** Adds a recipient whom no header shows, and who gets a separately tracked email. */
    public OutgoingEmail bcc(String address) {
        addRecipient(Mailbox.of("bcc", address));
        return this;
    }

    private void addRecipient(Mailbox mailbox) {
        requireEditable();
        require(otherRecipients.size() + 1 < EmailLimits.MAX_RECIPIENTS, "An email can have at most 1,000 recipients");
        if (recipients().noneMatch(other -> other.address().equals(mailbox.address()))) {
            otherRecipients.add(mailbox);
        }
    }

    private Stream<Mailbox> recipients() {
        return Stream.concat(Stream.of(recipient), otherRecipients.stream());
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
        from = Mailbox.of("from", address).spelling();
        fromName = null;
        return this;
    }

    /** Replaces the outbox's default sender, with a display name. */
    public OutgoingEmail from(String address, String name) {
        from(address);
        fromName = EmailLimits.line("name", name, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sets the Reply-To address, instead of the outbox's {@linkplain MailOutboxBuilder#replyTo default}. */
    public OutgoingEmail replyTo(String address) {
        requireEditable();
        replyTo = Mailbox.of("replyTo", address).spelling();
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

    /**
     * Adds one of up to 50 custom headers. The address, subject, date, message id and MIME headers are reserved.
     *
     * @param name up to 76 letters, digits, hyphens or underscores
     * @param value one line of up to 900 characters
     */
    public OutgoingEmail header(String name, String value) {
        requireEditable();
        require(headers.size() < EmailLimits.MAX_HEADERS, "An email can have at most 50 custom headers");
        MessageContent.Header header = EmailLimits.header(name, value);
        if (name.equalsIgnoreCase(SensitiveHeader.NAME)) {
            sensitive |= SensitiveHeader.isSet(value);
        } else {
            IgnoredHeaders.check(name);
            headers.add(header);
        }
        return this;
    }

    /**
     * Adds one of up to 20 attachments. It is an inline image if the HTML refers to
     * {@code cid:fileName}.
     *
     * @param contentType a MIME type, such as {@code application/pdf} or {@code text/csv; charset=utf-8}
     * @param content the file, which is copied and must not be empty
     */
    public OutgoingEmail attach(String fileName, String contentType, byte[] content) {
        requireEditable();
        require(attachments.size() < EmailLimits.MAX_ATTACHMENTS, "An email can have at most 20 attachments");
        require(content.length > 0, "An attachment must not be empty");
        int limit = EmailLimits.SIZES.maxAttachmentBytes();
        if (attachmentBytes + content.length > limit) {
            throw new IllegalArgumentException("Attachments must total " + EmailLimits.SIZES.describe(limit));
        }
        attachments.add(new MessageContent.Attachment(
                EmailLimits.line("fileName", fileName, EmailLimits.MAX_KEY),
                EmailLimits.contentType(contentType),
                Base64.getEncoder().encodeToString(content)));
        attachmentBytes += content.length;
        return this;
    }

    /**
     * Sets a category for filters and metrics, such as {@code receipt}. The default is {@code email}. Use only a few
     * different ones, because each becomes a metric tag.
     */
    public OutgoingEmail kind(String kind) {
        this.kind = EmailLimits.line("kind", kind, EmailLimits.MAX_KEY);
        return this;
    }

    /**
     * Sets what the email is about, such as {@code order:42}, for {@link MailOutbox#findByReference}. Many emails can
     * have the same reference.
     */
    public OutgoingEmail reference(String reference) {
        this.reference = EmailLimits.line("reference", reference, EmailLimits.MAX_KEY);
        return this;
    }

    /**
     * Puts the email in a group, whose emails are sent one at a time and in the order in which they were enqueued.
     * Neither is guaranteed if their transactions overlapped. An email that is scheduled or waiting for a retry holds
     * up the later ones.
     */
    public OutgoingEmail group(String group) {
        this.group = EmailLimits.line("group", group, EmailLimits.MAX_KEY);
        return this;
    }

    /**
     * Makes enqueueing idempotent. A repeat with the same key adds nothing and returns the first email's id, for as
     * long as that email's {@linkplain MailOutboxBuilder#retention history is kept}. Concurrent transactions with the
     * same key wait for each other.
     */
    public OutgoingEmail dedupKey(String dedupKey) {
        this.dedupKey = EmailLimits.line("dedupKey", dedupKey, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sets the earliest time at which the email is sent. By default, or with a time in the past, it is due at once. */
    public OutgoingEmail dueAt(Instant time) {
        dueAt = EmailLimits.time("dueAt", time);
        return this;
    }

    /**
     * Sets the time after which the email ends as {@code EXPIRED} instead of being sent, as a verification code should.
     * It must be after {@link #dueAt}. By default an email does not expire.
     */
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
     * Marks an email that holds a secret, such as a code or a reset link. Neither its {@linkplain MailOutboxBuilder#keepContents contents} nor
     * its {@linkplain MailOutboxBuilder#keepSubjects subject} is kept. The header {@code X-Bookpost-Sensitive: true} does the same, and is not sent.
     */
    public OutgoingEmail sensitive() {
        sensitive = true;
        return this;
    }

    private void requireEditable() {
        require(complete == null, "The content of a complete message cannot be changed");
    }

    /** Returns the application's message, if this is the email to its first recipient and the outbox chooses its Message-ID. */
    Optional<MimeMessage> messageAwaitingId() {
        return Optional.ofNullable(complete)
                .filter(message ->
                        !message.hasOwnId() && message.recipients().getFirst().equals(recipient))
                .map(CompleteMessage::original);
    }

    List<Submission> submissions() {
        require(complete != null || subject != null, "subject is required");
        require(complete != null || text != null || html != null, "text or html is required");
        require(dueAt == null || expiresAt == null || expiresAt.isAfter(dueAt), "expiresAt must be after dueAt");
        String mime = complete == null ? null : complete.base64();
        MessageContent content =
                new MessageContent(from, fromName, replyTo, subject, text, html, allHeaders(), attachments, mime);
        UUID contentKey = otherRecipients.isEmpty() ? completeKey : UUID.randomUUID();
        return recipients()
                .map(mailbox -> submission(mailbox, content, contentKey))
                .toList();
    }

    private List<MessageContent.Header> allHeaders() {
        List<MessageContent.Header> all = new ArrayList<>();
        if (complete == null && (recipient.name() != null || !otherRecipients.isEmpty())) {
            all.add(recipient.asHeader("To"));
        }
        all.addAll(ccHeaders);
        all.addAll(headers);
        return all;
    }

    boolean isDueAfter(Instant time) {
        return dueAt != null && dueAt.isAfter(time);
    }

    private Submission submission(Mailbox mailbox, MessageContent content, @Nullable UUID contentKey) {
        // A given key cannot contain a line break, so the key of a sibling never equals one.
        String key = dedupKey == null || mailbox.equals(recipient)
                ? dedupKey
                : dedupKey + "\n" + mailbox.address().value();
        return new Submission(
                new NewMessage(mailbox.address(), content, kind, reference, group, dueAt, expiresAt, key, bulk),
                new Envelope(
                        mailbox.ownSpelling(),
                        envelopeFrom,
                        complete != null && complete.hasOwnId(),
                        true,
                        sensitive,
                        contentKey,
                        Map.of()),
                contentKey);
    }
}
