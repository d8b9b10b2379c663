package dev.bookpost.smtp.outbox.bounces;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.util.SharedByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Splits one untrusted message into its parts, in linear time, checking the limits as it goes. Jakarta Mail would first
 * create an object for every header and part, so it is only used to decode what this class has found.
 */
@NullMarked
final class MimeSplitter {

    /** Matching patterns against a huge header would take hours. */
    static final int MAX_HEADER_LENGTH = 4_096;

    private static final int MAX_HEADER_LINES = 10_000;
    private static final int MAX_HEADER_BYTES = 1024 * 1024;
    private static final int MAX_PARTS = 100;
    private static final int MAX_DEPTH = 10;

    /** The message or one of its parts. Its content is a range of the source, not a copy. */
    final class Part extends MimeBodyPart {

        private final int start;
        private final int end;
        private final int depth;

        private Part(InternetHeaders headers, int start, int end, int depth) {
            this.headers = headers;
            this.contentStream = new SharedByteArrayInputStream(source, start, end - start);
            this.start = start;
            this.end = end;
            this.depth = depth;
        }

        InputStream rawContent() {
            return new SharedByteArrayInputStream(source, start, end - start);
        }
    }

    private final byte[] source;
    private int headerLines;
    private int headerBytes;
    private int parts;

    MimeSplitter(byte[] source) {
        this.source = source;
    }

    Part message() throws TooComplexException {
        return part(0, source.length, 1);
    }

    /** Returns the parts of a multipart. As in most email clients, the closing delimiter is optional. */
    List<Part> split(Part multipart) throws TooComplexException, MessagingException {
        byte[] delimiter = delimiterOf(multipart);
        List<Part> found = new ArrayList<>();
        int start = -1;
        int line = multipart.start;
        for (; line < multipart.end; line = nextLine(line)) {
            String suffix = after(delimiter, line);
            if ("--".equals(suffix)) {
                break;
            }
            if ("".equals(suffix)) {
                if (start >= 0) {
                    found.add(part(start, line, multipart.depth + 1));
                }
                start = nextLine(line);
            }
        }
        if (start < 0) {
            throw new MessagingException("The multipart has no parts.");
        }
        found.add(part(start, line, multipart.depth + 1));
        return found;
    }

    /** Without a boundary parameter, the first line that looks like a delimiter is taken as one. */
    private byte[] delimiterOf(Part multipart) throws MessagingException {
        String boundary = new ContentType(multipart.getContentType()).getParameter("boundary");
        if (boundary != null) {
            return ("--" + boundary).getBytes(ISO_8859_1);
        }
        for (int line = multipart.start; line < multipart.end; line = nextLine(line)) {
            String text = text(line, MAX_HEADER_LENGTH).stripTrailing();
            if (text.startsWith("--") && text.chars().anyMatch(c -> c != '-')) {
                return text.getBytes(ISO_8859_1);
            }
        }
        throw new MessagingException("The multipart has no boundary.");
    }

    /** Returns the rest of a line that starts with the delimiter, or null for any other line. */
    private @Nullable String after(byte[] delimiter, int line) {
        int rest = line + delimiter.length;
        if (rest > endOfLine(line) || !Arrays.equals(source, line, rest, delimiter, 0, delimiter.length)) {
            return null;
        }
        return text(rest, MAX_HEADER_LENGTH).stripTrailing();
    }

    private Part part(int start, int end, int depth) throws TooComplexException {
        parts++;
        if (depth > MAX_DEPTH || parts > MAX_PARTS) {
            throw new TooComplexException(
                    "The message has more than " + MAX_DEPTH + " levels or " + MAX_PARTS + " parts.");
        }
        List<StringBuilder> unfolded = new ArrayList<>();
        int line = start;
        for (; line < end && endOfLine(line) > line; line = nextLine(line)) {
            if (unfolded.isEmpty() || (source[line] != ' ' && source[line] != '\t')) {
                unfolded.add(new StringBuilder());
            }
            StringBuilder header = unfolded.getLast();
            String kept = text(line, MAX_HEADER_LENGTH - header.length());
            countHeaderLine(kept);
            header.append(kept);
        }
        return new Part(toHeaders(unfolded), Math.min(nextLine(line), end), end, depth);
    }

    private void countHeaderLine(String line) throws TooComplexException {
        headerLines++;
        headerBytes += line.length();
        if (headerLines > MAX_HEADER_LINES || headerBytes > MAX_HEADER_BYTES) {
            throw new TooComplexException("The message has more than 10,000 header lines or 1 MiB of headers.");
        }
    }

    private static InternetHeaders toHeaders(List<StringBuilder> unfolded) {
        InternetHeaders headers = new InternetHeaders();
        unfolded.forEach(header -> headers.addHeaderLine(header.toString().strip()));
        return headers;
    }

    private String text(int start, int maxLength) {
        return new String(source, start, Math.min(endOfLine(start) - start, maxLength), ISO_8859_1);
    }

    private int endOfLine(int start) {
        int end = start;
        while (end < source.length && source[end] != '\r' && source[end] != '\n') {
            end++;
        }
        return end;
    }

    /** A line ends with LF, CRLF or CR, or with CR CR LF if its ending was converted twice. */
    private int nextLine(int start) {
        int end = endOfLine(start);
        for (int i = end; i < Math.min(end + 3, source.length); i++) {
            if (source[i] == '\n') {
                return i + 1;
            }
            if (source[i] != '\r') {
                break;
            }
        }
        return Math.min(end + 1, source.length);
    }
}
