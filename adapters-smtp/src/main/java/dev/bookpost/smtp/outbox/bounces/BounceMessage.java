package dev.bookpost.smtp.outbox.bounces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.bounces.MimeSplitter.Part;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An incoming message, split into its explanation, its machine-readable report and the original that it quotes. */
@NullMarked
final class BounceMessage {

    /** Reports and headers come first, so the rest of a long part is not read, nor are later parts of its kind. */
    private static final int MAX_PART_BYTES = 64 * 1024;

    /** An invalid byte, or an escape sequence of ISO 2022. */
    private static final Pattern NOT_UTF_8 = Pattern.compile("\\x{FFFD}|\\e\\$");

    private final Part message;
    private final StringBuilder explanation = new StringBuilder();
    private final StringBuilder report = new StringBuilder();
    private final StringBuilder original = new StringBuilder();
    private Charset explanationCharset = UTF_8;

    BounceMessage(byte[] source) throws TooComplexException {
        MimeSplitter splitter = new MimeSplitter(source);
        message = splitter.message();
        try {
            collect(splitter, message);
        } catch (IOException | MessagingException e) { // many servers produce broken MIME
            explanation.append(read(message.rawContent(), UTF_8));
        }
    }

    private void collect(MimeSplitter splitter, Part part) throws IOException, MessagingException, TooComplexException {
        String type =
                part.getContentType().toLowerCase(Locale.ROOT).split(";", 2)[0].strip();
        if (type.startsWith("multipart/")) {
            for (Part child : splitter.split(part)) {
                collect(splitter, child);
            }
        } else if (type.matches("message/(.*delivery-status|feedback-report)")) {
            append(report, part, charsetOfReport(part));
        } else if (type.matches("message/.*|text/rfc822-headers?")) {
            append(original, part, UTF_8);
        } else if (type.startsWith("text/")) {
            explanationCharset = charsetOf(part, UTF_8);
            append(explanation, part, explanationCharset);
        }
    }

    private static void append(StringBuilder text, Part part, Charset charset) throws IOException, MessagingException {
        if (text.length() < MAX_PART_BYTES) {
            text.append(read(part.getInputStream(), charset));
        }
    }

    /** A report should be in UTF-8, but some servers write it like their explanation, such as in EUC-KR or ISO-2022-JP. */
    private Charset charsetOfReport(Part part) throws IOException, MessagingException {
        Charset declared = charsetOf(part, explanationCharset);
        boolean keepsAscii = new String("Status".getBytes(UTF_8), declared).equals("Status");
        return keepsAscii
                        && NOT_UTF_8.matcher(read(part.getInputStream(), UTF_8)).find()
                ? declared
                : UTF_8;
    }

    private static Charset charsetOf(Part part, Charset fallback) {
        try {
            return Charset.forName(
                    MimeUtility.javaCharset(new ContentType(part.getContentType()).getParameter("charset")));
        } catch (MessagingException | IllegalArgumentException missingOrUnknown) {
            return fallback;
        }
    }

    /** Returns the start of a part, with LF line endings and an empty line at the end. */
    private static String read(InputStream content, Charset charset) {
        try (content) {
            String text = new String(content.readNBytes(MAX_PART_BYTES), charset);
            return text.lines().map(String::stripTrailing).collect(Collectors.joining("\n", "", "\n\n"));
        } catch (IOException undecodable) {
            return "";
        }
    }

    String header(String name) throws MessagingException {
        String values = requireNonNullElse(message.getHeader(name, ","), "");
        return values.substring(0, Math.min(values.length(), MimeSplitter.MAX_HEADER_LENGTH));
    }

    String subject() throws MessagingException {
        return decode(header("Subject"));
    }

    /** Decodes the encoded words (RFC 2047) in a field. */
    static String decode(String field) {
        try {
            return MimeUtility.decodeText(field);
        } catch (UnsupportedEncodingException unknownCharset) {
            return field;
        }
    }

    /** Returns when the reporting server got the email, or else when it wrote the report, which can be days later. */
    @Nullable
    Instant timeOfAttempt() throws MessagingException {
        Instant arrival = parseDate(field(report(), "Arrival-Date"));
        return arrival != null ? arrival : parseDate(header("Date"));
    }

    /** A date without a time zone is refused, because it could be wrong by half a day. */
    private static @Nullable Instant parseDate(String text) {
        String date = text.replaceFirst("\\(.*", "").replaceAll("\\s+", " ").strip();
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from);
        } catch (DateTimeException unreadable) {
            return null;
        }
    }

    String explanation() {
        return explanation.toString();
    }

    String report() {
        return report.toString();
    }

    String original() {
        return original.toString();
    }

    List<TrackingCode> trackingCodes() throws MessagingException {
        return TrackingCode.findIn(
                String.join("\n", original, report, explanation, header("In-Reply-To"), header("References")));
    }

    /** Returns a field of a block in header syntax, or an empty string. */
    static String field(String block, String name) throws MessagingException {
        InternetHeaders fields =
                new InternetHeaders(new ByteArrayInputStream(block.strip().getBytes(UTF_8)), true);
        return requireNonNullElse(fields.getHeader(name, null), "")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
