package dev.bookpost.http.studio.csv;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Makes one name of the name, first name and last name columns. */
@NullMarked
final class NameCells {
    private static final Pattern FULL_NAME_HEADING = Pattern.compile("(?i)full|성명|성함");
    private static final Pattern HANGUL = Pattern.compile("[가-힣]+");

    private final boolean alwaysFull;
    private int withSurname;
    private int withoutSurname;

    /** Next to a surname column, a plain "Name" or 이름 column may hold given names or full names. */
    NameCells(String nameHeading, boolean hasFirstNames) {
        alwaysFull = hasFirstNames || FULL_NAME_HEADING.matcher(nameHeading).find();
    }

    /** Counts the rows that show how the file writes Korean names. */
    void survey(String name, String last) {
        if (includesKoreanSurname(name, last)) {
            withSurname++;
        } else if (!name.isEmpty() && !name.startsWith(last)) {
            withoutSurname++;
        }
    }

    String join(String name, String first, String last) {
        String given = name.isEmpty() ? first : name;
        if (last.isEmpty() || (alwaysFull && !name.isEmpty()) || includesSurname(given, last, !name.isEmpty())) {
            return given;
        }
        return HANGUL.matcher(last + given).matches() ? last + given : (given + " " + last).strip();
    }

    /** 정 and 정민 are 정정민, unless the other rows show that the column holds full names. */
    private boolean includesSurname(String name, String surname, boolean mayBeFull) {
        if (includesKoreanSurname(name, surname)) {
            return true;
        }
        return mayBeFull
                && (name.endsWith(" " + surname)
                        || name.startsWith(surname + " ")
                        || name.startsWith(surname + ",")
                        || (name.startsWith(surname)
                                && HANGUL.matcher(name).matches()
                                && withSurname > withoutSurname));
    }

    /** Korean given names rarely have more than two syllables. */
    private static boolean includesKoreanSurname(String name, String surname) {
        return !surname.isEmpty()
                && name.startsWith(surname)
                && name.length() >= surname.length() + 2
                && HANGUL.matcher(name).matches();
    }
}
