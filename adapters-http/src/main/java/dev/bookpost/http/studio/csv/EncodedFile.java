package dev.bookpost.http.studio.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.studio.refusal.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import org.apache.tika.detect.icu4j.CharsetDetector;
import org.apache.tika.detect.icu4j.CharsetMatch;
import org.jspecify.annotations.NullMarked;

/**
 * An uploaded file, whose encoding is not known yet. Valid UTF-8 is read as that. For any other file, ICU's detector decides if it is sure,
 * and otherwise the user does.
 */
@NullMarked
public final class EncodedFile {
    /** The detector gives Windows-1252 up to 98 for a Mac Roman file that has notes in English. */
    private static final int SURE = 100;

    private final byte[] bytes;

    /** Throws a refusal if the file is a workbook. */
    public EncodedFile(byte[] bytes) {
        String start = new String(bytes, 0, Math.min(bytes.length, 4), ISO_8859_1);
        if (start.startsWith("PK\3\4") || start.startsWith("\u00d0\u00cf\21")) {
            throw new Refusal(Map.of("file", "fault.csv.workbook"));
        }
        this.bytes = bytes;
    }

    /** Returns nothing if the encoding is not clear. Throws a refusal if no encoding can read the file without damage. */
    public Optional<Encoding> detect() {
        if (decode(ByteBuffer.wrap(bytes), UTF_8).isPresent()) {
            return Optional.of(Encoding.UTF_8);
        }
        CharsetMatch match = new CharsetDetector().setText(bytes).detect();
        Encoding guess = match == null ? null : Encoding.named(match.getName()).orElse(null);
        if (guess != null && match.getConfidence() >= SURE) {
            return Optional.of(guess);
        }
        refuseMixedLines();
        if (examples().isEmpty()) {
            throw notText();
        }
        return Optional.empty();
    }

    /** Returns the text, or throws a refusal that names the first line that is not in this encoding. */
    public String text(Charset charset) {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        return decode(input, charset).orElseThrow(() -> {
            if (!input.hasRemaining()) {
                return notText();
            }
            long line = (new String(bytes, 0, input.position(), charset) + "?")
                    .lines()
                    .count();
            return new Refusal(Map.of("file", "fault.csv.mixed|" + line + "|" + Encoding.labelOf(charset)));
        });
    }

    /** Whether the file is also valid in another encoding, as a different text. A single-byte encoding fits any file, so it does not count. */
    public boolean hasOtherReading(Charset charset, Charset other) {
        return other.canEncode()
                && other.newEncoder().maxBytesPerChar() > 1
                && decode(ByteBuffer.wrap(bytes), other)
                        .filter(reading -> !reading.equals(text(charset)))
                        .isPresent();
    }

    /** Returns the encodings that the user can choose, each with some words of the file as it reads them. */
    public Map<Encoding, String> examples() {
        return EncodingExamples.of(bytes);
    }

    /** If a few lines were pasted into a UTF-8 file from another, any encoding that the user chose would damage the rest. */
    private void refuseMixedLines() {
        String text = new String(bytes, UTF_8);
        long invalid = text.lines().filter(line -> line.contains("\ufffd")).count();
        long notAscii = text.lines()
                .filter(line -> line.chars().anyMatch(character -> character > 127))
                .count();
        if (invalid > 0 && (invalid <= notAscii / 2 || text.startsWith("\ufeff"))) {
            text(UTF_8); // Throws the refusal that names the line.
        }
    }

    /** Leaves the input's position at the first invalid byte. */
    static Optional<String> decode(ByteBuffer input, Charset charset) {
        try {
            return Optional.of(charset.newDecoder().decode(input).toString().replace("\ufeff", ""))
                    .filter(text -> text.indexOf(0) < 0);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private static Refusal notText() {
        return new Refusal(Map.of("file", "fault.csv.encoding"));
    }
}
