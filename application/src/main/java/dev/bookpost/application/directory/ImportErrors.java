package dev.bookpost.application.directory;

import dev.bookpost.domain.Refusal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Collects the first errors of a file, in order, each with its line and column. */
@NullMarked
public final class ImportErrors {
    private static final int MAX_ERRORS = 50;
    private final Map<String, String> faults = new LinkedHashMap<>();
    /** Adds an error whose text takes the line, the column and one detail. Stops the import at the fiftieth. */
    public void add(long line, int column, String key, Object detail) {
        String shown = "%.80s".formatted(detail).replace('|', ' ');
        faults.putIfAbsent("line " + line + ", column " + column, key + "|" + line + "|" + column + "|" + shown);
        if (faults.size() >= MAX_ERRORS) {
            refuse();
        }
    }
    /** Throws a refusal if there are any errors. */
    public void refuse() {
        if (!faults.isEmpty()) {
            throw new Refusal(faults);
        }
    }
}
