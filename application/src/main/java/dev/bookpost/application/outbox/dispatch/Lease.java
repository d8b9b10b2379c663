package dev.bookpost.application.outbox.dispatch;

import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;

/** A lease as the process that asked for it sees it, on the monotonic clock. */
record Lease(UUID id, long endNanos, LongSupplier clock) {

    /** To be called before the claim: the lease then ends here before it ends in the database. */
    static Lease begin(Duration length, LongSupplier clock) {
        return new Lease(UUID.randomUUID(), clock.getAsLong() + length.toNanos(), clock);
    }

    boolean lastsAnother(Duration time) {
        return endNanos - clock.getAsLong() > time.toNanos();
    }
}
