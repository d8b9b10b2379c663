package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides whether a failure counts, and when its email is tried again. The package's overview has these rules as a table. */
@NullMarked
record Retries(MailRules rules, @Nullable Duration retryFor, boolean isFallback) {
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(3);
    private static final Duration LONGEST_DELAY = Duration.ofHours(1);

    /**
     * What is known about a failure beyond its reply.
     *
     * @param wereOthersAccepted whether the provider has accepted an email since this one's previous attempt
     * @param isShared whether other emails get the same reply
     */
    record Evidence(Verdict verdict, boolean hasLiveKey, boolean wereOthersAccepted, boolean isShared) {}

    /** Whether a refusal would cost the email an attempt or end it. At the fallback, only a missing mailbox may do that. */
    boolean isHarmfulRefusal(Mail mail, Failure failure, Evidence evidence) {
        if (failure.kind() == Failure.Kind.MISSING_MAILBOX || failure.kind() == Failure.Kind.LOST_REPLY) {
            return false;
        }
        return (isCountedRefusal(mail, failure, byVerdict(mail, failure, evidence))
                        && !isServersFault(failure, evidence))
                || after(mail, failure, evidence).reason() == Reason.GIVEN_UP;
    }

    static boolean isServersFault(Failure failure, Evidence evidence) {
        return failure.blamesServer() && !evidence.wereOthersAccepted();
    }

    MailProgress after(Mail mail, Failure failure, Evidence evidence) {
        MailProgress next = byVerdict(mail, failure, evidence);
        if (isCountedRefusal(mail, failure, next)) {
            next = switch (failure.kind()) {
                case MISSING_MAILBOX, INVALID_MESSAGE -> next;
                default -> unlessExcused(mail, failure, evidence, next);
            };
        }
        boolean wasNotRefused = failure.kind() == Failure.Kind.MISSING_KEY
                || (failure.outcome() instanceof Unreachable && evidence.verdict() instanceof Verdict.AsReported);
        if (retryFor != null
                && !wasNotRefused
                && next.attempts() == mail.progress().attempts()) {
            next = untilDeadline(mail, next);
        }
        // The primary may be back much sooner.
        boolean isLongWait = isFallback
                && next.attempts() == mail.progress().attempts()
                && next.delay().compareTo(Probes.LONGEST_GAP) > 0;
        return isLongWait ? next.waitingFor(Probes.LONGEST_GAP) : next;
    }

    private boolean isCountedRefusal(Mail mail, Failure failure, MailProgress next) {
        return next.attempts() > mail.progress().attempts()
                && failure.kind() != Failure.Kind.LOST_REPLY
                && !rules.policy().countAllFailures();
    }

    private MailProgress unlessExcused(Mail mail, Failure failure, Evidence evidence, MailProgress counted) {
        if (isServersFault(failure, evidence)) {
            Duration delay = Collections.max(List.of(rules.retryDelay(), Probes.gapAfter(failingFor(mail))));
            return rules.onExcused(
                    mail, failure.outcome(), AttemptLog.attemptsOf(mail).isEmpty() ? rules.retryDelay() : delay);
        }
        if (retryFor == null) {
            return counted;
        }
        Duration doubled =
                rules.retryDelay().plus(AttemptLog.attemptsOf(mail).isEmpty() ? Duration.ZERO : failingFor(mail));
        boolean isCapped = failure.reply().code() < 500 || evidence.isShared();
        return asFailing(mail).waitingFor(isCapped ? Collections.min(List.of(doubled, LONGEST_DELAY)) : doubled);
    }

    private MailProgress byVerdict(Mail mail, Failure failure, Evidence evidence) {
        SendOutcome outcome = failure.outcome();
        Verdict verdict = evidence.verdict();
        if (failure.kind() == Failure.Kind.LOST_REPLY) {
            return isExcusedByKey(mail, evidence) ? excuse(mail, outcome) : rules.onOutcome(mail, outcome, false);
        }
        if (verdict instanceof Verdict.AsReported || verdict instanceof Verdict.Email) {
            return onOwnFailure(mail, failure, verdict);
        }
        if (verdict instanceof Verdict.RateLimit(boolean slowDown)) {
            return spread(mail, slowDown ? rules.onSuspectedRateLimit(mail, outcome.reply()) : excuse(mail, outcome));
        }
        return failure.stage() == Failure.Stage.RCPT ? rules.onOutcome(mail, outcome, true) : excuse(mail, outcome);
    }

    private MailProgress onOwnFailure(Mail mail, Failure failure, Verdict verdict) {
        SendOutcome outcome = failure.outcome();
        if (failure.kind() == Failure.Kind.SERVER_ERROR
                && outcome instanceof Rejected refusal
                && !rules.policy().countAllFailures()) {
            // The first was excused, and counts if the second does.
            return rules.onOwnRejection(
                    mail, refusal, AttemptLog.attemptsOf(mail).size() == 1 ? 1 : 0);
        }
        if (!(verdict instanceof Verdict.Email(int earlier))) {
            return rules.onOutcome(mail, outcome, false);
        }
        return outcome instanceof Rejected refusal && failure.scope() != Failure.Scope.LASTING_LIMIT
                ? rules.onOwnRejection(mail, refusal, earlier)
                : excuse(mail, outcome);
    }

    /**
     * A retry with a live key cannot cause a duplicate, so it counts only if the provider accepts other emails. The first
     * lost reply counts unless it would be the last, because the email may later take a provider that does not know the key.
     */
    private boolean isExcusedByKey(Mail mail, Evidence evidence) {
        boolean isFirst = !mail.progress().uncertain() && mail.progress().attempts() + 1 < rules.maxAttempts();
        boolean isOutage =
                evidence.verdict() instanceof Verdict.Sender || evidence.verdict() instanceof Verdict.Provider;
        return evidence.hasLiveKey() && !isFirst && (isOutage || !evidence.wereOthersAccepted());
    }

    MailProgress excuse(Mail mail, SendOutcome outcome) {
        return rules.onExcused(mail, outcome, Probes.gapAfter(failingFor(mail)));
    }

    /** Limits apply per second or per minute, so retries after exactly that long would meet the same full period. */
    private static MailProgress spread(Mail mail, MailProgress next) {
        double extra = new SplittableRandom(
                        mail.id().getLeastSignificantBits() + mail.readAt().hashCode())
                .nextDouble();
        return next.state() == MailState.PENDING
                ? next.waitingFor(
                        next.delay().plusMillis((long) (extra * next.delay().toMillis())))
                : next;
    }

    /** Puts {@code retry-for} in the place of the three days of {@link MailRules}, with a last try at the end. */
    private MailProgress untilDeadline(Mail mail, MailProgress next) {
        Duration left = timeLeft(mail.with(next));
        if (!left.isPositive()) {
            return new MailProgress(
                    MailState.DEAD,
                    Reason.GIVEN_UP,
                    null,
                    Duration.ZERO,
                    next.attempts(),
                    next.failingSince(),
                    next.uncertain());
        }
        return next.waitingFor(
                Collections.min(List.of(left, next.state() == MailState.DEAD ? LONGEST_DELAY : next.delay())));
    }

    /** Returns for how long an email is retried after failures that do not count. */
    Duration limit() {
        return requireNonNullElse(retryFor, GIVE_UP_AFTER);
    }

    Duration timeLeft(Mail mail) {
        return limit().minus(failingFor(mail));
    }

    /** Whether the email will be retried without having used an attempt. */
    static boolean isUncounted(Mail before, MailProgress next) {
        return next.state() == MailState.PENDING
                && next.attempts() == before.progress().attempts();
    }

    static Duration failingFor(Mail mail) {
        return Duration.between(asFailing(mail).failingSince(), mail.readAt());
    }

    /** Returns its progress with the time until it is given up running. */
    static MailProgress asFailing(Mail mail) {
        return MailRules.onHeld(mail, Duration.ZERO).waitingFor(Duration.ZERO);
    }
}
