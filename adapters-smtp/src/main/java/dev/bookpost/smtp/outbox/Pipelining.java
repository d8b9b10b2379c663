package dev.bookpost.smtp.outbox;

import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Decides which emails to one server are sent as a {@link CommandGroup}, if the server offers it. */
@NullMarked
final class Pipelining {

    /** Otherwise every email of a backlog would wait for a silent server once before the outage is noticed. */
    static final Duration SUSPENSION = Duration.ofMinutes(10);

    private final boolean isEnabled;
    private final LongSupplier clock;
    private final RecentIds excluded = new RecentIds();
    private long resumesAt;

    /** Takes a monotonic clock in nanoseconds. */
    Pipelining(boolean isEnabled, LongSupplier clock) {
        this.isEnabled = isEnabled;
        this.clock = clock;
        resumesAt = clock.getAsLong();
    }

    synchronized boolean isAllowedFor(UUID email) {
        return isEnabled && clock.getAsLong() - resumesAt >= 0 && !excluded.contains(email);
    }

    /** Call it when a group has failed without a refusal. It stops for that email, and for a while for all others. */
    synchronized void onUnclearFailure(UUID email) {
        resumesAt = clock.getAsLong() + SUSPENSION.toNanos();
        excluded.add(email);
    }
}
