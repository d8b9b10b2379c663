package dev.bookpost.application.studio.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds people by name and phone number, whether or not the number was written with its country code. */
@NullMarked
final class PersonIndex<T> {
    private final Map<String, List<T>> asWritten = new HashMap<>();
    private final Map<String, List<T>> withoutCountryCode = new HashMap<>();

    void add(String name, String phone, T person) {
        put(asWritten, PersonText.identity(name, phone), person);
        String national = PersonText.national(phone);
        if (!national.equals(phone)) {
            put(withoutCountryCode, PersonText.identity(name, national), person);
        }
    }

    /** Prefers those whose number has the same form. Numbers with different country codes never match. */
    List<T> find(ImportLine line) {
        String identity = PersonText.identity(line.name(), line.phone());
        List<T> exact = asWritten.get(identity);
        if (exact != null) {
            return exact;
        }
        String national = PersonText.identity(line.name(), PersonText.national(line.phone()));
        return Stream.concat(
                        withoutCountryCode.getOrDefault(identity, List.of()).stream(),
                        asWritten.getOrDefault(national, List.of()).stream())
                .toList();
    }

    private void put(Map<String, List<T>> index, String identity, T person) {
        index.computeIfAbsent(identity, _ -> new ArrayList<>(1)).add(person);
    }
}
