package dev.bookpost.domain.outbox.rules;

import static dev.bookpost.domain.outbox.rules.Transitions.counted;
import static dev.bookpost.domain.outbox.rules.Transitions.ended;
import static dev.bookpost.domain.outbox.rules.Transitions.failingFrom;
import static dev.bookpost.domain.outbox.rules.Transitions.leasedTo;
import static dev.bookpost.domain.outbox.rules.Transitions.markedUncertain;
import static dev.bookpost.domain.outbox.rules.Transitions.publishedFor;
import static dev.bookpost.domain.outbox.rules.Transitions.rejected;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.*;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;

/**
 * Every decision about a mail.
 *
 * @param maxAttempts rejections after which a mail is dead
 * @param retryDelay from a rejection to the next attempt
 * @param checkPublicationAfter when a published email that is still unsent becomes due again
 */
public record MailRules(
        Duration leaseLength, int maxAttempts, Duration retryDelay, RetryPolicy policy,
        Duration checkPublicationAfter) {

    private static final Duration LONGEST_DELAY = Duration.ofHours(1);
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(3);
    private static final Duration GREYLISTING_GRACE = Duration.ofHours(1);
    private static final Duration QUICK_RETRIES_FOR = Duration.ofMinutes(5);
    private static final Duration SHORTEST_DELAY = Duration.ofSeconds(1);

    /** How often a publisher checks that the Kafka record of a waiting email can still be consumed. */
    public static final Duration CHECK_PUBLICATION_AFTER = Duration.ofMinutes(10);

    public MailRules(Duration leaseLength, int maxAttempts, Duration retryDelay) {
        this(leaseLength, maxAttempts, retryDelay, RetryPolicy.DEFAULT, CHECK_PUBLICATION_AFTER);
    }

    /** What becomes of a due mail that was just locked. */
    public MailProgress onClaim(Mail mail, UUID lease) {
        return onClaim(mail, lease, false);
    }

    /** Like {@link #onClaim(Mail, UUID)}, for an email that may be allowed to try a suppressed address. */
    public MailProgress onClaim(Mail mail, UUID lease, boolean ignoresSuppression) {
        // The lease of a lost mail ran out: its sender vanished, perhaps after the relay had accepted the mail.
        boolean lost = mail.isLeased();
        MailProgress progress = lost ? markedUncertain(mail.progress()) : mail.progress();
        if (mail.isExpired()) {
            return ended(progress, MailState.EXPIRED, null);
        }
        if (mail.suppressed() && !ignoresSuppression) {
            return ended(progress, MailState.DISCARDED, Reason.SUPPRESSED);
        }
        if (lost) {
            // The mail may be why its sender vanished. It dies when lost at the limit, not on reaching it: a neighbour
            // of the guilty mail gets one more chance.
            return progress.attempts() >= maxAttempts || policy.holdUncertain().contains(mail.kind())
                    ? ended(progress, MailState.DEAD, Reason.LOST)
                    : leasedTo(counted(progress), lease, leaseLength);
        }
        return progress.attempts() > maxAttempts
                ? ended(progress, MailState.DEAD, Reason.ATTEMPTS) // the limit was lowered
                : leasedTo(progress, lease, leaseLength);
    }

    /** What becomes of a leased mail after an attempt. */
    public MailProgress onOutcome(Mail mail, SendOutcome outcome, boolean relayIsAtFault) {
        MailProgress progress = mail.progress();
        return switch (outcome) {
            case Delivered delivered -> ended(progress, MailState.SENT, null);
            case Published published -> publishedFor(progress, checkPublicationAfter);
            case Unreachable unreachable when policy.countAllFailures() -> retryOrDie(counted(progress));
            case Unsendable unsendable when policy.countAllFailures() -> retryOrDie(counted(progress));
            case Unreachable unreachable -> progress.waitingFor(Duration.ZERO);
            case NotStarted notStarted -> progress.waitingFor(Duration.ZERO);
            case Unsendable unsendable -> ended(counted(progress), MailState.DEAD, Reason.UNSENDABLE);
            case Rejected rejected -> onRejection(mail, rejected, relayIsAtFault);
        };
    }

    /** What becomes of an email after a failure that is not its own. It is not counted, but three days end the retries. */
    public MailProgress onExcused(Mail mail, SendOutcome outcome, Duration delay) {
        boolean uncertain = outcome instanceof Rejected rejected && rejected.uncertain();
        if (policy.countAllFailures() || (uncertain && policy.holdUncertain().contains(mail.kind()))) {
            return onOutcome(mail, outcome, false);
        }
        return waitOrGiveUp(mail, uncertain ? markedUncertain(mail.progress()) : mail.progress(), delay);
    }

    /** What becomes of an email that is not attempted, because others like it are failing. */
    public static MailProgress onHeld(Mail mail, Duration delay) {
        return waitOrGiveUp(mail, mail.progress(), delay);
    }

    private static MailProgress waitOrGiveUp(Mail mail, MailProgress progress, Duration delay) {
        MailProgress failing = rejected(progress, mail.readAt());
        return failingFor(mail, failing).compareTo(GIVE_UP_AFTER) > 0
                ? ended(failing, MailState.DEAD, Reason.GIVEN_UP)
                : failing.waitingFor(delay);
    }

    /**
     * What becomes of an email whose rejection turned out not to be a rate limit. Its earlier rejections now count too,
     * but they never take away its last attempt.
     *
     * @param earlier how often it drew the same reply before
     */
    public MailProgress onOwnRejection(Mail mail, Rejected rejected, int earlier) {
        MailProgress progress = mail.progress();
        while (rejected.cause() == RejectionCause.OTHER && progress.attempts() < Math.min(earlier, maxAttempts - 2)) {
            progress = counted(progress);
        }
        return onOutcome(mail.with(progress), rejected, false);
    }

    /**
     * What becomes of an unfinished email when its provider reports that it accepted it. Nothing does if the email was
     * requeued after the time of the report.
     *
     * @param reportedAt by the provider's clock, which may round down to seconds; null if it is unknown
     */
    public static Optional<MailProgress> onReportedAcceptance(Mail mail, Instant reportedAt) {
        return isBeforeRequeue(mail, reportedAt)
                ? Optional.empty()
                : Optional.of(ended(mail.progress(), MailState.SENT, null));
    }

    /**
     * What becomes of an unfinished email when its provider reports that it took it but did not send it. The report
     * stands in for a reply that was lost or is not recorded yet. The email is then no longer uncertain, so its retry
     * gets a new idempotency key and may use the fallback. Nothing changes if the report may be about another attempt.
     */
    public Optional<MailProgress> onReportedFailure(Mail mail, Rejected failure, Instant reportedAt) {
        MailProgress was = mail.progress();
        boolean awaitsReply = mail.isLeased()
                ? mail.log().stream().allMatch(Attempt::recordsNoAttempt) && !was.uncertain()
                : was.uncertain();
        if (!awaitsReply || isBeforeRequeue(mail, reportedAt)) {
            return Optional.empty();
        }
        MailProgress certain = new MailProgress(
                was.state(), null, null, Duration.ZERO, was.attempts(), was.failingSince(), false);
        if (failure.forGood() != null || was.state() == MailState.DEAD) {
            return Optional.of(ended(certain, MailState.DEAD, failure.forGood() == null ? Reason.ATTEMPTS : failure.forGood()));
        }
        boolean counts = mail.isLeased() && (failure.cause() == RejectionCause.OTHER || policy.countAllFailures());
        return Optional.of(counts ? retryOrDie(counted(certain)) : certain.waitingFor(retryDelay));
    }

    private static boolean isBeforeRequeue(Mail mail, Instant at) {
        boolean wasRequeued = mail.log().stream().anyMatch(attempt -> attempt.at() != null && attempt.at().isBefore(mail.dueAt()));
        return wasRequeued && at != null && at.isBefore(mail.dueAt().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Ends an email that cannot be loaded or written. If it was accepted, it becomes uncertain, as a warning not to requeue it. */
    public static MailProgress onUnusable(Mail mail) {
        MailProgress progress = mail.progress();
        return ended(progress.state() == MailState.SENT ? markedUncertain(progress) : progress,
                MailState.DEAD, Reason.UNSENDABLE);
    }

    private MailProgress onRejection(Mail mail, Rejected rejected, boolean relayIsAtFault) {
        MailProgress progress = startsGreylisting(mail, rejected)
                ? failingFrom(mail.progress(), mail.readAt())
                : rejected(mail.progress(), mail.readAt());
        if (rejected.uncertain()) {
            progress = markedUncertain(progress); // and counted in any case, or it could arrive again and again
            if (policy.holdUncertain().contains(mail.kind())) {
                return ended(counted(progress), MailState.DEAD, Reason.ATTEMPTS);
            }
        } else if (rejected.cause() == RejectionCause.MISSING_KEY) {
            return mail.progress().waitingFor(retryDelay); // nothing was attempted, and another process may have it
        } else if (!policy.countAllFailures() && isExempt(rejected, failingFor(mail, progress))) {
            return defer(mail, progress, rejected);
        } else if (!policy.countAllFailures() && relayIsAtFault) {
            return waitForRelay(mail, progress);
        }
        progress = counted(progress);
        if (rejected.forGood() != null && !policy.countAllFailures()) {
            return ended(progress, MailState.DEAD, rejected.forGood());
        }
        return retryOrDie(progress);
    }

    /**
     * Earlier rejections, such as an exhausted quota, must not use up the grace period. The age limit keeps retries
     * finite when a server keeps changing its reply.
     */
    private static boolean startsGreylisting(Mail mail, Rejected rejected) {
        if (rejected.cause() != RejectionCause.GREYLISTING) {
            return false;
        }
        String prefix = replyPrefix(rejected.reply().text());
        return mail.readAt().isBefore(mail.dueAt().plus(GIVE_UP_AFTER))
                && mail.log().stream().noneMatch(attempt -> replyPrefix(attempt.text()).equals(prefix));
    }

    /**
     * Returns the codes and first word of a reply, such as "450 4.2.0 Greylisted". The rest can differ on every attempt.
     * The introduction that Postfix puts before every reason is skipped.
     */
    private static String replyPrefix(String reply) {
        return String.valueOf(reply)
                .replaceFirst("<[^>]*>: [\\w ]+ rejected: ", "")
                .replaceFirst("(?s)^([\\d .-]*(\\p{Alpha}+\\b)?).*", "$1");
    }

    private MailProgress retryOrDie(MailProgress counted) {
        return counted.attempts() < maxAttempts
                ? counted.waitingFor(policy.backoff().delay(retryDelay, counted.attempts()))
                : ended(counted, MailState.DEAD, Reason.ATTEMPTS);
    }

    private static Duration failingFor(Mail mail, MailProgress progress) {
        return Duration.between(progress.failingSince(), mail.readAt());
    }

    private static boolean isExempt(Rejected rejected, Duration failing) {
        return switch (rejected.cause()) {
            case OTHER -> false;
            case GREYLISTING -> failing.compareTo(GREYLISTING_GRACE) < 0;
            case RATE_LIMIT, CONNECTION_LIMIT, QUOTA, SENDER, AUTHENTICATION, MISSING_KEY -> true;
        };
    }

    /**
     * Retries without counting, after a tenth of the time for which the email has been failing. If the whole sender
     * slows down too, it is a hundredth at first, so that the last emails of a burst do not wait for an idle server.
     */
    private MailProgress defer(Mail mail, MailProgress progress, Rejected rejected) {
        Duration failing = failingFor(mail, progress);
        boolean isPaced = !rejected.atRecipient()
                && (rejected.cause() == RejectionCause.RATE_LIMIT || rejected.cause() == RejectionCause.CONNECTION_LIMIT);
        int divisor = isPaced && failing.compareTo(QUICK_RETRIES_FOR) < 0 ? 100 : 10;
        long millis = Math.max(failing.dividedBy(divisor).toMillis(), shortestDeferral(rejected).toMillis());
        return waitOrGiveUp(mail, progress, Duration.ofMillis(Math.min(millis, LONGEST_DELAY.toMillis())));
    }

    /** Zero where the whole sender slows down or pauses. It never does so for a reply to RCPT. */
    private Duration shortestDeferral(Rejected rejected) {
        return switch (rejected.cause()) {
            case RATE_LIMIT, CONNECTION_LIMIT -> rejected.atRecipient() ? SHORTEST_DELAY : Duration.ZERO;
            case QUOTA, AUTHENTICATION -> rejected.atRecipient() ? retryDelay : Duration.ZERO;
            default -> retryDelay;
        };
    }

    /** Waits as long as the mail has been failing: soon back after a short fault, and no burden in a long one. */
    private MailProgress waitForRelay(Mail mail, MailProgress progress) {
        Duration failing = failingFor(mail, progress);
        Duration atLeast = failing.compareTo(retryDelay) < 0 ? retryDelay : failing;
        return waitOrGiveUp(mail, progress, atLeast.compareTo(LONGEST_DELAY) > 0 ? LONGEST_DELAY : atLeast);
    }
}
