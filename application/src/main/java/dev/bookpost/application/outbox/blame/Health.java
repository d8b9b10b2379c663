package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.blame.Diagnosis.Verdict;
import dev.bookpost.application.outbox.blame.FailureKind.Failover;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.providers.LoginLimit;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the whole provider is paused or down, and what operators see of it. Not thread-safe.
 *
 * <p>For example, a refused connection pauses the provider for a second, and each failed probe for twice as long, up to
 * a minute. A streak of {@code 554} does not pause it, because new emails may still be accepted. But after 30 seconds
 * the provider is shown as failing, and is down, which moves emails to the fallback.
 *
 * <p>A refused login is retried after 15 seconds and then every 200. That makes four logins in ten minutes, because
 * servers ban clients that make more. There can be more if the server is slow to refuse, or credentials are revoked
 * while several connections log in.
 */
@NullMarked
final class Health {
    /**
     * Pauses the provider between probes. An acceptance closes it, and so does a failure that is not the whole
     * provider's.
     */
    private final Breaker breaker;

    /**
     * Pauses the provider for a given time, as after a refused login. An email that was already in flight cannot end
     * this pause by being accepted.
     */
    private final Breaker fixedPause;

    private final Backoff accountPauses;
    private final LongSupplier clock;
    /** The latest failure that operators are shown although it does not pause the provider. An acceptance clears it. */
    private @Nullable Diagnosis outage;

    private @Nullable String lastError;
    private long failedAt;
    /** The latest refused login, which decides how long the pause after the next one is. */
    private long loginRefusedAt;

    /**
     * The latest login that was refused permanently, as with {@code 535}. An acceptance resets {@link #loginRefusedAt}
     * to this: a connection that logged in earlier can still send after the password was revoked.
     */
    private long credentialsRefusedAt;

    private long prefersFallbackUntil;
    private long shownUntil;
    private long attempts;

    /** Takes the pauses for the first minute of a failure such as a quota, and a monotonic clock in nanoseconds. */
    Health(Backoff accountPauses, LongSupplier clock) {
        this.accountPauses = accountPauses;
        this.clock = clock;
        breaker = new Breaker(clock);
        fixedPause = new Breaker(clock);
        failedAt = clock.getAsLong() - Backoff.HOUR.toNanos();
        loginRefusedAt = failedAt;
        credentialsRefusedAt = failedAt;
        prefersFallbackUntil = failedAt;
        shownUntil = failedAt;
    }

    void onAccepted() {
        attempts++;
        breaker.close();
        outage = null;
        loginRefusedAt = credentialsRefusedAt;
        prefersFallbackUntil = failedAt;
    }

    /**
     * Records a failure, and starts or ends a pause.
     *
     * @param pauses whether every email would meet this failure
     * @param isShown whether operators should see it as an outage, if it does not pause the provider
     */
    void onFailure(Diagnosis diagnosis, boolean pauses, boolean isShown) {
        Failure failure = diagnosis.failure();
        attempts++;
        failedAt = clock.getAsLong();
        lastError = failure.description();
        if (failure.kind() == FailureKind.LOST_REPLY && !failure.isConflict() && !diagnosis.isOwnFault()) {
            prefersFallbackUntil = failedAt + Backoff.LOST_REPLY_PROBES.first().toNanos();
        }
        if (failure.isRefusedLogin() && !isInFixedPause()) {
            pauseFor(failure, LoginLimit.pauseAfterRefusal(Duration.ofNanos(failedAt - loginRefusedAt)));
            loginRefusedAt = failedAt;
            if (!failure.isTemporarySmtpReply()) {
                credentialsRefusedAt = failedAt;
            }
        }
        if (pauses || failure.isRefusedLogin()) {
            boolean isAccountPause = diagnosis.verdict() == Verdict.PROVIDER && failure.scope() == Scope.ACCOUNT;
            breaker.open(failure, isAccountPause ? accountPauses : Backoff.PAUSES);
        } else {
            breaker.close();
            outage = isShown ? diagnosis : outage;
        }
    }

    void pauseFor(Failure failure, Duration length) {
        fixedPause.close();
        fixedPause.open(failure, Backoff.doubling(length, length));
        keepShowingFailure(length);
    }

    /**
     * Keeps the failure visible to operators for the length of an email's wait, capped at an hour, plus two minutes.
     * Without that limit, a quiet system would show an old failure until its next email.
     */
    void keepShowingFailure(Duration wait) {
        long until = clock.getAsLong()
                + Backoff.shorter(wait, Backoff.HOUR).plusMinutes(2).toNanos();
        shownUntil = until - shownUntil > 0 ? until : shownUntil;
    }

    void resume() {
        fixedPause.close();
        breaker.makeProbeDue();
    }

    /**
     * Whether a reply was lost in the last 15 seconds, with nothing accepted since. Emails then prefer the fallback,
     * although one lost reply is no outage. If they lost their replies here too, they would be uncertain, and could not
     * move for an hour.
     */
    boolean hasRecentlyLostReply() {
        return clock.getAsLong() - prefersFallbackUntil < 0;
    }

    boolean hasFailedSince(long time) {
        return failedAt - time >= 0;
    }

    boolean isInFixedPause() {
        return fixedPause.state() == Breaker.State.OPEN;
    }

    boolean isPaused() {
        return isInFixedPause() || breaker.state() == Breaker.State.OPEN;
    }

    private boolean isDownWithoutPause() {
        return hasRecentlyLostReply() || (outage != null && outage.isDown());
    }

    private @Nullable Failure pauseCause() {
        return isInFixedPause() ? fixedPause.cause() : breaker.cause();
    }

    FailurePolicy.Status status() {
        Failure pausedBy = pauseCause();
        Failure shown = pausedBy == null && outage != null ? outage.failure() : pausedBy;
        boolean isCutOff = pausedBy != null && pausedBy.failover() != Failover.NEVER;
        boolean isRecent = isPaused() || clock.getAsLong() - shownUntil < 0;
        RelayState state = shown == null ? null : shown.state();
        return new FailurePolicy.Status(
                pausedBy == null ? null : state,
                isPaused(),
                isCutOff,
                isCutOff || isDownWithoutPause(),
                outage != null && isRecent,
                state != null && isRecent ? state : RelayState.REACHABLE,
                state,
                shown == null ? lastError : shown.description(),
                attempts);
    }
}
