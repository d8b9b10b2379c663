package dev.bookpost.http.studio.pages;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the number to dial in a phone field, which is free text such as "010-1234-5678 (mother)". */
@NullMarked
public final class PhoneLink {
    private static final Pattern NUMBER = Pattern.compile("\\+?\\d[\\d ().\\p{Pd}]{5,}\\d");
    private static final int MAX_LENGTH = 16;

    private PhoneLink() {}

    /** Returns null if there is no number, or if several run together. */
    public static @Nullable String of(String text) {
        Matcher number = NUMBER.matcher(text.replaceFirst("(\\+\\d+) ?\\(0\\)", "$1"));
        String digits = number.find() ? number.group().replaceAll("[^+\\d]", "") : "";
        return digits.isEmpty() || digits.length() > MAX_LENGTH ? null : "tel:" + digits;
    }
}
