package dev.bookpost.http.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Decodes a CSV file in any of the encodings that English and Korean spreadsheets save. */
@NullMarked
final class CsvEncoding {
    /** An accented Latin letter can look like one CP949 syllable, but not like a whole Korean word. */
    private static final Pattern KOREAN_WORD = Pattern.compile("(?<![A-Za-z])[가-힣]{2}");

    private static final int SAMPLE_BYTES = 1_000;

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
            return strictly(file, UTF_8);
        }
        if (start.contains("\n\0") || start.contains("\0\n")) {
            return strictly(file, start.indexOf('\n') % 2 == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE);
        }
        return strictly(file, UTF_8)
                .or(() -> strictly(file, Charset.forName("x-windows-949")).filter(KOREAN_WORD.asPredicate()))
                .or(() -> strictly(file, Charset.forName("windows-1252")));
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
