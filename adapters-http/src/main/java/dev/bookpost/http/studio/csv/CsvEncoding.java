package dev.bookpost.http.studio.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.studio.refusal.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decodes a CSV file in any of the encodings that English and Korean spreadsheets save.
 *
 * <p>A UTF-8 file may contain individual lines in CP949 or Windows-1252.
 */
@NullMarked
final class CsvEncoding {
    /** An accented Latin letter can look like one CP949 syllable, but not like a whole Korean word. */
    private static final Pattern KOREAN_WORD = Pattern.compile("(?<![A-Za-z])[가-힣]{2}");

    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");
    private static final Charset CP949 = Charset.forName("x-windows-949");
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    private static final int SAMPLE_BYTES = 1_000;
    private static final int SAMPLE_LINES = 1_000;

    private CsvEncoding() {}

    static String decode(byte[] file) {
        String start = new String(file, 0, Math.min(file.length, SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
        if (start.startsWith("PK\3\4") || start.startsWith("\u00d0\u00cf\21")) {
            throw new Refusal(Map.of("file", "fault.csv.workbook"));
        }
        return decode(file, start)
                .filter(text -> text.indexOf(0) < 0)
                .orElseThrow(() -> new Refusal(Map.of("file", "fault.csv.encoding")))
                .replace("\ufeff", "");
    }

    private static Optional<String> decode(byte[] file, String start) {
        if (start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff")) {
            return strictly(file, StandardCharsets.UTF_16);
        }
        if (start.startsWith("\u00ef\u00bb\u00bf")) {
            return strictly(file, UTF_8).or(() -> lineByLine(file));
        }
        if (start.contains("\n\0") || start.contains("\0\n")) {
            return strictly(file, start.indexOf('\n') % 2 == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE);
        }
        return strictly(file, UTF_8)
                .or(() -> isMostlyUtf8(file) ? Optional.empty() : korean(file))
                .or(() -> lineByLine(file));
    }

    private static Optional<String> korean(byte[] text) {
        return strictly(text, CP949).filter(KOREAN_WORD.asPredicate());
    }

    /** A short line of CP949 can be valid UTF-8 by accident, but most lines are not. */
    private static boolean isMostlyUtf8(byte[] file) {
        return lines(file)
                        .filter(line -> NOT_ASCII.matcher(line).find())
                        .limit(SAMPLE_LINES)
                        .mapToInt(line -> strictly(bytes(line), UTF_8).isPresent() ? 1 : -1)
                        .sum()
                > 0;
    }

    /** Lines that were pasted in from another file keep the encoding of that file. */
    private static Optional<String> lineByLine(byte[] file) {
        StringBuilder text = new StringBuilder();
        for (Iterator<String> lines = lines(file).iterator(); lines.hasNext(); ) {
            String line = lines.next();
            Optional<String> decoded = !NOT_ASCII.matcher(line).find()
                    ? Optional.of(line)
                    : strictly(bytes(line), UTF_8)
                            .or(() -> korean(bytes(line)))
                            .or(() -> strictly(bytes(line), WINDOWS_1252));
            if (decoded.isEmpty()) {
                return decoded;
            }
            text.append(decoded.get()).append('\n');
        }
        return Optional.of(text.toString());
    }

    /** Returns the lines with one character for each byte. */
    private static Stream<String> lines(byte[] file) {
        return new String(file, StandardCharsets.ISO_8859_1).lines();
    }

    private static byte[] bytes(String line) {
        return line.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static Optional<String> strictly(byte[] file, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(file)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
