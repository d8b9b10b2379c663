package dev.bookpost.application.outbox.internal;

import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a running program and its periodic tasks. Closing it stops them in the reverse order of their start. */
@NullMarked
public final class Running implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Running.class);

    private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();

    /** Registers a part to be closed, and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Runs the work now and after each period, on a thread of its own. Shutdown waits for a run that has started. */
    public void every(Duration period, Runnable work) {
        add(schedule(period, work));
    }

    /** Like {@link #every}, for work that is safe to abandon: shutdown interrupts it and does not wait. */
    public void everyUntilShutdown(Duration period, Runnable work) {
        parts.push(schedule(period, work)::shutdownNow);
    }

    private static ScheduledExecutorService schedule(Duration period, Runnable work) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("housekeeping").factory());
        AtomicBoolean failing = new AtomicBoolean();
        Runnable again = () -> {
            try {
                work.run();
                failing.set(false);
            } catch (RuntimeException | Error e) { // or it would never run again
                boolean isRepeat = failing.getAndSet(true) && period.toMinutes() == 0;
                if (!timer.isShutdown() && !isRepeat) {
                    log.warn("Housekeeping failed and will be tried again", e);
                }
            }
        };
        timer.scheduleWithFixedDelay(again, 0, period.toMillis(), TimeUnit.MILLISECONDS);
        return timer;
    }

    @Override
    public void close() {
        for (AutoCloseable part = parts.poll(); part != null; part = parts.poll()) {
            try {
                part.close();
            } catch (Exception e) {
                log.warn("Could not stop {}", part, e);
            }
        }
    }
}
