package dev.bookpost.application.outbox.operations;

import org.jspecify.annotations.NullMarked;

/** More emails match than an operator confirmed, so none were discarded. */
@NullMarked
public final class StaleCountException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    StaleCountException() {
        super("Nothing was discarded, because more emails match than were confirmed. Count them again.");
    }
}
