package dev.bookpost.application.outbox.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Someone who may at least see the outbox.
 *
 * @param name appears in the log of actions
 * @param mayReadContents whether they may see what applications have written, which can hold codes and reset links
 */
@NullMarked
public record Operator(String name, boolean mayChange, boolean mayReadContents) {

    /** Thrown when an operator asks for more than they may. */
    public static final class NotPermitted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Throws unless they may change the outbox. */
    public void requireMayChange() {
        if (!mayChange) {
            throw new NotPermitted();
        }
    }
}
