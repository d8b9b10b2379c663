package dev.bookpost.http.outbox.console.visit;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.Page;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The values of a request's path, query and form.
 *
 * @param mistakes the fields that were refused, when their form is shown again. They have no value
 */
public record Parameters(Map<String, List<String>> values, Map<String, Mistake> mistakes) {

    private static final int MAX_LENGTH = 254;
    private static final String SEARCH = "q";
    private static final int MAX_SEARCH_LENGTH = 2_000;

    /** What the visitor typed, and what is wrong with it. */
    public record Mistake(String typed, String message) {}

    public Parameters(Map<String, List<String>> values) {
        this(values, Map.of());
    }

    Parameters withMistake(String name, String message) {
        Map<String, List<String>> others = new HashMap<>(values);
        String typed = String.join(" ", requireNonNullElse(others.remove(name), List.of()));
        Map<String, Mistake> all = new HashMap<>(mistakes);
        all.put(name, new Mistake(typed.replaceAll("\\p{Cc}", ""), message));
        return new Parameters(others, all);
    }

    /** Returns the first value, or an empty string. */
    public String first(String name) {
        List<String> all = all(name);
        return all.isEmpty() ? "" : all.getFirst();
    }

    /** Strips surrounding whitespace. Refuses what no stored value can be, so that the database never has to. */
    public List<String> all(String name) {
        boolean isSearch = name.equals(SEARCH); // which can be a whole line from a log
        List<String> all = values.getOrDefault(name, List.of()).stream()
                .map(value -> isSearch ? value.replaceAll("\\s", " ") : value)
                .map(String::strip)
                .toList();
        if (all.stream().anyMatch(value -> value.length() > (isSearch ? MAX_SEARCH_LENGTH : MAX_LENGTH))) {
            throw ConsoleError.invalid(isSearch ? "console.search.long" : "fault.unreadable", name);
        }
        if (all.stream().anyMatch(value -> value.chars().anyMatch(Character::isISOControl))) {
            throw ConsoleError.invalid("fault.unreadable", name);
        }
        return all;
    }

    /** Returns null for an empty value. The parser may throw anything. */
    public <T> @Nullable T parse(String name, String errorKey, Function<String, T> parser) {
        String text = first(name);
        try {
            return text.isEmpty() ? null : parser.apply(text);
        } catch (RuntimeException e) {
            throw ConsoleError.invalid(errorKey, name);
        }
    }

    public UUID id() {
        try {
            return UUID.fromString(first("id"));
        } catch (IllegalArgumentException e) {
            throw ConsoleError.notFound();
        }
    }

    public Page.Request page(int rows) {
        return new Page.Request(parse("cursor", "fault.unreadable", Function.identity()), rows);
    }
}
