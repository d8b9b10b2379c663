package dev.bookpost.domain.studio.text;

import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The texts of one language, which are kept in one file per subject. */
@NullMarked
final class Catalogue extends ResourceBundle {

    /** Bookings and common words; accounts and the member directory; the pages that staff use; the API; the demo; the console. */
    static final List<String> FILES = List.of(
            "studio/text/texts",
            "studio/text/members",
            "studio/text/staff",
            "studio/text/api",
            "studio/text/demo",
            "outbox/console");

    /** Without it, English readers get the language of the server. */
    private static final Control NO_FALLBACK = Control.getNoFallbackControl(Control.FORMAT_PROPERTIES);

    private static final Map<Locale, Catalogue> LOADED = new ConcurrentHashMap<>();

    private final Locale language;
    private final Map<String, String> texts = new HashMap<>();

    private Catalogue(Locale language) {
        this.language = language;
        for (String file : FILES) {
            ResourceBundle part = bundle(file, language);
            part.keySet().forEach(key -> texts.put(key, part.getString(key)));
        }
    }

    static Catalogue of(Locale locale) {
        return LOADED.computeIfAbsent(bundle(FILES.getFirst(), locale).getLocale(), Catalogue::new);
    }

    private static ResourceBundle bundle(String file, Locale locale) {
        return getBundle("dev.bookpost.domain." + file, locale, NO_FALLBACK);
    }

    @Override
    public Locale getLocale() {
        return language;
    }

    @Override
    protected @Nullable Object handleGetObject(String key) {
        return texts.get(key);
    }

    @Override
    public Enumeration<String> getKeys() {
        return Collections.enumeration(texts.keySet());
    }
}
