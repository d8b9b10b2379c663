package dev.bookpost.domain.studio.refusal;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Collects what is wrong with an input, so that a person is told everything at once. */
public final class Faults {

    private final Map<String, String> byField = new TreeMap<>();

    /** @param key of the catalogue, or more, see {@link dev.bookpost.domain.studio.text.Texts#fault} */
    public Faults unless(boolean right, String field, String key) {
        if (!right) {
            byField.putIfAbsent(field, key);
        }
        return this;
    }

    /**
     * @param typed null: the standard is wanted
     * @param reading throws if it cannot read what was typed, as parsers do; a refusal says it better than the key
     * @return the standard after a fault too, so that other fields can be read before {@link #refuse}
     */
    public <S, T> T read(String field, S typed, T standard, String key, Function<S, T> reading) {
        try {
            return typed == null ? standard : reading.apply(typed);
        } catch (Refusal refusal) {
            refusal.faults().values().forEach(fault -> unless(false, field, fault));
            return standard;
        } catch (RuntimeException e) {
            unless(false, field, key);
            return standard;
        }
    }

    /** As {@link #read}, where nothing else can be wrong. */
    public static <S, T> T readOne(String field, S typed, T standard, String key, Function<S, T> reading) {
        Faults faults = new Faults();
        T result = faults.read(field, typed, standard, key, reading);
        faults.refuse();
        return result;
    }

    /** @throws Refusal if anything is wrong */
    public void refuse() {
        if (!byField.isEmpty()) {
            throw new Refusal(byField);
        }
    }
}
