package dev.bookpost.domain.outbox.search;

import org.jspecify.annotations.NullMarked;

/** The cursor of a request for emails did not come from an earlier page of that list. */
@NullMarked
public final class InvalidCursorException extends IllegalArgumentException {

    public InvalidCursorException(Throwable cause) {
        super("The cursor is not valid", cause);
    }
}
