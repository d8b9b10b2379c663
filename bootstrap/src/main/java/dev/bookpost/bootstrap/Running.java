package dev.bookpost.bootstrap;

import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parts of the program, stopped in the reverse order of their start. */
final class Running implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Running.class);

    private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();

    <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** What happens by the clock, in a thread of its own. Every process does it, and none has to wait for another. */
    void every(Duration period, Runnable work) {
        add(schedule(period, work));
    }

    /** Like {@link #every}, for work that is safe to abandon: shutdown interrupts it and does not wait. */
    void everyUntilShutdown(Duration period, Runnable work) {
        parts.push(schedule(period, work)::shutdownNow);
    }

    private static ScheduledExecutorService schedule(Duration period, Runnable work) {
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("housekeeping").factory());
        Runnable again = () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) { // or it would never run again
                if (!timer.isShutdown()) {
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
                log.warn("Cannot stop {}", part, e);
            }
        }
    }
}
