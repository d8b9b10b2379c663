package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows the failures that name their own cause: a provider that cannot be reached, or a problem with our account. It
 * pauses the provider for those that affect every email.
 */
@NullMarked
final class ProviderHealth {

    private static final long SHORTEST_PAUSE = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE = TimeUnit.MINUTES.toNanos(1);
    private static final long LONGEST_RETRY = TimeUnit.MINUTES.toNanos(65);

    private final LongSupplier clock;
    private long pause;
    private long pauseEnds;
    private boolean isPauseFixed;
    private RelayState outage = RelayState.UNREACHABLE;
    private @Nullable RelayState accountTrouble;
    private long accountTroubleAt;
    private @Nullable String lastError;

    /** Takes a monotonic clock in nanoseconds. */
    ProviderHealth(LongSupplier clock) {
        this.clock = clock;
    }

    void learn(SendOutcome outcome, Verdict verdict) {
        isPauseFixed &= isPaused();
        if (isPauseFixed) {
            return;
        }
        switch (outcome) {
            case Delivered delivered -> {
                accountTrouble = null;
                pause = 0;
            }
            case Published published -> pause = 0;
            case SendOutcome refused
            when verdict instanceof Verdict.RateLimit limit && limit.slowDown() ->
                resumeAndShow(RelayState.THROTTLED, refused.reply());
            case SendOutcome refused when verdict instanceof Verdict.Sender -> pause = 0; // other emails are being sent
            case Unreachable notForAll
            when Failure.kindOf(notForAll) != null || verdict instanceof Verdict.Email -> resume(notForAll.reply());
            case Unreachable unreachable -> pause(unreachable.why(), unreachable.reply());
            case Rejected rejected -> onRejected(rejected);
            default -> {} // the provider was not asked
        }
    }

    private void onRejected(Rejected rejected) {
        switch (rejected.cause()) {
            case QUOTA, AUTHENTICATION -> {
                RelayState why = rejected.cause() == RejectionCause.QUOTA
                        ? RelayState.QUOTA_EXCEEDED
                        : RelayState.PASSWORD_REFUSED;
                if (rejected.atRecipient()) { // a stranger's domain can dictate that reply
                    resumeAndShow(why, rejected.reply());
                } else {
                    pause(why, rejected.reply());
                }
            }
            case SENDER -> resumeAndShow(RelayState.SENDER_REFUSED, rejected.reply());
            case RATE_LIMIT, CONNECTION_LIMIT -> resumeAndShow(RelayState.THROTTLED, rejected.reply());
            case OTHER, GREYLISTING -> resume(rejected.reply());
            case MISSING_KEY -> {} // the provider was not asked
        }
    }

    private void resume(Reply reply) {
        pause = 0;
        lastError = reply.withoutAddresses();
        if (accountTrouble == RelayState.THROTTLED) { // it would hide that every email is now refused
            accountTrouble = null;
        }
    }

    /** Operators see the state until an email is accepted. */
    private void resumeAndShow(RelayState why, Reply reply) {
        pause = 0;
        accountTrouble = why;
        accountTroubleAt = clock.getAsLong();
        lastError = Failure.describe(reply);
    }

    /** Stops sending, for longer each time. */
    void pause(RelayState why, Reply reply) {
        outage = why;
        lastError = why == RelayState.SENDER_REFUSED ? reply.text() : reply.withoutAddresses();
        if (!isPaused()) { // several workers notice the same outage
            // A quota is probed more often: the server is up, and may accept emails again at any moment.
            long longer = why == RelayState.QUOTA_EXCEEDED ? pause * 9 / 8 : 2 * pause;
            pause = Math.clamp(longer, SHORTEST_PAUSE, LONGEST_PAUSE);
            pauseEnds = clock.getAsLong() + pause;
        }
    }

    /** Stops sending for this long, whatever the provider replies to the emails in flight. */
    void pauseFor(Duration length, RelayState why, Reply reply) {
        pause(why, reply);
        pauseEnds = clock.getAsLong() + length.toNanos();
        isPauseFixed = true;
    }

    /** Returns the problem that recent attempts have shown, or null. */
    @Nullable
    RelayState trouble() {
        long now = clock.getAsLong();
        if (pause > 0 && now - pauseEnds < 2 * LONGEST_PAUSE) {
            return outage;
        }
        return now - accountTroubleAt < LONGEST_RETRY ? accountTrouble : null;
    }

    /** Returns why it was last paused, or null if the provider has answered since. */
    @Nullable
    RelayState outage() {
        return pause > 0 ? outage : null;
    }

    @Nullable
    String lastError() {
        return lastError;
    }

    /** During a pause nothing is claimed or sent. */
    boolean isPaused() {
        return pause > 0 && clock.getAsLong() - pauseEnds < 0;
    }

    /** Whether it is in a pause from {@link #pauseFor}. */
    boolean isPauseFixed() {
        return isPauseFixed && isPaused();
    }

    /** If an attempt that has already started fails, the next pause is short. */
    void endPause() {
        pause = Math.min(pause, 1);
        pauseEnds = clock.getAsLong();
    }
}
