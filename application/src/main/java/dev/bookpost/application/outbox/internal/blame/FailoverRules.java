package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.waiting.HeldEmails;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.WaitRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Moves single emails between the providers, by what their logs say, so it works across processes and restarts. An outage that
 * one process sees for itself moves emails through {@link Holds}.
 */
@NullMarked
record FailoverRules(Retries retries) {
    private static final Duration RETRY_FALLBACK_AFTER = Duration.ofHours(1);

    /** Returns the decision if the email's own log settles it. Resuming forgets the fallback's earlier refusals. */
    Optional<Decision> admit(Mail mail, boolean canFailOver, Instant resumedAt) {
        if (mail.log().isEmpty()) {
            return Optional.empty();
        }
        if (!retries.isFallback()) {
            return AttemptLog.latest(AttemptLog.FOR_FALLBACK, mail)
                    .filter(note -> canFailOver && note.equals(mail.log().getLast()))
                    .map(note -> Decision.FAIL_OVER);
        }
        return AttemptLog.latest(AttemptLog.REFUSED_BY_FALLBACK, mail)
                .filter(refusal -> refusal.at().isAfter(resumedAt))
                .filter(refusal -> mail.readAt().isBefore(refusal.at().plus(RETRY_FALLBACK_AFTER))
                        || refusal.at().isAfter(mail.dueAt().plus(retries.limit())))
                .map(refusal -> canFailOver ? Decision.FAIL_OVER : waitForPrimary(mail, refusal));
    }

    private static Decision waitForPrimary(Mail mail, Attempt refusal) {
        return new Decision.Wait(
                mail.progress().waitingFor(Decision.lookAgainAfter(mail)),
                new WaitRepository.Wait("FALLBACK", HeldEmails.NEEDS_PRIMARY),
                HeldEmails.LONGEST_SLEEP,
                false,
                () -> "the primary provider. " + refusal.text());
    }

    /** Returns the email after a failure at the fallback. A refusal there costs it nothing that the primary could still use. */
    Mail afterFallback(Mail mail, Failure failure, Retries.Evidence evidence) {
        Mail own = AttemptLog.seenBy(true, mail);
        return retries.isHarmfulRefusal(own, failure, evidence)
                ? AttemptLog.append(
                        mail,
                        mail.progress().waitingFor(Duration.ZERO),
                        logged(AttemptLog.REFUSED_BY_FALLBACK, failure))
                : AttemptLog.append(
                        mail, retries.after(own, failure, evidence), logged(AttemptLog.AT_FALLBACK, failure));
    }

    /** Returns the email after a failure at the primary, with a note if its next attempt may take the fallback. */
    Mail afterPrimary(Mail mail, Failure failure, Retries.Evidence evidence, boolean hasFallback) {
        Mail own = AttemptLog.seenBy(false, mail);
        MailProgress next = retries.after(own, failure, evidence);
        Mail decided = AttemptLog.append(mail, next, logged("", failure));
        if (!hasFallback || !Retries.isUncounted(mail, next) || !mayTakeFallback(own, failure, evidence)) {
            return decided;
        }
        boolean isFirstNote = AttemptLog.latest(AttemptLog.FOR_FALLBACK, mail).isEmpty();
        return AttemptLog.append(
                decided,
                isFirstNote ? next.waitingFor(Duration.ZERO) : next,
                new Reply(0, AttemptLog.FOR_FALLBACK + failure.reply().text()));
    }

    /** That takes a quota at RCPT, or two replies in which the server blames itself while it accepts nothing. */
    private boolean mayTakeFallback(Mail mail, Failure failure, Retries.Evidence evidence) {
        if (failure.kind() == Failure.Kind.QUOTA) {
            return failure.stage() == Failure.Stage.RCPT;
        }
        boolean isRateOrSender =
                evidence.verdict() instanceof Verdict.RateLimit || evidence.verdict() instanceof Verdict.Sender;
        // The first probes of a hold are only seconds apart, which is too soon to tell.
        Instant longEnoughAgo = mail.readAt().minus(retries.rules().retryDelay().dividedBy(2));
        return Retries.isServersFault(failure, evidence)
                && !isRateOrSender
                && AttemptLog.attemptsOf(mail).stream()
                        .anyMatch(attempt ->
                                failure.repeats(attempt) && attempt.at().isBefore(longEnoughAgo));
    }

    private static Reply logged(String prefix, Failure failure) {
        Reply reply = requireNonNullElse(failure.outcome().reply(), failure.reply());
        return new Reply(reply.code(), prefix + reply.text());
    }
}
