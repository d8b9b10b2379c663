package dev.bookpost.smtp.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.TrackingCode;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import jakarta.mail.util.SharedByteArrayInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An incoming message, split into its explanation, its machine-readable report and the original that it quotes. */
@NullMarked
final class BounceMessage {

    private static final int MAX_PARTS = 100;

    /** Reports and headers come first, so the rest of a long part is not read. */
    private static final int MAX_PART_BYTES = 64 * 1024;

    /** Anybody can write to the mailbox, and matching patterns against a huge header would take hours. */
    private static final int MAX_HEADER_LENGTH = 4_096;

    private static final Session SESSION = Session.getInstance(new Properties());

    private final MimeMessage message;
    private final StringBuilder explanation = new StringBuilder();
    private final StringBuilder report = new StringBuilder();
    private final StringBuilder original = new StringBuilder();
    private int parts;

    BounceMessage(byte[] source) throws MessagingException, BounceParser.LimitException {
        message = new MimeMessage(SESSION, new SharedByteArrayInputStream(source));
        try {
            collect(message, 1);
        } catch (BounceParser.LimitException e) {
            throw e;
        } catch (IOException | MessagingException e) { // many servers produce broken MIME
            explanation.append(read(message.getRawInputStream(), UTF_8));
        }
    }

    private void collect(Part part, int depth) throws IOException, MessagingException {
        parts++;
        if (depth > BounceParser.MAX_DEPTH || parts > MAX_PARTS) {
            throw new BounceParser.LimitException(
                    "The message has more than " + BounceParser.MAX_DEPTH + " levels or " + MAX_PARTS + " parts.");
        }
        String type =
                part.getContentType().toLowerCase(Locale.ROOT).split(";", 2)[0].strip();
        if (type.startsWith("multipart/") && part.getContent() instanceof Multipart multipart) {
            for (int i = 0; i < multipart.getCount(); i++) {
                collect(multipart.getBodyPart(i), depth + 1);
            }
        } else if (type.matches("message/(.*delivery-status|feedback-report)")) {
            report.append(read(part.getInputStream(), UTF_8));
        } else if (type.matches("message/.*|text/rfc822-headers?")) {
            original.append(read(part.getInputStream(), UTF_8));
        } else if (type.startsWith("text/") && explanation.length() < MAX_PART_BYTES) {
            explanation.append(read(part.getInputStream(), charsetOf(part)));
        }
    }

    private static Charset charsetOf(Part part) {
        try {
            return Charset.forName(
                    MimeUtility.javaCharset(new ContentType(part.getContentType()).getParameter("charset")));
        } catch (MessagingException | IllegalArgumentException missingOrUnknown) {
            return UTF_8;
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
        return shortened(message.getHeader(name, ","));
    }

    String subject() throws MessagingException {
        return shortened(message.getSubject());
    }

    private static String shortened(@Nullable String header) {
        return header == null ? "" : header.substring(0, Math.min(header.length(), MAX_HEADER_LENGTH));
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
