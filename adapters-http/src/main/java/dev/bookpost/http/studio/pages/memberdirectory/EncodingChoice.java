package dev.bookpost.http.studio.pages.memberdirectory;

import static java.util.Objects.requireNonNull;

import dev.bookpost.http.studio.csv.EncodedFile;
import dev.bookpost.http.studio.csv.Encoding;
import dev.bookpost.http.studio.pages.Form;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The encoding that the import reads a file in, and the others that the user can choose.
 *
 * @param chosen null if it is not clear, and the user has not chosen one yet
 */
@NullMarked
public record EncodingChoice(
        Form form,
        EncodedFile file,
        Map<Encoding, String> examples,
        @Nullable Encoding chosen) {
    static EncodingChoice of(Form form, EncodedFile file) {
        Optional<Encoding> detected = file.detect();
        Map<Encoding, String> examples = file.examples();
        Optional<Encoding> chosen = examples.keySet().stream()
                .filter(encoding -> encoding.name().equals(form.typed("encoding")))
                .findFirst()
                .or(() -> detected);
        return new EncodingChoice(form, file, examples, chosen.orElse(null));
    }

    public String name(Encoding encoding) {
        return form.page().text("import.encoding." + encoding);
    }

    String text() {
        return file.text(requireNonNull(chosen).charset());
    }

    /** Whether the other fields were filled in for another encoding, in which the headings may have meant something else. */
    boolean hasChanged() {
        return form.has("readAs") && !form.typed("readAs").equals(form.typed("encoding"));
    }
}
