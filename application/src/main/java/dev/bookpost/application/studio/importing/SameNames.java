package dev.bookpost.application.studio.importing;

import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether one name is the other as typed without its special letters. "Müller" is both "Muller" and "Mueller", but those two differ,
 * as do "Jae" and "Ja". Siblings can differ only in an accent or in the order of the words, as "Thúy" and "Thủy", or "Min Ji" and "Ji Min".
 *
 * @param plainSpelling spells a word in lower case without special letters
 */
@NullMarked
record SameNames(UnaryOperator<String> plainSpelling) {
    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");
    private static final Pattern UMLAUT = Pattern.compile("([aou])\u0308");
    private static final Pattern SPELLED_OUT = Pattern.compile("([aou])e+");

    boolean test(String one, String other) {
        String first = PersonText.key(one);
        String second = PersonText.key(other);
        return first.equals(second)
                || ((isAscii(first) || isAscii(second)) && !Collections.disjoint(spellings(first), spellings(second)));
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(letter -> letter < 128);
    }

    /** Returns a text that the same names share, for finding them in a map. A few different names share it too. */
    String group(String name) {
        return PersonText.words(name).stream()
                .map(word -> SPELLED_OUT.matcher(plain(decomposed(word))).replaceAll("$1"))
                .collect(Collectors.joining());
    }

    private Set<String> spellings(String word) {
        String letters = decomposed(word);
        return Set.copyOf(List.of(plain(letters), plain(UMLAUT.matcher(letters).replaceAll("$1e"))));
    }

    private String plain(String decomposed) {
        return plainSpelling.apply(ACCENTS.matcher(decomposed).replaceAll(""));
    }

    private static String decomposed(String word) {
        return Normalizer.normalize(word, Normalizer.Form.NFKD);
    }
}
