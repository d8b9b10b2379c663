package dev.bookpost.application.outbox.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a dispatcher with a long poll interval leave the database alone, without being late. While it has work or trouble, it
 * polls every second. Then it asks when the next email is due, and sleeps until that time or its next poll.
 *
 * <p>Take an interval of an hour, and an email that is refused at 9:00. The dispatcher learns that the retry is due at 9:01,
 * sleeps for a minute, sends it, and then sleeps for an hour. Only the dispatcher's thread may call this class.
 *
 * <p>A process also polls three and ten minutes after its start, to find what the old process of a rolling deploy has left.
 * A resting process counts as running until its next poll is overdue, even if it was killed meanwhile. Until then, emails
 * that wait for it raise no alert, except through the Prometheus rule {@code MailsWait}.
 *
 * <p>A resting dispatcher dates its report in the future. That needs no new column, and earlier releases read it as a
 * running dispatcher too. Only a healthy report is extended, so a problem cannot outlive a process that is killed.
 */
@NullMarked
final class IdleSleep {

    static final Duration WHILE_AWAKE = Duration.ofSeconds(1);

    /** When it also polls after its start, because the process that a deploy replaces may still have been writing. */
    private static final List<Duration> EARLY_POLLS = List.of(Duration.ofMinutes(3), Duration.ofMinutes(10));

    /** What a round has found out about the due emails. */
    enum PollResult {
        /** There are none. */
        NONE_DUE,
        /** There may be some, but the claim got none, as during a pause. */
        NONE_CLAIMED,
        /** It has claimed some, or has not looked. */
        MAYBE_DUE
    }

    private final long poll;

    /** Longer than a dispatcher puts off looking for abandoned emails or parked groups. */
    private final long mayBecomeClaimableFor;

    private final LongSupplier clock;
    private final long startedAt;
    private long roundStartedAt;
    private long activeAt;
    private boolean knowsDueTime;
    private long askedAt;
    private long dueIn;
    private boolean isResting;

    /** Takes a monotonic clock in nanoseconds. */
    IdleSleep(DispatcherSettings settings, LongSupplier clock) {
        poll = settings.poll().toNanos();
        mayBecomeClaimableFor = settings.margin().plusSeconds(5).toNanos();
        this.clock = clock;
        startedAt = clock.getAsLong();
        activeAt = startedAt;
    }

    /** Returns whether this round is a poll during a rest. It must reread the next due time, which another process may have changed. */
    boolean onRoundStart(boolean followsCommit) {
        boolean wasResting = isResting;
        isResting = false;
        roundStartedAt = clock.getAsLong();
        if (followsCommit || (knowsDueTime && nanosUntilDue() == 0)) {
            onActivity();
            return false;
        }
        return wasResting;
    }

    /** Notes work or trouble, after which the next due time has to be read again. */
    void onActivity() {
        activeAt = clock.getAsLong();
        knowsDueTime = false;
    }

    /** Whether a round with this result, and without work or trouble, allows more than a second of sleep. */
    boolean isAllowedAfter(PollResult pollResult) {
        boolean isWorthWaiting =
                pollResult != PollResult.NONE_DUE && clock.getAsLong() - activeAt < mayBecomeClaimableFor;
        return poll > WHILE_AWAKE.toNanos() && !isWorthWaiting;
    }

    boolean knowsDueTime() {
        return knowsDueTime;
    }

    void setTimeUntilDue(Optional<Duration> time) {
        askedAt = clock.getAsLong();
        dueIn = time.map(TimeUnit.NANOSECONDS::convert).orElse(Long.MAX_VALUE);
        knowsDueTime = true;
    }

    void begin() {
        isResting = true;
    }

    /** Shortens the wait for the next poll, in nanoseconds, to what is safe. */
    long limit(long wait) {
        if (poll <= WHILE_AWAKE.toNanos()) {
            return wait;
        }
        return Math.min(wait, isResting ? Math.min(nanosUntilDue(), nanosUntilEarlyPoll()) : WHILE_AWAKE.toNanos());
    }

    private long nanosUntilEarlyPoll() {
        return EARLY_POLLS.stream()
                .mapToLong(delay -> startedAt + delay.toNanos())
                .filter(time -> time - roundStartedAt > 0)
                .map(time -> Math.max(0, time - clock.getAsLong()))
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private long nanosUntilDue() {
        return Math.max(0, dueIn - (clock.getAsLong() - askedAt));
    }
}
