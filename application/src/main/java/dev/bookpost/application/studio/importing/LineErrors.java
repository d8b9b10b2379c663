package dev.bookpost.application.studio.importing;

import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the first errors of a file, in order, each with its line and column.
 *
 * <p>It keeps at most 50.
 */
@NullMarked
public final class LineErrors {
    private static final int MAX_ERRORS = 50;

    private final Map<String, String> faults = new LinkedHashMap<>();

    /** Adds an error whose text takes the line, the column and one detail. Stops the import at the fiftieth. */
    public void add(long line, int column, String key, Object detail) {
        faults.putIfAbsent(
                "line " + line + ", column " + column, key + "|" + line + "|" + column + "|" + shown(detail));
        if (faults.size() >= MAX_ERRORS) {
            refuse();
        }
    }

    /** Shortens a cell, and removes the character that separates the arguments of a message. */
    static String shown(Object detail) {
        return "%.80s".formatted(detail).replace('|', ' ');
    }

    /** Throws a refusal if there are any errors. */
    public void refuse() {
        if (!faults.isEmpty()) {
            throw new Refusal(faults);
        }
    }
}
