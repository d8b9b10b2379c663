package dev.bookpost.application.outbox.internal;

import dev.bookpost.domain.outbox.internal.ThreadLoop;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a running program and its periodic tasks. Closing it stops them in the reverse order of their start. */
@NullMarked
public final class Running implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Running.class);

    private static final Duration TIME_TO_FINISH = Duration.ofSeconds(3);

    private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();

    /** Registers a part to be closed, and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Runs the work now and after each period, on a thread of its own. Shutdown waits briefly for a run that has started. */
    public void every(Duration period, Runnable work) {
        add(new Task(period, work, TIME_TO_FINISH)).thread.start();
    }

    /** Like {@link #every}, for work that is safe to abandon: shutdown interrupts it and does not wait. */
    public void everyUntilShutdown(Duration period, Runnable work) {
        add(new Task(period, work, Duration.ZERO)).thread.start();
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

    private static final class Task implements AutoCloseable {

        private final Duration period;
        private final Runnable work;
        private final Duration timeToFinish;
        private final CountDownLatch closed = new CountDownLatch(1);
        private final Thread thread = Thread.ofPlatform()
                .daemon()
                .name("housekeeping")
                .unstarted(() -> ThreadLoop.repeat(this::waitAndRun, this::onFailure));
        private long delayNanos;
        private boolean failing;

        Task(Duration period, Runnable work, Duration timeToFinish) {
            this.period = period;
            this.work = work;
            this.timeToFinish = timeToFinish;
        }

        private boolean waitAndRun() throws InterruptedException {
            Thread.interrupted(); // the work may have left the flag set
            if (closed.await(delayNanos, TimeUnit.NANOSECONDS)) {
                return false;
            }
            delayNanos = TimeUnit.NANOSECONDS.convert(period);
            work.run();
            failing = false;
            return true;
        }

        private void onFailure(Throwable failure) {
            boolean isRepeat = failing && period.toMinutes() == 0;
            failing = true;
            if (closed.getCount() > 0 && !isRepeat) {
                log.warn("Housekeeping failed and will be tried again", failure);
            }
        }

        @Override
        public void close() {
            closed.countDown();
            try {
                if (thread.isAlive() && timeToFinish.isPositive() && !thread.join(timeToFinish)) {
                    log.warn("A background task is still running at shutdown, and is being interrupted");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            thread.interrupt();
        }
    }
}
