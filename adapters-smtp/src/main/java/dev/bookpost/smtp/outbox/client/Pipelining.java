package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which emails to one server are sent as a {@link CommandGroup}, if the server offers it.
 *
 * <p>The offer is not always true, for example behind an nginx proxy. After a protocol error, a closed connection or
 * silence, pipelining stays off for ten minutes. Retries are never pipelined.
 */
@NullMarked
final class Pipelining {

    /** Otherwise every email of a backlog would wait for a silent server once before the outage is noticed. */
    static final Duration SUSPENSION = Duration.ofMinutes(10);

    private final boolean isEnabled;
    private final LongSupplier clock;
    private final RecentIds excluded = new RecentIds();
    private long resumesAt;
    private boolean hasWorked;

    /** Takes a monotonic clock in nanoseconds. */
    Pipelining(boolean isEnabled, LongSupplier clock) {
        this.isEnabled = isEnabled;
        this.clock = clock;
        resumesAt = clock.getAsLong();
    }

    /** A retry is never pipelined, so an email can lose at most one attempt to a server that mishandles groups. */
    boolean isAllowedFor(Mail mail) {
        return mail.log().stream().allMatch(Attempt::recordsNoAttempt) && isAllowedFor(mail.id());
    }

    synchronized boolean isAllowedFor(UUID email) {
        return isEnabled && clock.getAsLong() - resumesAt >= 0 && !excluded.contains(email);
    }

    /** Call it when a group has failed without a refusal. It stops for that email, and for a while for all others. */
    synchronized void onUnclearFailure(UUID email) {
        resumesAt = clock.getAsLong() + SUSPENSION.toNanos();
        excluded.add(email);
        hasWorked = false;
    }

    /** Notes how a group ended. Until the server has accepted one, any unexplained refusal may be about pipelining. */
    synchronized void onResult(UUID email, SendOutcome outcome) {
        hasWorked |= outcome instanceof SendOutcome.Delivered;
        if (!hasWorked && ConnectionRules.isUnexplained(outcome)) {
            onUnclearFailure(email);
        }
    }
}
