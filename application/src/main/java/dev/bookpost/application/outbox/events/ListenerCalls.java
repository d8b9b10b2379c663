package dev.bookpost.application.outbox.events;

import dev.bookpost.domain.outbox.runtime.LogThrottle;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the listeners one at a time on the thread {@code outbox-listeners}, which exists only while it is needed. Stored events come
 * first. The others wait in memory, and are dropped if there are too many.
 */
@NullMarked
final class ListenerCalls {

    private static final Logger log = LoggerFactory.getLogger(ListenerCalls.class);
    private static final int MAX_WAITING = 10_000;
    private static final Duration AFTER_DATABASE_FAILURE = Duration.ofSeconds(5);
    private static final Duration TIME_TO_RELEASE = Duration.ofSeconds(2);

    private final DeliverEventsUseCase stored;
    private final LogThrottle databaseFailures;
    private final Queue<Runnable> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final AtomicBoolean hasDueEvents = new AtomicBoolean();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final AtomicBoolean isDropping = new AtomicBoolean();
    private final AtomicReference<@Nullable Future<?>> timer = new AtomicReference<>();
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform()
                    .daemon()
                    .name("outbox-listeners")
                    .inheritInheritableThreadLocals(false)
                    .factory());
    private volatile boolean isStopped;

    ListenerCalls(DeliverEventsUseCase stored, InstantSource clock) {
        this.stored = stored;
        databaseFailures = new LogThrottle(Duration.ofMinutes(10), clock);
        thread.setRemoveOnCancelPolicy(true);
        thread.setKeepAliveTime(10, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true); // so it never has to be shut down
    }

    /** Notes that this process holds stored events that are due. */
    void onStored() {
        hasDueEvents.set(true);
        wake();
    }

    /** Runs a call that may be lost. It must not throw. */
    void submit(Runnable call) {
        if (waiting.offer(call)) {
            isDropping.compareAndSet(waiting.size() < MAX_WAITING / 2, false);
            wake();
        } else if (!isDropping.getAndSet(true)) {
            log.warn(
                    "Events of sent emails are being dropped, because {} are waiting for a slow listener", MAX_WAITING);
        }
    }

    /** An outbox can still be used after it was closed, so news ends a stop. */
    private void wake() {
        isStopped = false;
        if (!isScheduled.getAndSet(true)) {
            thread.execute(this::work);
        }
    }

    private void work() {
        isScheduled.set(false);
        while (!isStopped && (hasDueEvents.get() || !waiting.isEmpty())) {
            if (hasDueEvents.getAndSet(false)) {
                deliverStored();
            } else {
                Optional.ofNullable(waiting.poll()).ifPresent(Runnable::run);
            }
        }
    }

    private void deliverStored() {
        Optional<Duration> next;
        try {
            next = stored.deliverSome(() -> isStopped);
        } catch (RuntimeException | Error e) {
            if (!isStopped && databaseFailures.allows()) {
                log.warn("Could not read or write the listeners' events, and will try again", e);
            }
            next = Optional.of(AFTER_DATABASE_FAILURE);
        }
        if (next.filter(wait -> !wait.isPositive()).isPresent()) {
            hasDueEvents.set(true);
        } else {
            setTimer(next.filter(any -> !isStopped)
                    .map(wait -> thread.schedule(this::onTimer, wait.toNanos(), TimeUnit.NANOSECONDS))
                    .orElse(null));
        }
    }

    private void onTimer() {
        hasDueEvents.set(true);
        work();
    }

    /** Returns whether it has replaced one. */
    private boolean setTimer(@Nullable Future<?> next) {
        Future<?> old = timer.getAndSet(next);
        if (old != null) {
            old.cancel(false);
        }
        return old != null;
    }

    /** Waits until the events that are due have been handled, and returns whether they have. */
    boolean await(Duration limit) {
        return isDone(thread.submit(() -> {}), limit);
    }

    /**
     * Waits as {@link #await} does, and then leaves the remaining stored events to the next process. An alert about dropped events is posted
     * in the rest of the time.
     */
    void stop(Duration limit) {
        long start = System.nanoTime();
        boolean hasFinished = await(limit);
        isStopped = true;
        waiting.clear();
        if (!hasFinished) {
            log.warn(
                    "Listeners are still busy at shutdown. The remaining failures are stored for the next process that sends");
        }
        Future<?> alert = onOwnThread("outbox-listeners-alert", stored::postAlertNow);
        if (setTimer(null) || !hasFinished) {
            isDone(onOwnThread("outbox-listeners-release", stored::release), TIME_TO_RELEASE);
        }
        isDone(alert, limit.plus(TIME_TO_RELEASE).minusNanos(System.nanoTime() - start));
    }

    /** A listener, the database or the alert channel may hang, and must hold up neither the others nor the shutdown. */
    private static Future<?> onOwnThread(String name, Runnable work) {
        FutureTask<Boolean> task = new FutureTask<>(work, true);
        Thread.ofPlatform().daemon().name(name).start(task);
        return task;
    }

    private static boolean isDone(Future<?> task, Duration limit) {
        try {
            task.get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }
}
