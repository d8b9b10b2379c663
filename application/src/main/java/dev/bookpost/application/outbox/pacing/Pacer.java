package dev.bookpost.application.outbox.pacing;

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
 * Learns how fast, and over how many connections, a provider accepts emails from this process. It is thread-safe.
 *
 * <p>For example, sending starts without a limit. The server accepts 14 emails in a second, and then answers
 * {@code 454 Throttling failure}. The rate drops to those 14 a second, or to half of what it was if that is lower. Each
 * accepted email raises it a little, until the next refusal lowers it again. After 30 seconds without one, the limit is
 * forgotten.
 *
 * <p>When the server reports too many connections, the process uses one fewer, and tries one more every ten seconds.
 * Replies to RCPT are ignored, because they may come from a recipient's server, which could then slow all our sending.
 *
 * <p>Each process has its own pacer. A shared one would add a contended row to every claim, and each process sees the
 * provider's refusals anyway.
 */
@NullMarked
public final class Pacer {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final double MIN_RATE = 1;
    private static final long FIRST_RETRY = SECOND / 5;
    private static final long SLOWEST_RETRY = 5 * SECOND;

    /** Emails a second, added for each accepted email. At any speed, that doubles the rate in about a second. */
    private static final double RATE_INCREASE = 0.7;

    private static final long FORGET_AFTER = 30 * SECOND;
    private static final long ADD_CONNECTION_AFTER = 10 * SECOND;

    /** Time for the server to notice that a refused connection has closed. */
    private static final long CONNECTION_PAUSE = SECOND / 10;

    /** Caps a provider's Retry-After, so that one wrong header does not stop sending for a day. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(15);
    /** Claimed emails wait in memory through a Retry-After up to this long. A longer one pauses the provider. */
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

    /**
     * Starts at the configured rate, with no limit on connections.
     *
     * @param maxRate the setting {@code max-per-second}, or infinity
     * @param clock monotonic, in nanoseconds
     */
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

    /** Whether the rate or a Retry-After puts the next turn in the future, which explains why nothing is being sent. */
    public synchronized boolean isTurnPending() {
        return nextTurn() - clock.getAsLong() > 0;
    }

    private long nextTurn() {
        long regular = lastStart + interval();
        return retryAfterEnds - regular > 0 ? retryAfterEnds : regular;
    }

    /** Gives no turn for the time that the provider asked for in a Retry-After header. */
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
     * Returns the nanoseconds from the start of the last send to the next turn. Usually that follows from the rate.
     *
     * <p>It differs while the server is refusing, because a refused email uses none of the server's allowance. Suppose
     * that an email is accepted at 0.0 s, and the next is refused at 0.1 s, which lowers the rate to one a second. The
     * next turn is at 1.0 s and not 1.1 s. If that is refused too, further turns are a quarter of the refusals'
     * duration apart, from 0.2 to 5 seconds.
     */
    private long interval() {
        long regular = (long) (SECOND / rate());
        if (!isRejecting()) {
            return regular;
        }
        long rejectingFor = rejectedAt - rejectingSince.getAsLong();
        long retry = Math.clamp(rejectingFor / 4, Math.min(regular, FIRST_RETRY), SLOWEST_RETRY);
        long untilRegularTurn = acceptedAt + regular - lastStart;
        if (untilRegularTurn > 0) { // the refused send came before its turn at the lowered rate
            retry = untilRegularTurn;
        }
        return Math.max(retry, (long) (SECOND / maxRate));
    }

    /**
     * Whether a rate limit has refused an email in the last 30 seconds, with none accepted since. Other refusals, such
     * as a bad address, neither start nor extend this, because they say nothing about the limit.
     */
    private boolean isRejecting() {
        return rejectingSince.isPresent() && clock.getAsLong() - rejectedAt < FORGET_AFTER;
    }

    /** Counts a send as in flight, and returns its turn, which {@link #returnTurn} takes. */
    public synchronized long onStart() {
        inFlight++;
        return lastStart;
    }

    /** Corrects the count of sends in flight, which an error between {@link #onStart} and {@link #onFinish} leaves too high. */
    public synchronized void limitInFlight(int most) {
        inFlight = Math.min(inFlight, most);
    }

    /**
     * Gives the turn of an email that was not accepted to the next email. At one email a second, ten bad addresses
     * would otherwise delay the good ones by ten seconds. It does nothing while a rate limit is refusing emails, or if
     * another send has started since.
     */
    public synchronized void returnTurn(long turn) {
        if (turn == lastStart && !isRejecting()) {
            lastStart -= interval();
        }
    }

    /**
     * Ends a send, and adjusts the limits: an acceptance raises the rate, and a rate or connection limit lowers the
     * rate or the connections.
     */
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

    /**
     * Records that emails are queueing for their turns. Operators then see the provider as throttled, even if the cause
     * is {@code max-per-second} and nothing was refused.
     */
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
            return; // sends that ran together have met the same limit, so it is lowered only once
        }
        // Half of an unlimited rate is still unlimited, so the new rate is also at most what the server accepted in the
        // last second.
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
            // Even one connection is too many, so other processes are using them up. Only sending less often can help.
            lowerRate(now);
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

    /**
     * Whether operators should see the provider as throttled: a limit has delayed emails in the last 30 seconds, or a
     * long Retry-After is running.
     */
    public synchronized boolean isThrottled() {
        return clock.getAsLong() - throttledAt < FORGET_AFTER || isInLongRetryAfter();
    }

    public synchronized double acceptedPerSecond() {
        return accepted.perSecond(clock.getAsLong());
    }
}
