package dev.bookpost.http.studio.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.studio.refusal.Faults;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The encodings in which spreadsheets save a CSV file. */
@NullMarked
public enum Encoding {
    UTF_8("UTF-8"),
    UTF_16LE("UTF-16LE"),
    UTF_16BE("UTF-16BE"),
    WESTERN("windows-1252", "iso-8859-1"),
    KOREAN("windows-949", "cp949", "euc-kr", "ks_c_5601-1987"),
    CENTRAL_EUROPEAN("windows-1250"),
    MAC_ROMAN("x-MacRoman", "macintosh", "mac-roman"),
    JAPANESE("windows-31j", "shift_jis", "shift-jis", "sjis", "cp932"),
    CYRILLIC("windows-1251"),
    TURKISH("windows-1254", "iso-8859-9"),
    BALTIC("windows-1257"),
    CHINESE("GB18030"),
    TRADITIONAL_CHINESE("Big5-HKSCS", "big5");

    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> aliases;

    Encoding(String label, String... aliases) {
        this.label = label;
        this.aliases = List.of(aliases);
    }

    /** Returns the name that the API uses. */
    public String label() {
        return label;
    }

    public Charset charset() {
        return Charset.forName(label);
    }

    /** Reads a name as browsers do. For example, a file that is called EUC-KR can have any syllable of Windows-949. */
    static Optional<Encoding> named(String name) {
        return Stream.of(values())
                .filter(encoding -> encoding.label.equalsIgnoreCase(name)
                        || encoding.aliases.contains(name.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    /** Returns our name for a charset, if it has one. The JDK calls Windows-949 {@code x-windows-949}. */
    static String labelOf(Charset charset) {
        return Stream.of(values())
                .filter(encoding -> encoding.charset().equals(charset))
                .map(Encoding::label)
                .findFirst()
                .orElse(charset.name());
    }

    /** Also knows the JDK's other encodings. Throws a refusal for an unknown name. */
    public static Charset charsetNamed(String name) {
        return named(name)
                .map(Encoding::charset)
                .orElseGet(
                        () -> Faults.readOne("charset", name, UTF_8.charset(), "fault.csv.charset", Charset::forName));
    }
}
