package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Moves single emails between the primary and the fallback. It records each move in the email's log, so the next claim
 * follows it in any process.
 *
 * <p>For example, the primary has answered {@code 554} for 30 seconds, so Ann's email gets a note that sends it to the
 * fallback. If the fallback refuses it too, and it seems to be at fault there, that uses no attempt. The email returns
 * to the primary, and stays away from the fallback for an hour.
 */
@NullMarked
final class Fallback {
    private Fallback() {}

    /**
     * Adds the note that sends an email to the fallback after the primary has failed it. The first time, the email is
     * due at once. Later it waits for its retry, so that it cannot circle between two failing providers.
     */
    static Mail request(Mail mail, Failure failure) {
        boolean isFirst = AttemptLog.latest(AttemptLog.FOR_FALLBACK, mail).isEmpty();
        return AttemptLog.append(
                mail,
                isFirst ? mail.progress().waitingFor(Duration.ZERO) : mail.progress(),
                new Reply(0, AttemptLog.FOR_FALLBACK + failure.reply().redacted()));
    }

    /** Whether that note is the last line of the email's log, which means that it has not been tried since. */
    static boolean isRequested(Mail mail) {
        return AttemptLog.latest(AttemptLog.FOR_FALLBACK, mail)
                .filter(note -> note.equals(mail.log().getLast()))
                .isPresent();
    }

    /**
     * Returns the email after a failure at the fallback. A refusal that would count sends it back to the primary with
     * its attempts intact, because the fallback may be stricter or badly configured. Only a missing mailbox and a lost
     * reply count as usual.
     *
     * @param next what {@link Retries} decided
     */
    static Mail afterFailure(Diagnosis diagnosis, MailProgress next, boolean countsAllFailures) {
        Mail mail = diagnosis.email().mail();
        FailureKind kind = diagnosis.failure().kind();
        boolean alwaysCounts =
                countsAllFailures || kind == FailureKind.MISSING_MAILBOX || kind == FailureKind.LOST_REPLY;
        boolean refusesThisEmail = diagnosis.isOwnFault() && kind.mayBeAboutEmail() && kind != FailureKind.GREYLISTING;
        boolean returnsToPrimary = !alwaysCounts && (refusesThisEmail || !Retries.isUncounted(mail, next));
        String prefix = returnsToPrimary ? AttemptLog.REFUSED_BY_FALLBACK : AttemptLog.AT_FALLBACK;
        Reply reply = diagnosis.failure().reply();
        // An uncounted retry comes within five minutes, because the primary may be working again by then.
        MailProgress soon = Retries.isUncounted(mail, next)
                ? next.waitingFor(Backoff.shorter(next.delay(), Backoff.PROBES.longest()))
                : next;
        return AttemptLog.append(
                mail,
                returnsToPrimary ? mail.progress().waitingFor(Duration.ZERO) : soon,
                new Reply(reply.code(), prefix + reply.text()));
    }

    /**
     * Returns the fallback's refusal of this email, if that still keeps the email from being sent there. It does so for
     * an hour, or permanently if it came over three days after the email was first due. An operator's Retry now cancels
     * it.
     */
    static Optional<Attempt> refusalOf(Mail mail, Instant resumedAt, Duration limit) {
        return AttemptLog.latest(AttemptLog.REFUSED_BY_FALLBACK, mail)
                .filter(refusal -> refusal.at().isAfter(resumedAt))
                .filter(refusal -> refusal.at().plus(Backoff.HOUR).isAfter(mail.readAt())
                        || refusal.at().isAfter(mail.dueAt().plus(limit)));
    }

    /**
     * Holds an email that the fallback has refused while the primary is down. It waits until the primary accepts an
     * email, or the refusal is an hour old.
     */
    static Decision waitForPrimary(Mail mail, Attempt refusal) {
        Duration untilNextTry = Duration.between(mail.readAt(), refusal.at().plus(Backoff.HOUR));
        return new Decision.Wait(
                mail.progress().waitingFor(Decision.lookAgainAfter(mail)),
                new WaitRepository.Wait("FALLBACK", HeldEmails.NEEDS_PRIMARY),
                untilNextTry.isPositive() ? untilNextTry : Backoff.HOUR,
                false,
                () -> "the primary provider. " + refusal.text());
    }
}
