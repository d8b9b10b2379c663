package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.Set;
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

    void onAccepted() {
        if (!keepsPause()) {
            accountTrouble = null;
            pause = 0;
        }
    }

    /** Learns from a failure. A refusal at RCPT that concerns only one domain is not shown. */
    void learn(Failure failure, Verdict verdict, boolean isShown) {
        if (keepsPause()
                || failure.kind() == Failure.Kind.MISSING_KEY
                || failure.outcome() instanceof SendOutcome.Unsendable) {
            return;
        }
        Reply reply = failure.outcome().reply();
        if (verdict instanceof Verdict.Sender) {
            pause = 0; // other emails are being sent
        } else if (failure.scope() == Failure.Scope.LASTING_LIMIT || verdict instanceof Verdict.Email) {
            resume(reply);
        } else if (failure.kind() == Failure.Kind.RATE_LIMIT || verdict.equals(new Verdict.RateLimit(true))) {
            resumeAndShow(RelayState.THROTTLED, reply);
        } else {
            onBelieved(failure, isShown);
        }
    }

    private void onBelieved(Failure failure, boolean isShown) {
        Reply reply = failure.outcome().reply();
        if (failure.scope() == Failure.Scope.ACCOUNT) {
            pause(failure.state(), reply);
        } else if (isShown
                && Set.of(Failure.Kind.LOGIN, Failure.Kind.QUOTA, Failure.Kind.SENDER)
                        .contains(failure.kind())) {
            resumeAndShow(failure.state(), reply);
        } else {
            resume(reply);
        }
    }

    private boolean keepsPause() {
        isPauseFixed &= isPaused();
        return isPauseFixed;
    }

    private void resume(Reply reply) {
        pause = 0;
        lastError = reply.redacted();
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
        lastError = why == RelayState.SENDER_REFUSED ? reply.text() : reply.redacted();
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
