package dev.bookpost.domain.studio.text;

import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Locale.LanguageRange;
import java.util.Objects;
import java.util.ResourceBundle;

/** Everything that Bookpost says, in one language, from one catalogue. */
public record Texts(Locale locale, ResourceBundle catalogue) {

    public static final List<Locale> LANGUAGES = List.of(Locale.ENGLISH, Locale.KOREAN);

    public Texts(Locale locale) {
        this(locale, Catalogue.of(locale));
    }

    /** @param wanted as browsers say it, such as {@code ko-KR, en;q=0.5} */
    public static Locale bestOf(String wanted) {
        try {
            return Objects.requireNonNullElse(Locale.lookup(LanguageRange.parse(wanted), LANGUAGES), Locale.ENGLISH);
        } catch (IllegalArgumentException e) {
            return Locale.ENGLISH; // not a list of languages
        }
    }

    public String get(String key, Object... arguments) {
        String text = catalogue.getString(key);
        boolean isLiteral = text.indexOf('{') < 0 && text.indexOf('\'') < 0;
        return isLiteral ? text : new MessageFormat(text, locale).format(arguments);
    }

    /** @param fault a key, and what its text speaks of, such as {@code fault.hours.unclear|07:00-10:00} */
    public String fault(String fault) {
        String[] parts = fault.split("\\|");
        return get(parts[0], (Object[]) Arrays.copyOfRange(parts, 1, parts.length));
    }

    public boolean has(String key) {
        return catalogue.containsKey(key);
    }
}
