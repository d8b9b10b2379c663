package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.payload.PayloadFields;
import dev.bookpost.application.outbox.internal.waiting.HeldEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.WaitRepository;
import dev.bookpost.domain.outbox.internal.DelayRule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides what one provider's failures mean for each email. It is the entry to this package, and owns its only lock. */
@NullMarked
public final class FailurePolicy {
    private final MailRules rules;
    private final UnaryOperator<Mail> decrypt;
    private final Role role;
    private final HeldEmails held;
    private final Retries retries;
    private final FailoverRules failover;
    private final Blame blame;
    private final Holds holds;
    private final ProviderHealth health;
    private long attempts;

    /** Creates a policy that has seen no attempt. The clock is monotonic, in nanoseconds. */
    public FailurePolicy(Setup setup, UnaryOperator<Mail> decrypt, LongSupplier clock) {
        this.decrypt = decrypt;
        rules = setup.rules();
        role = setup.role();
        held = setup.held();
        retries = new Retries(rules, setup.retryFor(), role == Role.FALLBACK);
        failover = new FailoverRules(retries);
        blame = new Blame(rules.policy().countAllFailures());
        holds = new Holds(blame, retries, held, clock);
        health = new ProviderHealth(clock);
    }

    /** A provider's place in its dispatcher. */
    public enum Role {
        ONLY,
        PRIMARY,
        FALLBACK
    }

    /**
     * What a dispatcher gives the policy of each provider.
     *
     * @param retryFor how long refused emails are retried, or null to count their attempts
     */
    public record Setup(MailRules rules, @Nullable Duration retryFor, HeldEmails held, Role role) {
        public Setup(MailRules rules, @Nullable Duration retryFor) {
            this(rules, retryFor, new HeldEmails(), Role.ONLY);
        }

        public Setup as(Role newRole) {
            return new Setup(rules, retryFor, held, newRole);
        }
    }

    /**
     * A finished attempt. Its times are by the database's clock.
     *
     * @param hasLiveKey whether the provider would recognise a repeat of the email
     */
    public record Attempted(
            Mail mail, String sender, boolean hasLiveKey, SendOutcome outcome, Instant startedAt, Instant endedAt) {}

    /**
     * What an attempt leads to.
     *
     * @param mail with its new state and log
     * @param forPace the outcome from which the pace should learn
     * @param mark why the email now waits; null after a success
     */
    public record Judgement(Mail mail, SendOutcome forPace, WaitRepository.@Nullable Wait mark) {}

    /**
     * How the provider is doing.
     *
     * @param pauseCause why it was last paused, or null if it has answered since
     * @param isInPause whether that pause is still running
     * @param isCutOff whether another provider could make up for the cause of the pause
     * @param isDown whether its emails should take another provider
     * @param isHolding whether emails have lately been held for a failure of the provider
     * @param recentState what operators see. An outage is forgotten after two minutes without an attempt
     * @param lastFailure the failure that the latest attempts showed, however long ago
     */
    public record Status(
            @Nullable RelayState pauseCause,
            boolean isInPause,
            boolean isCutOff,
            boolean isDown,
            boolean isHolding,
            RelayState recentState,
            @Nullable RelayState lastFailure,
            @Nullable String lastError,
            long attempts) {}

    /**
     * Decides whether an email that is being claimed is sent, put back or offered to the other provider.
     *
     * @param hasLiveKey whether this provider would recognise a repeat of the email
     * @param canFailOver whether the email is allowed to take another provider, which works
     */
    public Decision admit(Mail mail, boolean hasLiveKey, boolean canFailOver) {
        Optional<Decision> byLog = failover.admit(mail, canFailOver, held.resumedAt());
        if (byLog.isPresent()) {
            return byLog.get();
        }
        String sender = senderIfNeeded(mail);
        synchronized (this) {
            // If the fallback has just failed this email, it may be the only one that can find out whether the primary
            // is back.
            if (canFailOver
                    && role == Role.PRIMARY
                    && AttemptLog.lastFailedAtFallback(mail)
                    && !blame.provider().is(Failure.Scope.LOST_REPLY)
                    && holds.admit(ownView(mail), sender, hasLiveKey, false).equals(Decision.SEND)) {
                return Decision.SEND;
            }
            if (canFailOver && isCutOff() && !AttemptLog.attemptsOf(mail).isEmpty()) {
                return Decision.FAIL_OVER; // on a quiet system, it would otherwise be the probe every time
            }
            return holds.admit(ownView(mail), sender, hasLiveKey, canFailOver);
        }
    }

    /** Whether a failure since the email's claim, timed on the monotonic clock, may change what {@link #admit} says. */
    public boolean isOutdated(Mail mail, long claimedAt) {
        synchronized (this) {
            if (!holds.hasFailureSince(claimedAt)) {
                return false;
            }
        }
        String sender = senderIfNeeded(mail);
        synchronized (this) {
            return holds.mayHold(ownView(mail), sender);
        }
    }

    /** Decrypts outside the lock, and only if some sender's last attempt has failed. */
    private @Nullable String senderIfNeeded(Mail mail) {
        synchronized (this) {
            if (!blame.hasFailingSenders()) {
                return null;
            }
        }
        return PayloadFields.senderOf(decrypt.apply(mail));
    }

    /** Learns from an attempt, and decides what becomes of its email. */
    public Judgement judge(Attempted attempt) {
        Failure failure = Failure.of(attempt, decrypt);
        synchronized (this) {
            attempts++;
            return failure == null
                    ? onSuccess(attempt)
                    : onFailure(attempt, blame.judge(ownView(attempt.mail()), failure));
        }
    }

    private Judgement onSuccess(Attempted attempt) {
        Mail mail = attempt.mail();
        SendOutcome outcome = attempt.outcome();
        if (!(outcome instanceof SendOutcome.NotStarted)) {
            health.onAccepted();
        }
        if (outcome
                instanceof SendOutcome.Published) { // or a publisher would hold back last attempts for their whole hour
            blame.onAccepted(mail, attempt.sender(), false, attempt.startedAt());
        } else if (outcome instanceof SendOutcome.Delivered delivered) {
            boolean wasFailing =
                    blame.onAccepted(ownView(mail), attempt.sender(), delivered.local(), attempt.startedAt());
            if (wasFailing || !mail.log().isEmpty()) { // another process may have seen the failure
                held.onRecovery(attempt.sender(), role != Role.FALLBACK);
            }
        }
        return new Judgement(mail.with(rules.onOutcome(mail, outcome, false), outcome.reply()), outcome, null);
    }

    private Judgement onFailure(Attempted attempt, Blame.Finding finding) {
        Failure failure = finding.failure();
        Verdict verdict = rules.policy().countAllFailures() ? new Verdict.AsReported() : finding.verdict();
        learn(failure, verdict);
        // It is logged with the time of its reply instead of its claim, to show its order among acceptances.
        Mail mail = failure.canHold() || failure.blamesServer()
                ? attempt.mail().asReadAt(failure.at().truncatedTo(ChronoUnit.MICROS))
                : attempt.mail();
        ReplyHistory history = blame.historyOf(failure);
        Retries.Evidence evidence = new Retries.Evidence(
                verdict,
                attempt.hasLiveKey(),
                blame.hasAcceptedSinceLastAttempt(ownView(mail)),
                history.isDrawnBySeveral() || history.isTemporary());
        Mail decided = role == Role.FALLBACK
                ? failover.afterFallback(mail, failure, evidence)
                : failover.afterPrimary(mail, failure, evidence, role == Role.PRIMARY);
        boolean isSuspectedLimit = verdict.equals(new Verdict.RateLimit(true));
        // A new process has no history, but the email's log shows whether it has been making progress.
        boolean isThrottling = isSuspectedLimit
                || (failure.kind() == Failure.Kind.RATE_LIMIT
                        && !history.isLasting()
                        && (history.isTemporary() || AttemptLog.attemptsOf(mail).size() < ConsecutiveFailures.SEVERAL));
        return new Judgement(
                decided,
                paceAfter(failure, isSuspectedLimit),
                markOf(
                        mail,
                        decided,
                        isThrottling
                                ? DelayRule.THROTTLING
                                : failure.causeFor(decided, verdict instanceof Verdict.Sender)));
    }

    private void learn(Failure failure, Verdict verdict) {
        if (rules.policy().countAllFailures() && failure.canHold() && failure.state() == RelayState.UNREACHABLE) {
            health.pause(
                    RelayState.UNREACHABLE, failure.reply()); // there are no attempts to spare for finding out more
        } else {
            health.learn(
                    failure,
                    verdict,
                    failure.stage() != Failure.Stage.RCPT || blame.recipients().concernSeveralDomains());
        }
        if (failure.canHold()) {
            holds.onFailure();
        }
    }

    private static SendOutcome paceAfter(Failure failure, boolean isSuspectedLimit) {
        if (isSuspectedLimit) {
            return Rejected.because(RejectionCause.RATE_LIMIT, failure.reply());
        }
        return failure.scope() == Failure.Scope.LASTING_LIMIT ? new SendOutcome.NotStarted() : failure.outcome();
    }

    private static WaitRepository.Wait markOf(Mail before, Mail after, String cause) {
        return Retries.isUncounted(before, after.progress())
                ? new WaitRepository.Wait(cause, WaitRepository.Wait.NOT_HELD)
                : WaitRepository.Wait.NONE;
    }

    private Mail ownView(Mail mail) {
        return AttemptLog.seenBy(role == Role.FALLBACK, mail);
    }

    /** Decides about an email that was captured. The provider was not asked, so nothing is learned about it. */
    public Mail judgeCapture(Mail mail, SendOutcome outcome) {
        return mail.with(
                outcome instanceof Unreachable ? retries.excuse(mail, outcome) : rules.onOutcome(mail, outcome, false),
                outcome.reply());
    }

    /** Whether nothing should be claimed or sent for the moment. */
    public synchronized boolean isPaused() {
        return rules.policy().countAllFailures() ? health.isPauseFixed() : health.isPaused();
    }

    public synchronized Status status() {
        Failure shared = holds.trouble();
        RelayState pauseCause = health.outage();
        return new Status(
                pauseCause,
                health.isPaused(),
                isCutOff(),
                isCutOff() || blame.isOutage(),
                shared != null && holds.isRecent(),
                stateAfterAttempts(),
                pauseCause != null || shared == null ? pauseCause : shared.state(),
                lastError(),
                attempts);
    }

    private boolean isCutOff() {
        return switch (health.outage()) {
            case UNREACHABLE, NOT_ENCRYPTED, PASSWORD_REFUSED, QUOTA_EXCEEDED, REJECTING -> true;
            case null, default -> false;
        };
    }

    private RelayState stateAfterAttempts() {
        Failure shared = holds.trouble();
        RelayState named = health.trouble();
        if (shared != null
                && (holds.isRecent() || shared.scope() == Failure.Scope.MESSAGE)
                && (named == null || health.outage() == null)) {
            return shared.state();
        }
        return requireNonNullElse(
                named,
                blame.recipients().areMany() && blame.recipients().concernSeveralDomains()
                        ? RelayState.REJECTING
                        : RelayState.REACHABLE);
    }

    private @Nullable String lastError() {
        Failure shared = holds.trouble();
        return shared != null && health.outage() == null ? shared.reply().text() : health.lastError();
    }

    /** Pauses the provider for a failure that it has reported after accepting an email. */
    public synchronized void pauseFor(Duration length, RelayState state, Reply reply) {
        health.pauseFor(length, state, reply);
    }

    /** Lets the next email try the provider at once, because an operator has asked for it. */
    public synchronized void resume() {
        health.endPause();
        holds.endWait();
    }
}
