package dev.bookpost.application.outbox.internal.pacing;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Learns how fast, and over how many connections, the mail server accepts emails from this process. A rate limit halves
 * the rate, and every accepted email raises it a little. Replies to RCPT are ignored, because a stranger's domain can
 * dictate them.
 *
 * <p>A limiter shared by all processes would add a contended row to every claim, and each of them sees the provider's
 * rejections anyway.
 *
 * <p>When the server reports too many connections, the process uses one fewer. It then tries one more every ten
 * seconds.
 */
@NullMarked
public final class Pacer {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final double MIN_RATE = 1;
    private static final long FIRST_RETRY = SECOND / 5;
    private static final long SLOWEST_RETRY = 5 * SECOND;

    /** Per accepted email. At any speed, a halved rate is back after about a second without a rejection. */
    private static final double RATE_INCREASE = 0.7;

    private static final long FORGET_AFTER = 30 * SECOND;
    private static final long ADD_CONNECTION_AFTER = 10 * SECOND;

    /** Time for the server to notice that a refused connection has closed. */
    private static final long CONNECTION_PAUSE = SECOND / 10;

    /** Limits what a provider can ask for, so that one wrong header does not stop sending for a day. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(15);
    /** Claimed emails wait in memory through a shorter wait. */
    private static final long LONG_RETRY_AFTER = 2 * SECOND;

    private final double maxRate;
    private final LongSupplier clock;
    private final RateMeter accepted = new RateMeter();
    private double rate;
    private long lastStart;
    private long acceptedAt;
    private long rateLoweredAt;
    private OptionalLong rejectingSince = OptionalLong.empty();
    private long rejectedAt;
    private int inFlight;
    private int connectionLimit = Integer.MAX_VALUE;
    private long connectionsLoweredAt;
    private long throttledAt;
    private long retryAfterEnds;

    /** Takes the configured limit in emails per second, which may be infinite, and a monotonic clock in nanoseconds. */
    public Pacer(double maxRate, LongSupplier clock) {
        this.maxRate = maxRate;
        this.clock = clock;
        rate = maxRate;
        long longAgo = clock.getAsLong() - TimeUnit.DAYS.toNanos(1);
        lastStart = longAgo;
        acceptedAt = longAgo;
        rateLoweredAt = longAgo;
        connectionsLoweredAt = longAgo;
        throttledAt = longAgo;
        retryAfterEnds = longAgo;
    }

    /** Takes the next turn to send and returns 0, or returns how many nanoseconds remain until that turn. */
    public synchronized long tryAcquire() {
        long wait = nanosUntilTurn();
        if (wait == 0) {
            lastStart = clock.getAsLong();
        }
        return wait;
    }

    public synchronized long nanosUntilTurn() {
        long now = clock.getAsLong();
        return Math.max(0, Math.max(nextTurn() - now, connectionsLoweredAt + CONNECTION_PAUSE - now));
    }

    /** Whether the next turn to send is still in the future. */
    public synchronized boolean isTurnPending() {
        return nextTurn() - clock.getAsLong() > 0;
    }

    private long nextTurn() {
        long regular = lastStart + interval();
        return retryAfterEnds - regular > 0 ? retryAfterEnds : regular;
    }

    /** Gives no turn for this long, as the provider has asked with Retry-After. */
    public synchronized void obeyRetryAfter(Duration time) {
        if (time.isPositive()) {
            long now = clock.getAsLong();
            long nanos = (time.compareTo(MAX_RETRY_AFTER) > 0 ? MAX_RETRY_AFTER : time).toNanos();
            retryAfterEnds = now + Math.max(nanos, retryAfterEnds - now);
        }
    }

    public synchronized boolean isInLongRetryAfter() {
        return retryAfterEnds - clock.getAsLong() > LONG_RETRY_AFTER;
    }

    public synchronized void endRetryAfter() {
        retryAfterEnds = clock.getAsLong();
    }

    /**
     * A rejected email uses up no allowance. The next try keeps the regular distance from the last accepted email, and
     * further tries back off until one is accepted.
     */
    private long interval() {
        long regular = (long) (SECOND / rate());
        if (!isRejecting()) {
            return regular;
        }
        long rejectingFor = rejectedAt - rejectingSince.getAsLong();
        long retry = Math.clamp(rejectingFor / 4, Math.min(regular, FIRST_RETRY), SLOWEST_RETRY);
        long untilRegularTurn = acceptedAt + regular - lastStart;
        if (untilRegularTurn > 0) { // the rejected send was too early for the lowered rate
            retry = untilRegularTurn;
        }
        return Math.max(retry, (long) (SECOND / maxRate));
    }

    /** Only rate limit replies keep this up. Bad addresses are not accepted either, but say nothing about the limit. */
    private boolean isRejecting() {
        return rejectingSince.isPresent() && clock.getAsLong() - rejectedAt < FORGET_AFTER;
    }

    /** Returns the turn that the send is using. */
    public synchronized long onStart() {
        inFlight++;
        return lastStart;
    }

    /** Corrects the count of sends in flight, which an error between {@link #onStart} and {@link #onFinish} leaves too high. */
    public synchronized void limitInFlight(int most) {
        inFlight = Math.min(inFlight, most);
    }

    /** Lets the next email have the turn of one that was not accepted, unless the rate is why it was not. */
    public synchronized void returnTurn(long turn) {
        if (turn == lastStart && !isRejecting()) {
            lastStart -= interval();
        }
    }

    public synchronized void onFinish(SendOutcome outcome) {
        long now = clock.getAsLong();
        if (outcome instanceof Delivered) {
            accepted.add(now);
            acceptedAt = now;
            rejectingSince = OptionalLong.empty();
            rate = Math.min(maxRate, rate + RATE_INCREASE);
        } else if (outcome instanceof Rejected rejected && !rejected.atRecipient()) {
            if (rejected.cause() == RejectionCause.CONNECTION_LIMIT) {
                lowerConnections(now);
            } else if (rejected.cause() == RejectionCause.RATE_LIMIT) {
                lowerRate(now);
            }
        }
        inFlight--;
    }

    /** Notes that a backlog is waiting for its turn, which counts as throttling under a configured limit too. */
    public synchronized void onBacklog() {
        throttledAt = clock.getAsLong();
    }

    private void lowerRate(long now) {
        if (!isRejecting()) {
            rejectingSince = OptionalLong.of(now);
        }
        rejectedAt = now;
        throttledAt = now;
        if (now - rateLoweredAt < SECOND) {
            return; // several workers hit the same limit
        }
        // Half of an unlimited rate is still unlimited, so also go no faster than the server just allowed.
        double allowed = accepted.countInLastSecond(now);
        rate = Math.min(maxRate, Math.max(MIN_RATE, Math.min(rate() / 2, allowed)));
        rateLoweredAt = now;
    }

    private void lowerConnections(long now) {
        throttledAt = now;
        if (now - connectionsLoweredAt < CONNECTION_PAUSE) {
            return;
        }
        if (connectionLimit() == 1) {
            lowerRate(now); // other processes are using up the account's connections
        }
        connectionLimit = Math.max(1, Math.min(connectionLimit(), inFlight) - 1);
        connectionsLoweredAt = now;
    }

    /** Returns how many sends may run at once. After a refusal, one more is tried every ten seconds. */
    public synchronized int connectionLimit() {
        long regained = (clock.getAsLong() - connectionsLoweredAt) / ADD_CONNECTION_AFTER;
        return (int) Math.min(Integer.MAX_VALUE, connectionLimit + regained);
    }

    /** Returns the current limit in emails per second, which may be infinite. */
    public synchronized double rate() {
        return clock.getAsLong() - rateLoweredAt > FORGET_AFTER ? maxRate : rate;
    }

    public synchronized boolean isThrottled() {
        return clock.getAsLong() - throttledAt < FORGET_AFTER || isInLongRetryAfter();
    }

    public synchronized double acceptedPerSecond() {
        return accepted.perSecond(clock.getAsLong());
    }
}
