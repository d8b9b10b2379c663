package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.MEMBER;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberQuery;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Matches members regardless of case, accents, punctuation, name order and phone number format. The indexes
 * {@code member_search} and {@code member_special_letters} are used only while their expressions are identical to these.
 */
@NullMarked
final class MemberSearch {
    private static final String ACCENTS_AND_SEPARATORS = "[\\u0300-\\u036f\\u2010-\\u2015 .,'\\u2019-]";

    private static final String SPECIAL_LETTER = "[\\u00c0-\\u017f]";
    private static final String UMLAUT = "\u0308";

    /** A number ends in the same digits with a country code as with a national prefix. */
    private static final int SUBSCRIBER_DIGITS = 8;

    private MemberSearch() {}

    static Condition matches(DSLContext db, MemberQuery query) {
        Condition byEmail = DSL.lower(MEMBER.EMAIL)
                .contains(DSL.lower(query.text()))
                .andNot(MEMBER.EMAIL.endsWith("@" + Member.NO_EMAIL_DOMAIN));
        if (!"UTF8".equals(db.fetchValue("show server_encoding"))) { // normalize() needs UTF-8
            return byEmail.or(MEMBER.NAME.containsIgnoreCase(query.text())).or(MEMBER.PHONE.contains(query.text()));
        }
        return byEmail.or(byName(query.words())).or(byPhone(query.phoneDigits()));
    }

    private static Condition byName(List<String> words) {
        return words.stream().map(MemberSearch::byWord).reduce(Condition::and).orElse(DSL.falseCondition());
    }

    /** "Mueller" and "Müller" find each other. The umlaut must really be there, or "Jae" would find every "Ja". */
    private static Condition byWord(String typed) {
        String word = Normalizer.normalize(typed, Normalizer.Form.NFD).toLowerCase(Locale.ROOT);
        String spelledOut = word.replaceAll("([aou])" + UMLAUT, "$1e");
        String withUmlauts = word.replaceAll("([aou])e", "$1" + UMLAUT);
        Condition found = nameContains(typed);
        if (!spelledOut.equals(word)) {
            found = found.or(nameContains(spelledOut));
        }
        if (!withUmlauts.equals(word)) {
            found = found.or(nameContains(withUmlauts)
                    .and(DSL.lower(normalize(MEMBER.NAME, "nfkd")).contains(withUmlauts)));
        }
        return found;
    }

    private static Condition nameContains(String word) {
        Optional<String> plain = LatinSpellings.plain(word);
        Condition found = fold(MEMBER.NAME).contains(fold(DSL.val(plain.orElse(word))));
        return plain.map(letters -> found.or(normalize(MEMBER.NAME, "nfkd")
                        .likeRegex(DSL.inline(SPECIAL_LETTER))
                        .and(fold(MEMBER.NAME).likeRegex(LatinSpellings.pattern(letters)))))
                .orElse(found);
    }

    private static Condition byPhone(String digits) {
        if (digits.isEmpty()) {
            return DSL.falseCondition();
        }
        String ending = digits.substring(Math.max(0, digits.length() - SUBSCRIBER_DIGITS));
        return remove(normalize(MEMBER.PHONE, "nfkc"), "[^0-9]").contains(ending);
    }

    /** Recomposes at the end so that Hangul is compared by syllable. */
    private static Field<String> fold(Field<String> text) {
        return DSL.lower(normalize(remove(normalize(text, "nfkd"), ACCENTS_AND_SEPARATORS), "nfc"));
    }

    private static Field<String> normalize(Field<String> text, String form) {
        return DSL.field("normalize({0}, {1})", String.class, text, DSL.keyword(form));
    }

    private static Field<String> remove(Field<String> text, String pattern) {
        return DSL.regexpReplaceAll(text, DSL.inline(pattern), DSL.inline(""));
    }
}
