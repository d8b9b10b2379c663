package dev.bookpost.domain.outbox.capture;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import org.jspecify.annotations.NullMarked;

/** How a captured email is told from one that was sent. */
@NullMarked
public final class Captures {

    /** Ends the log of a captured email. */
    public static final Reply REPLY = new Reply(250, "Captured. The email was stored instead of being sent.");

    private Captures() {}

    /** Whether the attempt captured its email. */
    public static boolean isCapture(SendOutcome outcome) {
        return REPLY.equals(outcome.reply());
    }

    /** Whether this attempt from an email's log captured it. */
    public static boolean isCapture(Attempt attempt) {
        return REPLY.text().equals(attempt.text());
    }

    /** Whether the email has ended by being captured. */
    public static boolean wasCaptured(Mail mail) {
        return !mail.log().isEmpty() && isCapture(mail.log().getLast());
    }
}
