package dev.bookpost.application.outbox.runtime;

import dev.bookpost.domain.outbox.runtime.ThreadLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs periodic tasks. One thread waits for all of them, and each run gets a thread of its own, so that a slow task delays
 * no other. Unlike a scheduled executor, it survives an error in its own thread, as when the host's heap is full.
 */
@NullMarked
final class Housekeeping {

    /** Log filters know this name. */
    private static final Logger log = LoggerFactory.getLogger(Running.class);

    private final List<Task> tasks = new ArrayList<>();
    private boolean hasTimer;

    /** Closing the result ends the task, after waiting for a run that has started. */
    synchronized AutoCloseable schedule(
            Duration period, BooleanSupplier isNeeded, Runnable work, Duration timeToFinish) {
        if (!hasTimer) {
            Thread.ofPlatform()
                    .daemon()
                    .name("housekeeping-timer")
                    .start(() -> ThreadLoop.repeat(
                            this::startDueTasks, e -> log.warn("Could not start a periodic task", e)));
            hasTimer = true;
        }
        Task task = new Task(period, isNeeded, work, timeToFinish);
        tasks.add(task);
        notifyAll();
        return task;
    }

    /** Returns whether there are any tasks left. */
    private synchronized boolean startDueTasks() throws InterruptedException {
        hasTimer = !tasks.isEmpty();
        if (hasTimer) {
            long wait = Long.MAX_VALUE;
            for (Task task : tasks) {
                wait = Math.min(wait, task.startIfDue());
            }
            TimeUnit.NANOSECONDS.timedWait(this, wait);
        }
        return hasTimer;
    }

    /** Its mutable fields are guarded by the outer lock. */
    private final class Task implements AutoCloseable {

        private final long period;
        private final BooleanSupplier isNeeded;
        private final Runnable work;
        private final Duration timeToFinish;
        private long dueAt = System.nanoTime();
        private @Nullable Thread thread;
        private volatile boolean isClosed;
        private volatile boolean isFailing;

        Task(Duration period, BooleanSupplier isNeeded, Runnable work, Duration timeToFinish) {
            this.period = TimeUnit.NANOSECONDS.convert(period);
            this.isNeeded = isNeeded;
            this.work = work;
            this.timeToFinish = timeToFinish;
        }

        /** Returns the nanoseconds until it has to be asked again. The end of a run wakes the timer. */
        long startIfDue() {
            if (thread == null && System.nanoTime() - dueAt >= 0) {
                dueAt = System.nanoTime() + period;
                if (isNeeded.getAsBoolean()) {
                    thread = Thread.ofPlatform().daemon().name("housekeeping").start(this::run);
                }
            }
            return thread == null ? dueAt - System.nanoTime() : Long.MAX_VALUE;
        }

        private void run() {
            try {
                work.run();
                isFailing = false;
            } catch (Throwable e) {
                report(e);
            } finally {
                synchronized (Housekeeping.this) {
                    thread = null;
                    dueAt = System.nanoTime() + period;
                    Housekeeping.this.notifyAll();
                }
            }
        }

        private void report(Throwable failure) {
            boolean isRepeat = isFailing && period < TimeUnit.MINUTES.toNanos(1);
            isFailing = true;
            try {
                if (!isClosed && !isRepeat) {
                    log.warn("Housekeeping failed and will be tried again", failure);
                }
            } catch (Throwable again) {
                // Logging needs memory too.
            }
        }

        @Override
        public void close() {
            Thread running;
            synchronized (Housekeeping.this) {
                isClosed = true;
                tasks.remove(this);
                running = thread;
                Housekeeping.this.notifyAll();
            }
            if (running == null) {
                return;
            }
            try {
                if (timeToFinish.isPositive() && !running.join(timeToFinish)) {
                    log.warn("A background task is still running at shutdown, and is being interrupted");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            running.interrupt();
        }
    }
}
