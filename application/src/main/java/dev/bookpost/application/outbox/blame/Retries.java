package dev.bookpost.application.outbox.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.blame.Diagnosis.Verdict;
import dev.bookpost.application.outbox.blame.FailureKind.Cost;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.rules.MailRules;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a failure counts, when its email is due again, and when the email is given up.
 *
 * <p>For example, an email that is at fault for a {@code 554} is retried twice, a minute apart, and is then dead. If
 * the {@code 554} is shared with other emails, it keeps its attempts and is due again after a minute, when a breaker
 * may hold it. It is given up three days after it first failed or was held.
 *
 * <p>An email that can expire is due for a final try 30 seconds before it does.
 *
 * @param retryFor the setting {@code retry-for}, or null. With it, most refusals do not count, and it replaces the
 *     three days
 */
@NullMarked
record Retries(MailRules rules, @Nullable Duration retryFor) {
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(3);

    /** An email's final try comes this long before it expires. */
    private static final Duration BEFORE_EXPIRY = Duration.ofSeconds(30);

    /** Whether this kind of failure counts if it is the email's own fault. */
    boolean canCount(FailureKind kind) {
        return kind.cost == Cost.ATTEMPT_EVEN_WITH_RETRY_FOR || (kind.cost == Cost.ATTEMPT && retryFor == null);
    }

    boolean isOnFinalAttempt(Mail mail) {
        return mail.progress().attempts() + 1 >= rules.maxAttempts();
    }

    /**
     * Returns the email's state after a failure. {@link MailRules} handles a failure that counts. For one that does
     * not, this class chooses the delay, and gives the email up if its time is over.
     */
    MailProgress after(Diagnosis diagnosis, boolean isRepeatDeduplicated) {
        Mail mail = diagnosis.email().mail();
        MailProgress next = applyDomainRules(diagnosis, isRepeatDeduplicated);
        if (next.attempts() == mail.progress().attempts()) {
            Duration delay = delayAfter(diagnosis, next);
            next = waitsWithoutLimit(diagnosis)
                    ? mail.progress().waitingFor(delay)
                    : retryOrGiveUp(mail.with(next), delay);
        }
        Duration untilFinalTry = timeToFinalTryBeforeExpiry(mail, mail.readAt());
        return next.state() == MailState.PENDING ? next.waitingFor(Backoff.shorter(next.delay(), untilFinalTry)) : next;
    }

    /**
     * Whether the email's three days are ignored for this failure, as they are for an unreachable provider or a quota
     * that is not its fault. If another failure has already started those days, they are ignored only while the
     * provider is paused.
     */
    private static boolean waitsWithoutLimit(Diagnosis diagnosis) {
        boolean hasFailedItself =
                diagnosis.isOwnFault() || diagnosis.email().mail().progress().failingSince() != null;
        return diagnosis.failure().kind().cost == Cost.NOTHING
                && (diagnosis.verdict() == Verdict.PROVIDER || !hasFailedItself);
    }

    /** Returns what {@link MailRules} makes of the failure, after telling it whether the failure counts. */
    private MailProgress applyDomainRules(Diagnosis diagnosis, boolean isRepeatDeduplicated) {
        // MailRules searches the log for the same reply, and cannot tell which provider a line is about. So it gets
        // only this provider's lines.
        Mail mail = diagnosis
                .email()
                .mail()
                .withLog(diagnosis.email().sameCodeAttempts().attempts());
        Failure failure = diagnosis.failure();
        boolean counts = diagnosis.isOwnFault() && canCount(failure.kind());
        if (failure.kind() == FailureKind.LOST_REPLY) {
            // A lost reply counts, to limit duplicates. If the provider deduplicates and the email is not at fault,
            // later ones do not. The first still does, because the email may later move to a provider that does not
            // deduplicate. But even the first is excused there if it would use the email's final attempt.
            boolean isSafeToRepeat = isRepeatDeduplicated && (mail.progress().uncertain() || isOnFinalAttempt(mail));
            return isSafeToRepeat && !counts
                    ? rules.onExcused(mail, failure.outcome(), Duration.ZERO)
                    : rules.onOutcome(mail, failure.outcome(), false);
        }
        // An email's first refusal may have been excused as part of a streak. If its second shows that it is at fault,
        // that one earlier refusal is counted now, so that spam is sent three times and not four.
        boolean isSecond = diagnosis.email().gotThisReplyOnceBefore();
        return counts && isSecond && !rules.policy().countAllFailures() && failure.outcome() instanceof Rejected refusal
                ? rules.onOwnRejection(mail, refusal, 1)
                : rules.onOutcome(mail, failure.outcome(), !counts);
    }

    /** Returns the delay after a failure that did not count. A breaker may hold the email for longer when it returns. */
    private Duration delayAfter(Diagnosis diagnosis, MailProgress byDomain) {
        FailureKind kind = diagnosis.failure().kind();
        Duration failingFor = diagnosis.email().timeSince(diagnosis.email().firstGotCodeAt());
        if (kind == FailureKind.GREYLISTING) {
            return byDomain.state() == MailState.PENDING ? byDomain.delay() : Backoff.HOUR;
        }
        return switch (diagnosis.verdict()) {
            case TOO_FAST, PROVIDER -> Duration.ZERO; // the pacer or the pause delays it
            case OWN_FAULT -> ownBackoff(diagnosis.failure()).after(failingFor);
            case MANY_RECIPIENTS ->
                Backoff.doubling(rules.retryDelay(), Backoff.HOUR).after(failingFor);
            case SHARED -> {
                if (kind == FailureKind.LOST_REPLY) {
                    yield Backoff.PROBES.after(failingFor(diagnosis.email().mail()));
                }
                yield kind.mayBeAboutEmail() ? rules.retryDelay() : Backoff.SECOND;
            }
        };
    }

    /**
     * Returns the delays for an email that is at fault for a failure that does not count.
     *
     * <p>With {@code retry-for}, a refused email waits 1, 2, 4 ... minutes. After a 4xx that stops growing at an hour,
     * which makes about 80 tries in three days. A 5xx is unlikely to change, so its delay keeps doubling, which makes
     * 14 tries.
     */
    private Backoff ownBackoff(Failure failure) {
        if (!failure.kind().mayBeAboutEmail()) {
            return Backoff.PROBES; // for example, a quota that applies to only this recipient
        }
        return Backoff.doubling(rules.retryDelay(), failure.reply().code() >= 500 ? giveUpAfter() : Backoff.HOUR);
    }

    /**
     * Schedules a retry, or gives the email up if its three days are over. Its final try is at the end of those days.
     *
     * <p>If that try is over five minutes late, nothing was sending, as when a laptop has slept for four days. One
     * failure just after waking should not kill the email, so it is retried for another hour, and at least three times.
     */
    private MailProgress retryOrGiveUp(Mail mail, Duration delay) {
        MailProgress next = withGiveUpClockStarted(mail);
        Duration left = timeLeft(mail);
        if (left.isPositive()) {
            return next.waitingFor(Backoff.shorter(delay, left));
        }
        boolean isOnTime = left.negated().compareTo(Backoff.PROBES.longest()) <= 0;
        List<Instant> lateTries = AttemptLog.triesAfter(mail.readAt().plus(left), mail);
        Duration overtime = lateTries.isEmpty() ? Duration.ZERO : Duration.between(lateTries.getFirst(), mail.readAt());
        Duration mostOvertime = Backoff.shorter(rules.retryDelay().multipliedBy(60), Backoff.HOUR);
        if (!isOnTime && (overtime.compareTo(mostOvertime) < 0 || lateTries.size() < Streak.SEVERAL)) {
            return next.waitingFor(
                    Backoff.doubling(rules.retryDelay(), Backoff.HOUR).after(overtime));
        }
        return new MailProgress(
                MailState.DEAD,
                Reason.GIVEN_UP,
                null,
                Duration.ZERO,
                next.attempts(),
                next.failingSince(),
                next.uncertain());
    }

    /**
     * Returns the time until a held email's next forced try, which is zero or negative if that is due. If there is none
     * within an hour, it returns an hour, after which the email is only looked at again. A forced try is due:
     *
     * <ul>
     *   <li>30 seconds before the email expires, and also halfway to its expiry if it is untried
     *   <li>when its three days end, unless it is held for a failure such as a quota
     *   <li>an hour after its latest try, if the reply may be about the email, as {@code 554} after the message may.
     *       The probes could all be spam while this email is not. A lost reply is the exception, because each try could
     *       cause a duplicate
     *   <li>after an hour, if it is untried and held for a limit on the account. That limit could be on the probes'
     *       recipients
     * </ul>
     */
    Duration timeToForcedTry(Mail mail, AttemptLog log, FailureKind heldFor) {
        Instant triedAt = log.isEmpty() ? mail.dueAt() : log.last().at();
        Duration time = Backoff.shorter(timeToFinalTryBeforeExpiry(mail, triedAt), Backoff.HOUR);
        if (heldFor.cost != Cost.NOTHING) {
            time = Backoff.shorter(time, timeLeft(mail));
        }
        if (log.isEmpty() && mail.expiresAt() != null) {
            Instant halfway =
                    triedAt.plus(Duration.between(triedAt, mail.expiresAt()).dividedBy(2));
            time = Backoff.shorter(time, Duration.between(mail.readAt(), halfway));
        }
        boolean isHourly = log.isEmpty() ? heldFor.scope == Scope.ACCOUNT : heldFor.mayBeAboutEmail();
        return isHourly && heldFor != FailureKind.LOST_REPLY
                ? Backoff.shorter(time, Duration.between(mail.readAt(), triedAt.plus(Backoff.HOUR)))
                : time;
    }

    /**
     * Returns the time until 30 seconds before the email expires. It is endless if the email does not expire, or has
     * had that try.
     */
    private Duration timeToFinalTryBeforeExpiry(Mail mail, Instant triedAt) {
        Instant finalTry =
                mail.expiresAt() == null ? Instant.MIN : mail.expiresAt().minus(BEFORE_EXPIRY);
        return triedAt.isBefore(finalTry)
                ? Duration.between(mail.readAt(), finalTry)
                : ChronoUnit.FOREVER.getDuration();
    }

    /** Returns for how long an email is retried after failures that do not count. */
    Duration giveUpAfter() {
        return requireNonNullElse(retryFor, GIVE_UP_AFTER);
    }

    private Duration timeLeft(Mail mail) {
        return giveUpAfter().minus(failingFor(mail));
    }

    static Duration failingFor(Mail mail) {
        return Duration.between(withGiveUpClockStarted(mail).failingSince(), mail.readAt());
    }

    /** Whether the email will be retried without having used an attempt. */
    static boolean isUncounted(Mail before, MailProgress next) {
        return next.state() == MailState.PENDING
                && next.attempts() == before.progress().attempts();
    }

    /** Returns the email's progress with its three days started, unless they are already running. */
    static MailProgress withGiveUpClockStarted(Mail mail) {
        return MailRules.onHeld(mail, Duration.ZERO).waitingFor(Duration.ZERO);
    }
}
