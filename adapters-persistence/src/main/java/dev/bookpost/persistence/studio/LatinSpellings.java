package dev.bookpost.persistence.studio;

import com.anyascii.AnyAscii;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Matches the Latin letters that have no accent to remove, such as ß, ø and ł, with their spellings in ASCII. For example,
 * "weiss" becomes a pattern that also matches "weiß".
 */
@NullMarked
final class LatinSpellings {
    private static final Pattern LATIN_WORD = Pattern.compile("[a-z0-9\\p{IsLatin}\\p{InCombiningDiacriticalMarks}]+");

    /** The letters of European alphabets, in both cases, by their spelling. */
    private static final Map<String, String> LETTERS = IntStream.rangeClosed('À', 'ſ')
            .filter(Character::isLetter)
            .mapToObj(Character::toString)
            .filter(letter -> Normalizer.isNormalized(letter, Normalizer.Form.NFKD))
            .collect(Collectors.groupingBy(LatinSpellings::ascii, Collectors.joining()));

    private static final Pattern PAIR_OR_LETTER = Pattern.compile(LETTERS.keySet().stream()
            .filter(spelling -> spelling.length() > 1)
            .collect(Collectors.joining("|", "", "|.")));

    private LatinSpellings() {}

    /** Returns a word in ASCII, or nothing unless it has only Latin letters and digits. */
    static Optional<String> plain(String word) {
        return Optional.of(word)
                .filter(LATIN_WORD.asMatchPredicate())
                .map(LatinSpellings::ascii)
                .filter(plain -> plain.matches("[a-z0-9]+"));
    }

    /** Returns a regular expression for all spellings of a {@linkplain #plain plain} word. */
    static String pattern(String plain) {
        return PAIR_OR_LETTER.matcher(plain).replaceAll(part -> anySpelling(part.group()));
    }

    private static String anySpelling(String part) {
        String spelledOut =
                part.length() == 1 ? part : anySpelling(part.substring(0, 1)) + anySpelling(part.substring(1));
        return LETTERS.containsKey(part) ? "(?:" + spelledOut + "|[" + LETTERS.get(part) + "])" : spelledOut;
    }

    private static String ascii(String text) {
        return AnyAscii.transliterate(text).toLowerCase(Locale.ROOT);
    }
}
