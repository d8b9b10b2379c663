package dev.bookpost.application.outbox.runtime;

import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a running program and its periodic tasks. Closing it stops them in the reverse order of their start. */
@NullMarked
public final class Running implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Running.class);

    private static final Duration TIME_TO_FINISH = Duration.ofSeconds(3);

    private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();
    private final Housekeeping housekeeping = new Housekeeping();

    /** Registers a part to be closed, and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Runs the work now and after each period, on a thread of its own. Shutdown waits briefly for a run that has started. */
    public void every(Duration period, Runnable work) {
        every(period, () -> true, work);
    }

    /** Skips the runs for which the condition is false. All conditions share one thread, so it must not block. */
    void every(Duration period, BooleanSupplier isNeeded, Runnable work) {
        add(housekeeping.schedule(period, isNeeded, work, TIME_TO_FINISH));
    }

    /** Like {@link #every}, for work that is safe to abandon: shutdown interrupts it and does not wait. */
    void everyUntilShutdown(Duration period, BooleanSupplier isNeeded, Runnable work) {
        add(housekeeping.schedule(period, isNeeded, work, Duration.ZERO));
    }

    /** Like {@link #close}, but interrupts the parts' threads instead of waiting for them. */
    void closeWithoutWaiting() {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        Thread.currentThread().interrupt(); // ends every wait, and each part keeps the flag for the next
        close();
        if (!wasInterrupted) {
            Thread.interrupted();
        }
    }

    @Override
    public void close() {
        for (AutoCloseable part = parts.poll(); part != null; part = parts.poll()) {
            try {
                part.close();
            } catch (Exception | Error e) {
                log.warn("Could not stop {}", part, e);
            }
        }
    }
}
