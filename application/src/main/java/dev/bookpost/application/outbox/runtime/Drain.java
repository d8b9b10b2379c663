package dev.bookpost.application.outbox.runtime;

import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.FailureStart;
import dev.bookpost.domain.outbox.health.Impact;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The waits for the store at shutdown. Reading it has no time limit of its own, so they run on another thread.
 *
 * <p>The wait for due emails ends once a failure that stops all emails is four seconds old. It ends at once if sending
 * is paused, or if all emails are stopped by a lasting cause, such as a refused login or a missing server. It continues
 * while only some emails or one process fail.
 */
@NullMarked
final class Drain {

    /** Log filters know this name. */
    private static final Logger log = LoggerFactory.getLogger(OutboxRuntime.class);

    private static final Duration TIME_TO_ANSWER = Duration.ofSeconds(1);
    private static final Duration TIME_TO_COUNT = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(50);

    /** Long enough for the two retries that come one and three seconds after a failure. */
    private static final Duration BRIEF_FAILURE = Duration.ofSeconds(4);

    private static final Set<RelayState> MAY_BE_BRIEF = EnumSet.of(
            RelayState.UNREACHABLE, RelayState.REJECTING, RelayState.SENDER_REFUSED, RelayState.KAFKA_UNAVAILABLE);

    private final OutboxStore store;
    private final BooleanSupplier waitsOnlyForOthers;
    private final InstantSource clock;
    private volatile long unavailableUntil = System.nanoTime();
    private final AtomicBoolean isCountPostponed = new AtomicBoolean();

    /** Takes whether the emails that are left are all of origins that this process does not send for. */
    Drain(OutboxStore store, BooleanSupplier waitsOnlyForOthers, InstantSource clock) {
        this.waitsOnlyForOthers = waitsOnlyForOthers;
        this.store = store;
        this.clock = clock;
    }

    /** Whether the database fails, or does not answer within a second. A drain and the close that follows it ask only once. */
    boolean isDatabaseUnavailable() {
        if (System.nanoTime() - unavailableUntil < 0) {
            return true;
        }
        try {
            return within(TIME_TO_ANSWER, () -> {
                store.ping();
                return false;
            });
        } catch (ExecutionException | TimeoutException e) {
            unavailableUntil = System.nanoTime() + TIME_TO_ANSWER.toNanos();
            log.info("The database does not answer, so the outbox closes without waiting. Any emails stay queued");
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Waits until no email is due or in flight, or until waiting longer is pointless. It then logs how many are left, unless this
     * process is running and sends are in flight. Closing finishes those, so the count is left to {@link #afterLastSend}.
     */
    void await(Duration timeout, boolean isRunning, Runnable beforeCounting) {
        long end = System.nanoTime() + timeout.toNanos();
        logEmailsLeft(timeout.plus(TIME_TO_COUNT), () -> {
            while (isSending(store.stats()) && end - System.nanoTime() > 0) {
                Thread.sleep(POLL); // other processes send too, so only the store knows when it is done
            }
            beforeCounting.run();
            OutboxActivity activity = store.activitySince(clock.instant());
            isCountPostponed.set(isRunning && activity.stats().sending() > 0);
            if (isCountPostponed.get()) {
                log.warn("The wait for due emails has ended while some are still being sent");
                return 0;
            }
            return activity.waiting();
        });
    }

    /** Logs the count that {@link #await} has postponed, if any. */
    void afterLastSend() {
        if (isCountPostponed.getAndSet(false)) {
            logEmailsLeft(
                    TIME_TO_COUNT, () -> store.activitySince(clock.instant()).waiting());
        }
    }

    private static void logEmailsLeft(Duration limit, Callable<Integer> count) {
        try {
            int left = within(limit, count);
            if (left > 0) {
                log.warn(
                        "{} still queued at shutdown. Sending continues when a dispatcher runs again",
                        left == 1 ? "1 email is" : left + " emails are");
            }
        } catch (ExecutionException | TimeoutException e) {
            log.warn("Could not find out whether emails are still queued at shutdown", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isSending(Stats now) {
        RelayState state = now.relay().state();
        boolean isBrief = isBriefFailure(now.relay());
        return (now.due() + now.sending() + now.published() > 0 || (now.pending() > 0 && (isBrief || hasJustFailed())))
                && !now.paused()
                && (state.isUp() || state == RelayState.UNKNOWN || isBrief || isPartialFailure(now))
                && (now.published() > 0 || !waitsOnlyForOthers.getAsBoolean());
    }

    /** Emails that a failure has put back for a second are not due meanwhile. */
    private boolean hasJustFailed() {
        return store.readProblems(problems -> problems.failureStarts().stream()
                .map(FailureStart::at)
                .anyMatch(problems.now().minus(BRIEF_FAILURE)::isBefore));
    }

    private boolean isBriefFailure(Relay relay) {
        return MAY_BE_BRIEF.contains(relay.state())
                && !NoServer.isReportedBy(relay)
                && relay.since() != null
                && store.readProblems(ProblemRepository::now)
                        .isBefore(relay.since().plus(BRIEF_FAILURE));
    }

    private boolean isPartialFailure(Stats now) {
        return store.readProblems(problems -> Impact.of(now, problems) != Impact.ALL_EMAILS);
    }

    static <T> T within(Duration limit, Callable<T> work)
            throws ExecutionException, TimeoutException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("outbox-drain").start(task);
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            task.cancel(true);
        }
    }
}
