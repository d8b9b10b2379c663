package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.EmailPopulatingBuilder;

/** The transfer encoding of a text, as Jakarta Mail would choose it. Spam filters penalise Base64 where it is not needed. */
@NullMarked
enum TextEncoding {
    SEVEN_BIT("7bit"),
    QUOTED_PRINTABLE("quoted-printable"),
    BASE64("base64");

    private static final int MAX_LINE = 998;
    /** Leaves room for an escaped byte and a soft line break within 76 characters. */
    private static final int WRAP_AFTER = 72;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    final String header;

    TextEncoding(String header) {
        this.header = header;
    }

    /** Ends the lines of the email's texts with CRLF, so that they arrive the same in every encoding. */
    static void normalizeLines(EmailPopulatingBuilder email) {
        Optional.ofNullable(email.getText()).map(TextEncoding::withCrLf).ifPresent(email::withPlainText);
        Optional.ofNullable(email.getTextHTML()).map(TextEncoding::withCrLf).ifPresent(email::withHTMLText);
    }

    static String withCrLf(String text) {
        String withLf =
                text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n").replace('\r', '\n');
        return withLf.replace("\n", "\r\n");
    }

    /** Chooses the encoding of each text in a message that Simple Java Mail has built. Attachments keep theirs. */
    static void chooseIn(Part part) throws IOException, MessagingException {
        if (part.isMimeType("multipart/*") && part.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                chooseIn(parts.getBodyPart(i));
            }
        } else if (part.getDisposition() == null
                && part.isMimeType("text/*")
                && part.getContent() instanceof String text) {
            part.setHeader("Content-Transfer-Encoding", of(text.getBytes(UTF_8)).header);
        }
    }

    static TextEncoding of(byte[] text) {
        int unprintable = 0;
        int lineLength = 0;
        boolean hasLongLine = false;
        for (byte each : text) {
            if (isLineBreak(each)) {
                lineLength = 0;
            } else {
                hasLongLine |= ++lineLength > MAX_LINE;
                unprintable += isPrintable(each) ? 0 : 1;
            }
        }
        if (unprintable == 0 && !hasLongLine) {
            return SEVEN_BIT;
        }
        return unprintable < text.length - unprintable ? QUOTED_PRINTABLE : BASE64;
    }

    /** Encodes content. Unless this is Base64, its lines must end with CRLF. */
    byte[] encode(byte[] content) {
        return switch (this) {
            case SEVEN_BIT -> content;
            case QUOTED_PRINTABLE -> quote(content);
            case BASE64 -> Base64.getMimeEncoder().encode(content);
        };
    }

    /** Unlike Jakarta Mail's encoder, this escapes leading dots, so SMTP can send the result unchecked. */
    private static byte[] quote(byte[] text) {
        ByteArrayBuilder out = new ByteArrayBuilder(text.length + text.length / 4);
        int column = 0;
        int i = 0;
        while (i < text.length) {
            if (isLineBreak(text[i])) {
                out.append(text[i++]);
                column = 0;
                continue;
            }
            if (column > WRAP_AFTER) {
                out.append('=');
                out.append('\r');
                out.append('\n');
                column = 0;
            }
            if (needsEscape(text, i, column)) {
                out.append('=');
                out.append(HEX.toHighHexDigit(text[i]));
                out.append(HEX.toLowHexDigit(text[i]));
                column += 3;
                i++;
            } else {
                int length = 1 + countLiteral(text, i + 1, WRAP_AFTER - column);
                out.write(text, i, length);
                column += length;
                i += length;
            }
        }
        return out.toByteArray();
    }

    /** Counts bytes that can be copied in the middle of a line. A final space is left out, because the line may end there. */
    private static int countLiteral(byte[] text, int start, int limit) {
        int stop = Math.min(text.length, start + limit);
        int end = start;
        while (end < stop && text[end] >= ' ' && text[end] <= '~' && text[end] != '=') {
            end++;
        }
        return end > start && text[end - 1] == ' ' ? end - start - 1 : end - start;
    }

    private static boolean needsEscape(byte[] text, int index, int column) {
        return switch (text[index]) {
            case '=' -> true;
            case '.' -> column == 0;
            case ' ', '\t' -> index + 1 == text.length || isLineBreak(text[index + 1]);
            default -> !isPrintable(text[index]);
        };
    }

    private static boolean isLineBreak(byte value) {
        return value == '\r' || value == '\n';
    }

    private static boolean isPrintable(byte value) {
        return (value >= ' ' && value <= '~') || value == '\t';
    }
}
