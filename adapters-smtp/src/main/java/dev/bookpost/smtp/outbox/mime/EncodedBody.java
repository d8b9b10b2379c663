package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.AttachmentResource;
import org.simplejavamail.api.email.ContentTransferEncoding;
import org.simplejavamail.api.email.EmailPopulatingBuilder;

/**
 * The one shortcut around Simple Java Mail: a body with text and HTML is encoded and joined here, and the Mailer builds only
 * the headers. The library's search for embedded images, and building and writing the parts, take about half of a send.
 * Every email that needs more than this, such as an encoded file name, is left entirely to the library.
 *
 * @param type the Content-Type
 * @param otherHeaders further header lines of a nested part, each ending in CRLF
 * @param content in chunks, so that nesting copies nothing
 * @param hasLeadingDot whether a line starts with a dot, which SMTP must escape
 */
@NullMarked
record EncodedBody(String type, String otherHeaders, List<byte[]> content, boolean hasLeadingDot) {
    /** Neither Base64 nor quoted-printable can produce this. */
    private static final String BOUNDARY_PREFIX = "=_bookpost_";

    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.-]{1,40}");
    private static final Pattern PLAIN_TYPE = Pattern.compile("(image|application)/[\\w.+-]+");
    private static final byte[] CRLF = {'\r', '\n'};

    /**
     * Replaces the body of the email with a placeholder and returns it, or changes nothing if it does not qualify.
     *
     * @param keepsBase64 whether its texts stay in Base64, instead of each getting its {@link TextEncoding}
     */
    static Optional<EncodedBody> takeFrom(EmailPopulatingBuilder email, boolean keepsBase64) throws IOException {
        if (!qualifies(email)) {
            return Optional.empty();
        }
        EncodedBody body = alternatives(email, keepsBase64);
        if (!email.getEmbeddedImages().isEmpty()) {
            body = multipart(
                    "related",
                    ";\r\n\ttype=\"multipart/alternative\"",
                    withFiles(body, email.getEmbeddedImages(), Part.INLINE));
        }
        if (!email.getAttachments().isEmpty()) {
            body = multipart("mixed", "", withFiles(body, email.getAttachments(), Part.ATTACHMENT));
        }
        email.clearPlainText().clearHTMLText().clearEmbeddedImages().clearAttachments();
        if (email.getTextCalendar() == null) {
            email.withPlainText("-");
        }
        return Optional.of(body);
    }

    private static boolean qualifies(EmailPopulatingBuilder email) {
        return email.getContentTransferEncoding() == ContentTransferEncoding.BASE_64
                && email.getText() != null
                && email.getTextHTML() != null
                && email.getEmailToForward() == null
                && email.getDkimConfig() == null
                && email.getSmimeSigningConfig() == null
                && email.getSmimeEncryptionConfig() == null
                && email.getEmbeddedImages().stream().allMatch(EncodedBody::isPlain)
                && email.getAttachments().stream().allMatch(EncodedBody::isPlain);
    }

    private static boolean isPlain(AttachmentResource file) {
        return file.getName() != null
                && file.getDescription() == null
                && PLAIN_NAME.matcher(file.getName()).matches()
                && PLAIN_TYPE.matcher(file.getDataSource().getContentType()).matches();
    }

    private static EncodedBody alternatives(EmailPopulatingBuilder email, boolean keepsBase64) {
        List<EncodedBody> parts = new ArrayList<>();
        parts.add(text("text/plain", requireNonNull(email.getText()), keepsBase64));
        parts.add(text("text/html", requireNonNull(email.getTextHTML()), keepsBase64));
        String calendar = email.getTextCalendar();
        if (calendar != null) {
            parts.add(text("text/calendar; method=\"" + email.getCalendarMethod() + "\"", calendar, keepsBase64));
        }
        return multipart("alternative", "", parts);
    }

    private static List<EncodedBody> withFiles(EncodedBody first, List<AttachmentResource> files, String disposition)
            throws IOException {
        List<EncodedBody> parts = new ArrayList<>(List.of(first));
        for (AttachmentResource file : files) {
            String headers = "Content-Disposition: " + disposition + "; filename=" + file.getName() + "\r\n";
            if (disposition.equals(Part.INLINE)) {
                headers += "Content-ID: <" + file.getName() + ">\r\n";
            }
            try (InputStream content = file.getDataSource().getInputStream()) {
                parts.add(encode(
                        file.getDataSource().getContentType() + "; name=" + file.getName(),
                        headers,
                        content.readAllBytes(),
                        TextEncoding.BASE64,
                        false));
            }
        }
        return parts;
    }

    private static EncodedBody text(String type, String text, boolean keepsBase64) {
        String lines = keepsBase64 ? text : TextEncoding.withCrLf(text);
        byte[] bytes = lines.getBytes(UTF_8);
        TextEncoding encoding = keepsBase64 ? TextEncoding.BASE64 : TextEncoding.of(bytes);
        if (encoding == TextEncoding.SEVEN_BIT && lines.contains(BOUNDARY_PREFIX)) {
            encoding = TextEncoding.QUOTED_PRINTABLE;
        }
        boolean hasLeadingDot = encoding == TextEncoding.SEVEN_BIT && (lines.startsWith(".") || lines.contains("\n."));
        return encode(type + "; charset=\"UTF-8\"", "", bytes, encoding, hasLeadingDot);
    }

    private static EncodedBody encode(
            String type, String headers, byte[] content, TextEncoding encoding, boolean hasLeadingDot) {
        return new EncodedBody(
                type,
                headers + "Content-Transfer-Encoding: " + encoding.header + "\r\n",
                List.of(encoding.encode(content)),
                hasLeadingDot);
    }

    private static EncodedBody multipart(String subtype, String parameters, List<EncodedBody> parts) {
        String boundary = BOUNDARY_PREFIX + subtype;
        List<byte[]> content = new ArrayList<>();
        String delimiter = "--" + boundary;
        for (EncodedBody part : parts) {
            String head = delimiter + "\r\nContent-Type: " + part.type() + "\r\n" + part.otherHeaders() + "\r\n";
            content.add(head.getBytes(UTF_8));
            content.addAll(part.content());
            content.add(CRLF);
        }
        content.add((delimiter + "--\r\n").getBytes(UTF_8));
        return new EncodedBody(
                "multipart/" + subtype + ";\r\n\tboundary=\"" + boundary + "\"" + parameters,
                "",
                content,
                parts.stream().anyMatch(EncodedBody::hasLeadingDot));
    }

    /** Puts this body in place of the placeholder, in a message whose changes have been saved. */
    void restoreIn(MimeMessage message) throws MessagingException {
        message.setDataHandler(new EncodedBodyHandler(this));
        message.setHeader("Content-Type", type);
    }
}
