package dev.bookpost.application.directory;

import dev.bookpost.application.directory.internal.LineErrors;
import org.jspecify.annotations.NullMarked;

/** Collects the first errors of a file, in order, each with its line and column. */
@NullMarked
public final class ImportErrors {
    final LineErrors errors = new LineErrors();

    /** Adds an error whose text takes the line, the column and one detail. Stops the import at the fiftieth. */
    public void add(long line, int column, String key, Object detail) {
        errors.add(line, column, key, detail);
    }

    /** Throws a refusal if there are any errors. */
    public void refuse() {
        errors.refuse();
    }
}
