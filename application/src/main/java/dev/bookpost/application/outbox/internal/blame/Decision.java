package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What a claim should do with an email that it would give to a provider. */
@NullMarked
public sealed interface Decision {

    Decision SEND = new Send();
    Decision FAIL_OVER = new FailOver();

    /** Give it to this provider. */
    record Send() implements Decision {}

    /** Offer it to the other provider. */
    record FailOver() implements Decision {}

    /**
     * Put it back.
     *
     * @param cause completes {@link Attempt#NOTE}
     */
    record Wait(Duration delay, Supplier<String> cause) implements Decision {

        /** Returns the email with its new progress, and a note that says why, unless it already has one. */
        public Mail applyTo(Mail mail, MailProgress progress) {
            boolean isNoted = mail.log().stream().anyMatch(Attempt::recordsNoAttempt);
            return mail.with(progress, isNoted ? null : new Reply(0, Attempt.NOTE + cause.get()));
        }
    }

    /** Returns how long to put back an email that waits for other emails to be accepted. */
    static Duration lookAgainAfter(Mail mail) {
        long waited = Duration.between(mail.dueAt(), mail.readAt()).toSeconds();
        return Duration.ofSeconds(Math.clamp(waited / 10, 5, 60));
    }
}
