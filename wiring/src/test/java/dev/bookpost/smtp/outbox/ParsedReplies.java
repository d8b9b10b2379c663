package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.SendOutcome;

/** Gives the simulation the outcomes that the SMTP adapter would report for a server without a login. */
public final class ParsedReplies {
    private ParsedReplies() {}

    /** Takes a step of the dialogue, such as RCPT, and the server's line, or null if it closed the connection. */
    public static SendOutcome of(String step, String line, String sender, String recipient) {
        return SmtpOutcomes.of(
                SmtpOutcomes.Stage.valueOf(step), line, new EmailAddress(sender), new EmailAddress(recipient), false);
    }
}
