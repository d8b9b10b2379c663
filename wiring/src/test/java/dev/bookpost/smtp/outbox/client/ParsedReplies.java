package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Ending;
import dev.bookpost.smtp.outbox.client.SmtpOutcomes.Stage;

/** Gives the simulation the outcomes that the SMTP adapter would report for a server without a login. */
public final class ParsedReplies {
    private ParsedReplies() {}

    /** Takes a step of the dialogue, such as RCPT, and the server's line, or null if it closed the connection. */
    public static SendOutcome of(String step, String line, String sender, String recipient) {
        Relay relay = new Relay("mail.example", 25, Relay.Security.NONE, null, "***");
        Stage stage = Stage.valueOf(step);
        Ending ending = line == null
                ? new Ending(stage, 0, SmtpOutcomes.CLOSED, false)
                : new Ending(stage, Integer.parseInt(line.substring(0, 3)), line, false);
        return SmtpOutcomes.of(ending, relay, new EmailAddress(sender), new EmailAddress(recipient));
    }
}
