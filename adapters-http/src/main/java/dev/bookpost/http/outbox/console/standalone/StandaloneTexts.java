package dev.bookpost.http.outbox.console.standalone;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The console's texts outside the booking service. Its advice names the settings of the host that shows it. */
public final class StandaloneTexts {

    /** Whose settings the advice names. */
    public enum Settings {
        BUILDER,
        SPRING,
        SERVICE
    }

    private static final String OWN = "dev.bookpost.http.outbox.console.";
    private static final ResourceBundle.Control NO_FALLBACK =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
    private static final Pattern SETTING = Pattern.compile("BOOKPOST_[A-Z_]+\\*?(=[a-z]+)?");
    private static final List<Locale> LANGUAGES = List.of(Locale.ENGLISH, Locale.KOREAN);

    private final Map<Locale, Map<String, String>> byLanguage = new HashMap<>();
    private final ResourceBundle names = bundle(OWN + "settings", Locale.ROOT);
    private final Settings settings;

    public StandaloneTexts(Settings settings) {
        this(settings, false);
    }

    /** With a {@code MailServerSource}, advice about the server names no property and asks for no restart. */
    public StandaloneTexts(Settings settings, boolean hasServerSource) {
        this.settings = settings;
        List<String> files = new ArrayList<>(List.of("dev.bookpost.domain.outbox.console", OWN + "standalone"));
        if (hasServerSource) {
            files.add(OWN + "server-source");
        }
        for (Locale language : LANGUAGES) {
            Map<String, String> patterns = new HashMap<>();
            for (String file : files) {
                ResourceBundle texts = bundle(file, language);
                texts.keySet().forEach(key -> patterns.put(key, texts.getString(key)));
            }
            patterns.replaceAll((key, pattern) -> withOwnNames(pattern));
            byLanguage.put(language, patterns);
        }
    }

    private static ResourceBundle bundle(String file, Locale language) {
        return ResourceBundle.getBundle(file, language, StandaloneTexts.class.getClassLoader(), NO_FALLBACK);
    }

    /** Replaces the service's variables with this host's settings. */
    public String withOwnNames(String text) {
        return settings == Settings.SERVICE
                ? text
                : SETTING.matcher(text)
                        .replaceAll(variable -> Matcher.quoteReplacement(
                                names.getString(variable.group().replace('=', '.'))
                                        .split(" \\| ", 2)[settings.ordinal()]));
    }

    /** Takes a list of languages as browsers send it. */
    static Locale bestOf(String wanted) {
        try {
            return requireNonNullElse(Locale.lookup(Locale.LanguageRange.parse(wanted), LANGUAGES), Locale.ENGLISH);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return Locale.ENGLISH;
        }
    }

    Map<String, String> patterns(Locale language) {
        return requireNonNull(byLanguage.get(language));
    }
}
