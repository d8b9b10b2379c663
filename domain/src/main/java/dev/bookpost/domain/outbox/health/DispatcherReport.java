package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.origins.Claimant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a dispatcher tells operators about itself.
 *
 * @param sendsPerSecond how many emails the mail server has recently been accepting from it
 * @param slowSends how many of its sends are waiting for a slow reply
 */
@NullMarked
public record DispatcherReport(
        RelayState state, @Nullable String lastError, double sendsPerSecond, int slowSends, Claimant claimant) {

    /** Creates the report of a dispatcher that does not choose emails by their origin. */
    public DispatcherReport(RelayState state, @Nullable String lastError, double sendsPerSecond, int slowSends) {
        this(state, lastError, sendsPerSecond, slowSends, Claimant.OF_EVERY_EMAIL);
    }

    /** Returns this report as that of the claimant. */
    public DispatcherReport by(Claimant sender) {
        return new DispatcherReport(state, lastError, sendsPerSecond, slowSends, sender);
    }
}
