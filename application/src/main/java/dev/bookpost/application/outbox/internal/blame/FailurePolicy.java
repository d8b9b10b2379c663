package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.payload.PayloadFields;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides what one provider's failures mean for each email. It is the entry to this package, and owns its only lock. */
@NullMarked
public final class FailurePolicy {
    private final MailRules rules;
    private final UnaryOperator<Mail> decrypt;
    private final Blame blame = new Blame();
    private final Holds holds;
    private final ProviderHealth health;
    private long attempts;

    /** Creates a policy that has seen no attempt. The clock is monotonic, in nanoseconds. */
    public FailurePolicy(MailRules rules, UnaryOperator<Mail> decrypt, LongSupplier clock) {
        this.rules = rules;
        this.decrypt = decrypt;
        holds = new Holds(blame, rules, clock);
        health = new ProviderHealth(clock);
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
     * @param slowDown whether the reply behaves like a rate limit
     */
    public record Judgement(Mail mail, boolean slowDown) {}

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
        String sender = senderIfNeeded(mail);
        synchronized (this) {
            if (canFailOver && isCutOff() && !Failure.attemptsOf(mail).isEmpty()) {
                return Decision.FAIL_OVER; // on a quiet system, it would otherwise be the probe every time
            }
            return holds.admit(mail, sender, hasLiveKey, canFailOver);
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
            return holds.mayHold(mail, sender);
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
        SendOutcome outcome = attempt.outcome();
        boolean isEvidence = Failure.kindOf(outcome) != null;
        Mail judged = isEvidence ? decrypt.apply(attempt.mail()) : attempt.mail();
        synchronized (this) {
            attempts++;
            Verdict found = blame.judge(judged, attempt.sender(), outcome, attempt.startedAt(), attempt.endedAt());
            Verdict verdict = rules.policy().countAllFailures() ? new Verdict.AsReported() : found;
            if (rules.policy().countAllFailures() && isEvidence && Failure.stateOf(outcome) == RelayState.UNREACHABLE) {
                // There are no attempts to spare for finding out more.
                health.pause(RelayState.UNREACHABLE, outcome.reply());
            } else {
                health.learn(outcome, verdict);
            }
            Mail mail = attempt.mail();
            if (isEvidence) {
                holds.onFailure();
                // It is logged with the time of its reply instead of its claim, to show its order among acceptances.
                mail = mail.asReadAt(attempt.endedAt().truncatedTo(ChronoUnit.MICROS));
            }
            return new Judgement(
                    mail.with(decide(attempt.hasLiveKey(), mail, outcome, verdict), outcome.reply()),
                    verdict instanceof Verdict.RateLimit limit && limit.slowDown());
        }
    }

    /** Decides about an email that was captured. The provider was not asked, so nothing is learned about it. */
    public Mail judgeCapture(Mail mail, SendOutcome outcome) {
        return mail.with(
                outcome instanceof Unreachable ? excuse(mail, outcome) : rules.onOutcome(mail, outcome, false),
                outcome.reply());
    }

    private MailProgress decide(boolean hasLiveKey, Mail mail, SendOutcome outcome, Verdict verdict) {
        if (isUncertain(outcome)) {
            return hasLiveKey && isExcusedByKey(mail, verdict)
                    ? excuse(mail, outcome)
                    : rules.onOutcome(mail, outcome, false);
        }
        return switch (verdict) {
            case Verdict.AsReported reported -> rules.onOutcome(mail, outcome, false);
            case Verdict.RateLimit limit ->
                spread(
                        mail,
                        limit.slowDown() ? rules.onSuspectedRateLimit(mail, outcome.reply()) : excuse(mail, outcome));
            case Verdict.Email(int earlier)
            when outcome instanceof Rejected refusal -> rules.onOwnRejection(mail, refusal, earlier);
            case Verdict.Provider all
            when outcome instanceof Rejected refusal && Failure.isAboutRecipient(refusal) ->
                rules.onOutcome(mail, outcome, true);
            default -> excuse(mail, outcome); // also what comes before RCPT, which never counts
        };
    }

    /**
     * A retry with a live key cannot cause a duplicate, so it counts only if the provider accepts other emails. The first
     * lost reply counts unless it would be the last, because the email may later take a provider that does not know the key.
     */
    private boolean isExcusedByKey(Mail mail, Verdict verdict) {
        boolean isFirst = !mail.progress().uncertain() && mail.progress().attempts() + 1 < rules.maxAttempts();
        boolean isShared = verdict instanceof Verdict.Sender || verdict instanceof Verdict.Provider;
        return !isFirst && (isShared || !blame.hasAcceptedSinceLastAttempt(mail));
    }

    private MailProgress excuse(Mail mail, SendOutcome outcome) {
        Instant failingSince = requireNonNullElse(mail.progress().failingSince(), mail.readAt());
        return rules.onExcused(mail, outcome, Probes.gapAfter(Duration.between(failingSince, mail.readAt())));
    }

    /** Limits apply per second or per minute, so retries after exactly that long would meet the same full period. */
    private MailProgress spread(Mail mail, MailProgress next) {
        double extra = new SplittableRandom(mail.id().getLeastSignificantBits() + attempts).nextDouble();
        return next.state() == MailState.PENDING
                ? next.waitingFor(
                        next.delay().plusMillis((long) (extra * next.delay().toMillis())))
                : next;
    }

    private static boolean isUncertain(SendOutcome outcome) {
        return outcome instanceof Rejected rejected && rejected.uncertain();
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
                && (holds.isRecent() || shared.kind() == Failure.Kind.REFUSED)
                && (named == null || health.outage() == null)) {
            return shared.state();
        }
        return requireNonNullElse(named, blame.refusesAllRecipients() ? RelayState.REJECTING : RelayState.REACHABLE);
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
