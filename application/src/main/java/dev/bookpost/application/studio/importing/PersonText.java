package dev.bookpost.application.studio.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Compares names and phone numbers as different systems write them, and recognises damaged text. */
@NullMarked
final class PersonText {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Pd}.,'’]+");
    private static final Pattern NOT_DIGITS = Pattern.compile("^\\+82|\\D");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+");

    private static final Pattern NOT_DIALLED = Pattern.compile("[^+\\d]");

    /** No country code starts with another, so those that are not listed here have three digits. */
    private static final Pattern INTERNATIONAL = Pattern.compile(
            "(?:\\+|00)(?>[17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|[2-9]\\d\\d)0*([1-9]\\d*)");

    /** What an encoder writes for a character that it lacks. A question mark in a remark, as in "(new?)", is meant. */
    private static final Pattern REPLACED = Pattern.compile("\ufffd|\\?\\?|\\?(?!\\))|^#{3,}$");

    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private PersonText() {}

    static String identity(String name, String phone) {
        return key(name) + "\n" + number(phone);
    }

    /** Ignores case, spacing and punctuation. */
    static String key(String name) {
        return SEPARATORS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Returns the words of a name in lower case. */
    static List<String> words(String name) {
        return SEPARATORS
                .splitAsStream(name.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    static boolean sameNumber(String one, String other) {
        return number(one).equals(number(other))
                || number(national(one)).equals(number(other))
                || number(one).equals(number(national(other)));
    }

    /** Returns the digits after the country code, or the text as it is if it has no country code. */
    static String national(String phone) {
        String dialled = NOT_DIALLED
                .matcher(Normalizer.normalize(phone, Normalizer.Form.NFKC))
                .replaceAll("");
        Matcher international = INTERNATIONAL.matcher(dialled);
        return international.matches() ? international.group(1) : phone;
    }

    /** Ignores punctuation, Korea's country code, and the leading zeros that spreadsheets drop. */
    private static String number(String phone) {
        String digits = NOT_DIGITS
                .matcher(Normalizer.normalize(phone, Normalizer.Form.NFKC))
                .replaceAll("");
        return LEADING_ZEROS.matcher(digits).replaceFirst("");
    }

    /** Whether characters were replaced, or UTF-8 was read as Windows-1252, as in "JosÃ©". */
    static boolean isDamaged(String text) {
        if (REPLACED.matcher(text).find()) {
            return true;
        }
        String reread = new String(text.getBytes(WINDOWS), UTF_8);
        return reread.length() < text.length() && reread.indexOf('\ufffd') < 0 && reread.indexOf('?') < 0;
    }
}
