package dev.bookpost.domain.outbox.health;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * When a waiting email first failed.
 *
 * @param cause the kind of failure for which it is waiting now
 */
@NullMarked
public record FailureStart(Instant at, String cause) {
    /** Whether the server blamed itself, and not the email. */
    boolean isServerError() {
        return "SERVER_ERROR".equals(cause);
    }
}
