package dev.bookpost.domain.outbox;

import java.time.Instant;

/**
 * One line in the log of a mail.
 *
 * @param at when the mail was claimed for it, or when an unexplained failure ended, by the database's clock
 * @param code see {@link Reply}
 */
public record Attempt(Instant at, int code, String text) {

    /** Starts a line that says why the email is waiting, and records no attempt. */
    public static final String NOTE = "Waiting for ";

    /** Whether this line starts with {@link #NOTE}. It is not named like a getter, which would add a JSON field. */
    public boolean recordsNoAttempt() {
        return code == 0 && text != null && text.startsWith(NOTE);
    }
}
