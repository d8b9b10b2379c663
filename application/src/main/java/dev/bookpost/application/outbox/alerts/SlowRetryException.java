package dev.bookpost.application.outbox.alerts;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The receiver has refused an alert, or has taken it without answering. A quick retry would fail again or post a copy. */
@NullMarked
public final class SlowRetryException extends IOException {
    private static final long serialVersionUID = 1;

    public SlowRetryException(String message) {
        super(message);
    }
}
