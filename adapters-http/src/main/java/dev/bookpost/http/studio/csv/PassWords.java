package dev.bookpost.http.studio.csv;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a phrase about a pass by its words, in any order. Every word must be understood: "No. of punches left" counts visits,
 * but "Guest visits left" and "Days left" do not.
 */
@NullMarked
final class PassWords {
    /** What a pass counts. "Credit" in the singular is usually money. */
    static final String UNIT =
            "(?:visit|session|lesson|ticket|ride|appointment)s?|(?:class|punch)(?:es)?|entr(?:y|ies)|credits|횟수|회차";

    private static final int MAX_LENGTH = 100;
    private static final String LEFT = "remain(?:ing|s)?|left|unused|available|balance|잔여|남은|미사용";
    private static final String START = "start(?:s|ed|ing)?|begin(?:s|ning)?|activat(?:ion|e[sd]?)|effective|시작|개시|활성화";
    private static final String END = "expir(?:y|es?|ing|ation)|end(?:s|ing)?|만료|종료|만기";
    private static final String NOT = "never|no[nt]?|without|doesnt|wont|없음|안됨";
    private static final String PASS = "pass|membership|pack(?:age)?|plan|of|the|(?:이용|수강|사용)권?|회원권|수업";
    private static final String DATE = "date|day|on|at|일자?|날짜";

    private static final Phrase VISITS = Phrase.of(List.of(UNIT, LEFT), PASS, "number|no|count|total");
    private static final Phrase FIRST_DAY = Phrase.of(List.of(START), PASS, DATE, "from");
    private static final Phrase EXPIRY = Phrase.of(List.of(END), PASS, DATE);
    private static final Phrase NO_END = Phrase.of(List.of(NOT, END + "|limit|기한|기간|제한"), DATE, "does|will|time|유효");
    private static final Pattern ENDLESS = Pattern.compile("unlimited|never|lifetime|forever|indefinite|무제한|무기한|평생");
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{P}&&[^?%]]");

    /** Has a word of each required kind, and otherwise only optional words. */
    private record Phrase(List<Pattern> required, Pattern whole) {
        static Phrase of(List<String> required, String... optional) {
            return new Phrase(
                    required.stream().map(Pattern::compile).toList(),
                    Pattern.compile("(?:" + String.join("|", required) + "|" + String.join("|", optional) + ")+"));
        }

        boolean matches(String words) {
            return whole.matcher(words).matches()
                    && required.stream().allMatch(kind -> kind.matcher(words).find());
        }
    }

    private PassWords() {}

    static ColumnMeaning meaningOf(String heading) {
        String words = joined(heading);
        if (VISITS.matches(words)) {
            return ColumnMeaning.VISITS;
        }
        if (FIRST_DAY.matches(words)) {
            return ColumnMeaning.FIRST_DAY;
        }
        return EXPIRY.matches(words) ? ColumnMeaning.EXPIRY : ColumnMeaning.IGNORED;
    }

    /** Whether a cell says that there is no limit, as "Never expires" does. "Not expired" does not. */
    static boolean saysUnlimited(String cell) {
        String words = joined(cell);
        return ENDLESS.matcher(words).matches() || NO_END.matches(words);
    }

    /** Drops case, spaces and punctuation, because Korean and names such as "punchesLeft" do not separate their words. */
    private static String joined(String text) {
        return text.length() > MAX_LENGTH
                ? ""
                : SEPARATORS
                        .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                        .replaceAll("")
                        .toLowerCase(Locale.ROOT);
    }
}
