package dev.bookpost.http.studio.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** What the page shows beside each encoding, so that the user can choose one: "Ángel" in Windows-1252 is "¡ngel" in Mac Roman. */
@NullMarked
final class EncodingExamples {
    private static final Set<Encoding> UTF_16 = Set.of(Encoding.UTF_16LE, Encoding.UTF_16BE);
    private static final Pattern WORD = Pattern.compile("[^,;\"\\s]+");
    private static final int LENGTH = 60;

    private EncodingExamples() {}

    /** Leaves out the encodings that cannot read the example. Only UTF-16 has zero bytes. */
    static Map<Encoding, String> of(byte[] file) {
        String bytes = new String(file, ISO_8859_1);
        boolean hasZero = bytes.indexOf(0) >= 0;
        byte[] example = hasZero ? file : wordsWithNewLetters(bytes).getBytes(ISO_8859_1);
        Map<Encoding, String> examples = new EnumMap<>(Encoding.class);
        for (Encoding encoding : Encoding.values()) {
            if (UTF_16.contains(encoding) == hasZero) {
                EncodedFile.decode(ByteBuffer.wrap(example), encoding.charset())
                        .ifPresent(text -> examples.put(encoding, shorten(text)));
            }
        }
        return examples;
    }

    /** Ten names with the same accent would not show how two encodings differ. */
    private static String wordsWithNewLetters(String bytes) {
        Set<Integer> shown = new HashSet<>();
        StringJoiner words = new StringJoiner(" ");
        for (Matcher word = WORD.matcher(bytes); word.find(); ) {
            if (shown.addAll(
                    word.group().chars().filter(letter -> letter > 127).boxed().toList())) {
                words.add(word.group());
            }
        }
        return words.toString();
    }

    private static String shorten(String text) {
        int[] characters = text.codePoints().limit(LENGTH + 1).toArray();
        return characters.length > LENGTH ? new String(characters, 0, LENGTH) + "…" : text;
    }
}
