package dev.bookpost.domain.studio.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** What a studio wrote, by language ({@code en}, {@code ko}). */
public record Localized(Map<String, String> byLanguage) {

    public static final Localized NONE = new Localized(Map.of());

    private static final List<String> LANGUAGES = Texts.LANGUAGES.stream().map(Locale::getLanguage).toList();

    /** @throws RuntimeException if there is none, or one is too long */
    public static Localized names(Map<String, String> typed) {
        return Optional.of(read(typed, text -> Typed.line(text, 100))).filter(any -> !any.equals(NONE)).orElseThrow();
    }

    /** @throws RuntimeException if one is too long */
    public static Localized texts(Map<String, String> typed) {
        return read(typed, text -> Typed.lines(text, 2_000));
    }

    private static Localized read(Map<String, String> typed, Function<String, Optional<String>> clean) {
        Map<String, String> texts = new TreeMap<>(typed); // English comes first
        texts.values().removeIf(text -> text == null || text.isBlank());
        texts.replaceAll((language, text) -> clean.apply(text).orElseThrow());
        if (!LANGUAGES.containsAll(texts.keySet())) {
            throw new IllegalArgumentException("Nobody can choose one of " + texts.keySet());
        }
        return new Localized(texts);
    }

    /** In another language rather than not at all. */
    public String in(Locale locale) {
        String text = byLanguage.get(locale.getLanguage());
        return text != null ? text : byLanguage.values().stream().findFirst().orElse("");
    }
}
