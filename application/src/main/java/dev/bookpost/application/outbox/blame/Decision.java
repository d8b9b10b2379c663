package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * What to do with an email that is being claimed for a provider: send it, offer it to the other provider, or hold it.
 */
@NullMarked
public sealed interface Decision {

    Decision SEND = new Send();
    Decision FAIL_OVER = new FailOver();

    /** Send it now. It may be a probe. */
    record Send() implements Decision {}

    /** Offer it to the other provider. */
    record FailOver() implements Decision {}

    /**
     * Hold it: put it back in the queue without an attempt.
     *
     * <p>For example, the next probe is in 40 seconds, and the email expires in ten minutes. It is put back for 40
     * seconds if it is needed as a probe. If other emails will probe, it sleeps for longer, but returns in time
     * for a final try.
     *
     * @param progress its new state, with the delay until it could probe
     * @param mark why it waits, and with which party of emails it is woken
     * @param longestSleep the latest that it must return, even if other emails do the probing
     * @param isUntried whether this provider has not been given it yet
     * @param note what it waits for. It follows "Waiting for " in the email's log
     */
    record Wait(
            MailProgress progress,
            WaitRepository.Wait mark,
            Duration longestSleep,
            boolean isUntried,
            Supplier<String> note)
            implements Decision {
        /**
         * Returns the wait of an uncertain email for the provider that may already have it. It returns after exactly
         * this delay, or sooner if its party is woken.
         */
        public static Wait afterLostReply(Mail mail, Duration delay, int party, Supplier<String> note) {
            WaitRepository.Wait mark = new WaitRepository.Wait(FailureKind.LOST_REPLY.name(), party);
            return new Wait(Retries.withGiveUpClockStarted(mail).waitingFor(delay), mark, delay, false, note);
        }

        /**
         * Returns the email as it is put back. Its log gets the note only if it has none, so that repeated holds do not
         * push its real attempts out of the log.
         */
        public Mail applyTo(Mail mail, Duration delay) {
            MailProgress next = progress.waitingFor(Backoff.shorter(delay, longestSleep));
            return mail.log().stream().anyMatch(Attempt::recordsNoAttempt)
                    ? mail.with(next)
                    : AttemptLog.append(mail, next, new Reply(0, Attempt.NOTE + note.get()));
        }
    }

    /**
     * Returns how long to put back an email that has no probe to wait for: a tenth of the time since it was first due,
     * between 5 and 60 seconds.
     */
    static Duration lookAgainAfter(Mail mail) {
        long waited = Duration.between(mail.dueAt(), mail.readAt()).toSeconds();
        return Duration.ofSeconds(Math.clamp(waited / 10, 5, 60));
    }
}
