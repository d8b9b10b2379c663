package dev.bookpost.application.outbox.blame;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker, which says when the next probe is due. Its owner decides which emails it applies to. Not
 * thread-safe.
 *
 * <p>For example, a connection is refused at 9:00:00, and the breaker opens. At 9:00:01 it is half open, so one email
 * probes. That fails too, and the breaker is open for two more seconds, then four, and so on until it is closed.
 */
@NullMarked
final class Breaker {

    enum State {
        /** Nothing is failing. */
        CLOSED,
        /** Emails wait, and no probe is due yet. */
        OPEN,
        /** A probe is due. */
        HALF_OPEN
    }

    private final LongSupplier clock;
    private @Nullable Failure cause;
    private Backoff backoff = Backoff.PROBES;
    private long openedAt;
    private long probeAt;

    /** Takes a monotonic clock in nanoseconds. */
    Breaker(LongSupplier clock) {
        this.clock = clock;
    }

    State state() {
        if (cause == null) {
            return State.CLOSED;
        }
        return timeToProbe().isPositive() ? State.OPEN : State.HALF_OPEN;
    }

    /** Returns the latest failure, or null while it is closed. */
    @Nullable
    Failure cause() {
        return cause;
    }

    /** Returns the time until the next probe, which is negative once that is due. */
    Duration timeToProbe() {
        return Duration.ofNanos(probeAt - clock.getAsLong());
    }

    /**
     * Opens the breaker, or keeps it open after another failure. A new interval starts only if a probe is due, so four
     * connections that fail together cause one interval and not four. A change of {@code intervals} starts again from
     * the shortest.
     */
    void open(Failure failure, Backoff intervals) {
        if (cause == null || !intervals.equals(backoff)) {
            makeProbeDue();
        }
        cause = failure;
        backoff = intervals;
        if (state() == State.HALF_OPEN) {
            startInterval();
        }
    }

    /** Starts the wait until the next probe. It is called when a probe is sent, or to postpone one. */
    void startInterval() {
        long now = clock.getAsLong();
        probeAt = now + backoff.after(Duration.ofNanos(now - openedAt)).toNanos();
    }

    void close() {
        cause = null;
    }

    /** Makes a probe due at once, and starts again from the shortest interval. */
    void makeProbeDue() {
        openedAt = clock.getAsLong();
        // The probe is a minute overdue, so that even an email that gives others a head start may take it.
        probeAt = openedAt - Backoff.MINUTE.toNanos();
    }
}
