package dev.bookpost.application.outbox.dispatch;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a {@link Dispatcher} polls, settles and looks for abandoned emails, and whether it is still making
 * progress. Only the dispatcher's thread may call it, except where a method says otherwise.
 */
@NullMarked
final class DispatchSchedule {

    static final Duration GATHER_TIME = Duration.ofMillis(50);

    private static final long STUCK_AFTER = TimeUnit.SECONDS.toNanos(20);
    private static final long STALLED_AFTER = TimeUnit.MINUTES.toNanos(1);
    private static final long BUSY_POLL = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SETTLE_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int BURST_THRESHOLD = 3;

    private final DispatcherSettings settings;
    private final LongSupplier clock;
    private final SplittableRandom jitter;
    private final AtomicInteger recentCommits = new AtomicInteger();
    private volatile OptionalLong roundStart = OptionalLong.empty();
    private volatile long progressAt;
    private long nextLookForAbandoned;
    private long settledAt;
    private long commitsCountedSince;
    private volatile boolean failing;

    /** Takes a monotonic clock in nanoseconds. */
    DispatchSchedule(DispatcherSettings settings, LongSupplier clock) {
        this.settings = settings;
        this.clock = clock;
        jitter = new SplittableRandom(clock.getAsLong());
        restart();
    }

    /** Starts all periods from now. Call it before the dispatcher's thread starts. */
    void restart() {
        progressAt = clock.getAsLong();
        settledAt = progressAt;
        commitsCountedSince = progressAt;
        postponeAbandoned();
    }

    void onRoundStart() {
        roundStart = OptionalLong.of(clock.getAsLong());
    }

    void onRoundEnd(boolean failed) {
        roundStart = OptionalLong.empty();
        failing = failed;
        if (failed) {
            postponeAbandoned();
        }
    }

    /** Whether the last round could not read or write the outbox. */
    boolean isFailing() {
        return failing;
    }

    /** Whether the current round has been running for too long. Any thread may call it. */
    boolean isStuck() {
        OptionalLong start = roundStart;
        return start.isPresent() && clock.getAsLong() - start.getAsLong() > STUCK_AFTER;
    }

    /** Notes that a send has finished, or that there is a reason why none has. Any thread may call it. */
    void onProgress() {
        progressAt = clock.getAsLong();
    }

    /** Whether there has been no progress for a minute, apart from the wait for a poll. Any thread may call it. */
    boolean isStalled() {
        return clock.getAsLong() - progressAt
                > STALLED_AFTER + (failing ? 0 : longestPoll().toNanos());
    }

    Duration longestPoll() {
        return settings.poll().multipliedBy(5).dividedBy(4);
    }

    /** Returns how many nanoseconds to wait for the next round. It varies, so that processes do not poll in step. */
    long nextWait(boolean hasUnsettled, boolean hasResults) {
        long poll = settings.poll().toNanos();
        if (hasUnsettled) { // leases need renewing, however rarely the outbox is polled
            poll = Math.min(poll, BUSY_POLL);
        }
        if (hasResults) {
            poll = Math.min(poll, SETTLE_INTERVAL);
        }
        return jitter.nextLong(poll * 3 / 4, poll * 5 / 4);
    }

    /** Notes a commit that enqueued emails. Any thread may call it. */
    void onCommit() {
        recentCommits.incrementAndGet();
    }

    /** Whether commits arrive so quickly that waiting for {@link #GATHER_TIME} lets one claim serve many of them. */
    boolean shouldGatherCommits() {
        long now = clock.getAsLong();
        boolean isBurst = recentCommits.get() >= BURST_THRESHOLD;
        if (isBurst || now - commitsCountedSince > GATHER_TIME.toNanos()) {
            recentCommits.set(0);
            commitsCountedSince = now;
        }
        return isBurst;
    }

    /** Whether to settle now. While draining a backlog another round follows, and one transaction then settles more. */
    boolean shouldSettle(boolean isDraining, int results) {
        long now = clock.getAsLong();
        boolean hasFewResults = results < 2 * settings.batch(); // a crash would send them again
        if (isDraining && hasFewResults && now - settledAt < SETTLE_INTERVAL) {
            return false;
        }
        settledAt = now;
        return true;
    }

    /** Leaves other processes time to write their results, as after a database outage. */
    void postponeAbandoned() {
        nextLookForAbandoned = clock.getAsLong() + settings.margin().toNanos();
    }

    boolean shouldLookForAbandoned() {
        return clock.getAsLong() - nextLookForAbandoned >= 0;
    }
}
