package dev.bookpost.application.outbox;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import dev.bookpost.domain.outbox.SendOutcome;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Follows a provider that takes emails without saying whether it accepted them. Probing it ties an email to it, so a new
 * email is risked on that less often the longer the silence lasts.
 */
@NullMarked
final class Silence {
    private static final long SHORTEST_WAIT = TimeUnit.SECONDS.toNanos(15);
    private static final long LONGEST_WAIT = TimeUnit.MINUTES.toNanos(15);

    private final LongSupplier clock;
    private OptionalLong since = OptionalLong.empty();
    private long nextProbe;

    /** Takes a monotonic clock in nanoseconds. */
    Silence(LongSupplier clock) {
        this.clock = clock;
    }

    /** A conflict is uncertain too, but shows that the provider works and has a request with the email's key. */
    static boolean isShownBy(SendOutcome outcome) {
        return outcome instanceof SendOutcome.Rejected rejected
                && rejected.uncertain()
                && rejected.reply().code() != HTTP_CONFLICT;
    }

    synchronized void learn(SendOutcome outcome) {
        long now = clock.getAsLong();
        if (isShownBy(outcome)) {
            since = OptionalLong.of(since.orElse(now));
            nextProbe = now + Math.clamp((now - since.getAsLong()) / 2, SHORTEST_WAIT, LONGEST_WAIT);
        } else if (!(outcome instanceof SendOutcome.Unsendable)) { // the provider never saw such an email
            since = OptionalLong.empty();
        }
    }

    synchronized boolean lasts() {
        return since.isPresent();
    }

    synchronized boolean allowsNewEmail() {
        return since.isEmpty() || clock.getAsLong() - nextProbe >= 0;
    }

    synchronized void endWait() {
        nextProbe = clock.getAsLong();
    }
}
