package dev.bookpost.domain.studio.text;

import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/** What people typed, without the characters that no reader sees but software obeys. */
public final class Typed {

    private static final String JOINERS = "\u200C\u200D"; // Persian and emoji need them
    private static final String INVISIBLE_LETTERS = "\u115F\u1160\u3164\uFFA0\u2800";

    private Typed() {}

    /**
     * One line, such as a name: every run of white space becomes one blank.
     *
     * @return empty if nothing visible is left, or if the text is too long or no Unicode
     */
    public static Optional<String> line(String typed, int maxLength) {
        return lines(typed, maxLength)
                .map(text -> text.replaceAll("[ \n]+", " "))
                .filter(text -> text.codePoints().anyMatch(c -> JOINERS.indexOf(c) < 0));
    }

    /** Several lines, perhaps none. */
    public static Optional<String> lines(String typed, int maxLength) {
        String text = typed.replace("\r\n", "\n");
        boolean isText = text.codePoints().allMatch(c -> c != 0 && Character.getType(c) != Character.SURROGATE);
        if (text.length() > maxLength || !isText) {
            return Optional.empty();
        }
        String kept = text.codePoints()
                .map(c -> c != '\n' && (Character.isWhitespace(c) || Character.isSpaceChar(c)) ? ' ' : c)
                .filter(Typed::isKept)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return Optional.of(Normalizer.normalize(kept, Normalizer.Form.NFC).strip());
    }

    private static boolean isKept(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> c == '\n';
            case Character.FORMAT -> JOINERS.indexOf(c) >= 0;
            case Character.PRIVATE_USE, Character.UNASSIGNED -> false;
            default -> INVISIBLE_LETTERS.indexOf(c) < 0;
        };
    }

    /** @throws RuntimeException also for a year of more than four digits: it leaves no room for calculations */
    public static Instant instant(String text) {
        return Instant.parse(withShortYear(text));
    }

    /** @throws RuntimeException as {@link #instant} */
    public static LocalDate day(String text) {
        return LocalDate.parse(withShortYear(text));
    }

    private static String withShortYear(String time) {
        if (time.startsWith("+") || time.startsWith("-")) {
            throw new IllegalArgumentException("The year has more than four digits");
        }
        return time;
    }
}
