package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.ContentIds;
import dev.bookpost.domain.outbox.providers.ComposedEmails.Attachment;
import dev.bookpost.domain.outbox.providers.ComposedEmails.Parts;
import jakarta.mail.Header;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePart;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Takes a message apart into one text, one HTML body and attachments. Any further body becomes an attachment. */
@NullMarked
public final class MessageParts {

    private static final int MAX_DEPTH = 20;
    private static final String CALENDAR = "text/calendar";

    /** These lose their meaning unless the message keeps its structure. */
    private static final Pattern INDIVISIBLE =
            Pattern.compile("multipart/(signed|encrypted|report)|application/(x-)?pkcs7-mime");

    /** The provider writes these itself. A signature would not match the message that it builds. */
    private static final Pattern REBUILT_HEADER = Pattern.compile(
            "(?i)(resent-)?(to|cc|bcc)|from|sender|reply-to|subject|date|return-path|mime-version|dkim-signature"
                    + "|content-(?!language$).*");

    /** Postmark's API takes these as fields, in which it decodes nothing. */
    private static final Pattern TEXT_FIELD = Pattern.compile("(?i)x-pm-(tag|metadata-.+)");

    private static final Map<String, String> EXTENSIONS = Map.of(
            CALENDAR,
            ".ics",
            "text/plain",
            ".txt",
            "text/html",
            ".html",
            "message/rfc822",
            ".eml",
            "application/pdf",
            ".pdf",
            "image/png",
            ".png",
            "image/jpeg",
            ".jpg",
            "image/gif",
            ".gif",
            "image/webp",
            ".webp",
            "image/svg+xml",
            ".svg");

    private final List<Attachment> attachments = new ArrayList<>();
    private final List<Attachment> invitations = new ArrayList<>();
    private @Nullable String text;
    private @Nullable String html;

    private final boolean opensSigned;

    private MessageParts(boolean opensSigned) {
        this.opensSigned = opensSigned;
    }

    /** Returns nothing if the message cannot be taken apart without damage. */
    static Optional<Parts> of(MimeMessage message, String recipient) throws IOException, MessagingException {
        return read(message, recipient, new MessageParts(false));
    }

    /** Also takes a signed message or a report apart, because it is only shown. */
    public static Optional<Parts> forDisplay(MimeMessage message, String recipient)
            throws IOException, MessagingException {
        return read(message, recipient, new MessageParts(true));
    }

    private static Optional<Parts> read(MimeMessage message, String recipient, MessageParts parts)
            throws IOException, MessagingException {
        if (!parts.collect(message, 0)) {
            return Optional.empty();
        }
        parts.invitations.forEach(parts::addInvitation);
        return Optional.of(new Parts(
                Mailboxes.format((InternetAddress) message.getFrom()[0]),
                Mailboxes.recipient(message, recipient),
                Mailboxes.replyTo(message),
                Mailboxes.text(requireNonNullElse(message.getSubject(), "")),
                parts.text,
                parts.html,
                headersOf(message),
                List.copyOf(parts.attachments)));
    }

    private static List<MessageContent.Header> headersOf(MimeMessage message) throws IOException, MessagingException {
        List<MessageContent.Header> headers = new ArrayList<>();
        for (Header header : Collections.list(message.getAllHeaders())) {
            if (!REBUILT_HEADER.matcher(header.getName()).matches()) {
                String value = MimeUtility.unfold(header.getValue());
                boolean isText = TEXT_FIELD.matcher(header.getName()).matches();
                headers.add(new MessageContent.Header(
                        header.getName(), isText ? Mailboxes.text(MimeUtility.decodeText(value)) : value));
            }
        }
        return headers;
    }

    private boolean collect(MimePart part, int depth) throws IOException, MessagingException {
        ContentType type = new ContentType(part.getContentType());
        String baseType = type.getBaseType().toLowerCase(Locale.ROOT);
        if (!opensSigned
                && INDIVISIBLE.matcher(baseType).matches()
                && (depth == 0 || baseType.startsWith("multipart/"))) {
            return false;
        }
        if (!baseType.startsWith("multipart/")) {
            add(part, type, baseType);
            return true;
        }
        if (depth == MAX_DEPTH) {
            throw new MessagingException("The message has more than " + MAX_DEPTH + " levels of parts");
        }
        Multipart children = new MimeMultipart(part.getDataHandler().getDataSource());
        for (int i = 0; i < children.getCount(); i++) {
            if (!collect(withUtf8Headers((MimePart) children.getBodyPart(i)), depth + 1)) {
                return false;
            }
        }
        return true;
    }

    /** Jakarta Mail writes a part's unencoded headers, such as a file name, in UTF-8, but reads them as ISO 8859-1. */
    private static MimePart withUtf8Headers(MimePart part) throws MessagingException {
        for (Header header : Collections.list(part.getAllHeaders())) {
            byte[] bytes = header.getValue().getBytes(ISO_8859_1);
            String decoded = new String(bytes, UTF_8);
            if (decoded.length() < bytes.length && Arrays.equals(decoded.getBytes(UTF_8), bytes)) {
                part.setHeader(header.getName(), decoded);
            }
        }
        return part;
    }

    private void add(MimePart part, ContentType type, String baseType) throws IOException, MessagingException {
        byte[] content;
        try (InputStream decoded = part.getInputStream()) {
            content = decoded.readAllBytes();
        }
        boolean isAttached = Part.ATTACHMENT.equalsIgnoreCase(part.getDisposition());
        String name = fileName(part);
        boolean isBody = !isAttached && name == null;
        if (isBody && text == null && baseType.equals("text/plain")) {
            text = new String(content, charsetOf(type));
        } else if (isBody && html == null && baseType.equals("text/html")) {
            html = new String(content, charsetOf(type));
        } else if (isBody && baseType.equals(CALENDAR)) {
            invitations.add(new Attachment("invite.ics", withoutName(type, baseType), null, content));
        } else {
            String madeUp = "attachment-" + (attachments.size() + 1) + EXTENSIONS.getOrDefault(baseType, "");
            attachments.add(new Attachment(
                    requireNonNullElse(name, madeUp),
                    withoutName(type, baseType),
                    inlineId(part, isAttached),
                    content));
        }
    }

    /** Emails carry an invitation both inline and as a file. Two files would show it twice. */
    private void addInvitation(Attachment invitation) {
        for (int i = 0; i < attachments.size(); i++) {
            Attachment file = attachments.get(i);
            if (Arrays.equals(file.content(), invitation.content())) {
                attachments.set(i, new Attachment(file.name(), invitation.contentType(), null, file.content()));
                return;
            }
        }
        attachments.add(invitation);
    }

    private @Nullable String inlineId(MimePart part, boolean isAttached) throws MessagingException {
        String header = part.getContentID();
        if (header == null) {
            return null;
        }
        String id = header.strip().replaceAll("^<|>$", "");
        return !isAttached || ContentIds.isInline(id, html) || ContentIds.isUsedIn(html, id) ? id : null;
    }

    private static @Nullable String fileName(MimePart part) throws IOException, MessagingException {
        String name = part.getFileName();
        // A name that was encoded as in RFC 2231 is decoded already, whatever it looks like now.
        boolean hasEncodedWords =
                HeaderText.looksEncoded(part.getHeader("Content-Disposition", " ") + part.getContentType());
        return name != null && hasEncodedWords ? MimeUtility.decodeText(name) : name;
    }

    /** Undeclared text that is not ASCII is most often UTF-8. */
    private static Charset charsetOf(ContentType type) {
        String name = type.getParameter("charset");
        return name == null || name.equalsIgnoreCase("us-ascii")
                ? UTF_8
                : Charset.forName(MimeUtility.javaCharset(name));
    }

    private static String withoutName(ContentType type, String baseType) {
        // application/ics only keeps mail clients from showing an invitation twice, and is not a registered type.
        StringBuilder kept = new StringBuilder(baseType.equals("application/ics") ? CALENDAR : baseType);
        for (String parameter : List.of("charset", "method")) {
            String value = type.getParameter(parameter);
            if (value != null && value.matches("[\\w.:-]+")) {
                kept.append("; ").append(parameter).append('=').append(value);
            }
        }
        return kept.toString();
    }
}
