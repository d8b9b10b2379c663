package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.Reply;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** What a claim should do with an email that it would give to a provider. */
@NullMarked
sealed interface Admission {

    Admission SEND = new Send();
    Admission FAIL_OVER = new FailOver();

    /** Starts the entries of an email's log that record no attempt. */
    String NOTE = "Waiting for ";

    record Send() implements Admission {}

    record FailOver() implements Admission {}

    /**
     * Put it back.
     *
     * @param cause completes {@link #NOTE}
     */
    record Wait(Duration delay, String cause) implements Admission {

        /** Returns the email with its new progress, and a note that says why, unless it already has one. */
        Mail applyTo(Mail mail, MailProgress progress) {
            boolean isNoted = mail.log().stream().anyMatch(Admission::isNote);
            return mail.with(progress, isNoted ? null : new Reply(0, NOTE + cause));
        }
    }

    static boolean isNote(Attempt attempt) {
        return attempt.code() == 0 && String.valueOf(attempt.text()).startsWith(NOTE);
    }
}
