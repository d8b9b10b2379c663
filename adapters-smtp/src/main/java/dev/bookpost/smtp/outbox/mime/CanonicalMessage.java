package dev.bookpost.smtp.outbox.mime;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A message in DKIM's relaxed form (RFC 6376, section 3.4), taken from the bytes that the mail server will receive. The
 * body is hashed as it is written, so its size does not matter.
 *
 * @param headers one line for each, without a line ending and with one character for each byte
 */
@NullMarked
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record CanonicalMessage(List<String> headers, byte[] bodyHash) {

    private static final Pattern FIELD_END = Pattern.compile("\n(?![ \t])");
    private static final Pattern WHITESPACE = Pattern.compile("[ \t\r\n]+");

    static CanonicalMessage of(MimeMessage message) throws IOException, MessagingException {
        Scanner scanner = new Scanner();
        message.writeTo(scanner);
        List<String> headers = new ArrayList<>();
        FIELD_END.splitAsStream(scanner.head).map(CanonicalMessage::header).forEach(headers::add);
        return new CanonicalMessage(headers, scanner.finishBody());
    }

    /** Returns the relaxed form of one header, which may be folded. */
    static String header(String field) {
        int colon = field.indexOf(':') + 1;
        String name = WHITESPACE.matcher(field.substring(0, colon)).replaceAll("");
        String value = WHITESPACE.matcher(field.substring(colon)).replaceAll(" ");
        return name.toLowerCase(Locale.ROOT) + value.replaceAll("\\A | \\z", "");
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-256", e);
        }
    }

    /** Like {@link MessageStream}, it takes a bare CR or LF for a line ending. */
    private static final class Scanner extends OutputStream {

        private final StringBuilder head = new StringBuilder();
        private final MessageDigest digest = sha256();
        private final byte[] buffer = new byte[8192];
        private int buffered;
        private boolean inBody;
        private boolean bodyHasText;
        private boolean afterCr;

        // Whitespace and line endings in the body count only if text follows them.
        private boolean pendingSpace;
        private int pendingLineEnds;

        @Override
        public void write(int value) {
            int next = value & 0xff;
            boolean completesCrLf = afterCr && next == '\n';
            afterCr = next == '\r';
            if (completesCrLf) {
                return;
            }
            if (inBody) {
                addToBody(afterCr ? '\n' : next);
            } else {
                addToHead(afterCr ? '\n' : next);
            }
        }

        private void addToHead(int next) {
            inBody = next == '\n' && (head.isEmpty() || head.charAt(head.length() - 1) == '\n');
            if (!inBody) {
                head.append((char) next);
            }
        }

        private void addToBody(int next) {
            if (next == '\n') {
                pendingSpace = false;
                pendingLineEnds++;
            } else if (next == ' ' || next == '\t') {
                pendingSpace = true;
            } else {
                for (; pendingLineEnds > 0; pendingLineEnds--) {
                    hash('\r');
                    hash('\n');
                }
                if (pendingSpace) {
                    hash(' ');
                }
                pendingSpace = false;
                bodyHasText = true;
                hash(next);
            }
        }

        private void hash(int next) {
            if (buffered == buffer.length) {
                digest.update(buffer);
                buffered = 0;
            }
            buffer[buffered++] = (byte) next;
        }

        byte[] finishBody() {
            if (bodyHasText) {
                hash('\r');
                hash('\n');
            }
            digest.update(buffer, 0, buffered);
            return digest.digest();
        }
    }
}
