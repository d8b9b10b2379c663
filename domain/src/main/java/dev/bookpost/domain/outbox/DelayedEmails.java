package dev.bookpost.domain.outbox;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The emails that have waited for over two minutes because of a hold, or of a failure that did not count as an attempt.
 *
 * @param causes the commonest first; none if no email is delayed
 */
@NullMarked
public record DelayedEmails(int count, List<Cause> causes) {
    public static final DelayedEmails NONE = new DelayedEmails(0, List.of());

    /** How long an email waits before it is reported. */
    public static final Duration AFTER = Duration.ofMinutes(2);

    /**
     * One kind of failure that delays emails.
     *
     * @param kind the kind of failure, such as {@code QUOTA}
     * @param reply the commonest, without addresses; empty if none is stored
     */
    public record Cause(String kind, String reply) {}

    /** Returns the commonest reply, or an empty string. */
    public String reply() {
        return causes.isEmpty() ? "" : causes.getFirst().reply();
    }
}
