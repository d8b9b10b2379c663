package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a failure may be due to the connection rather than to the email.
 *
 * <p>Some servers limit the number of messages on one connection, for example by answering the eleventh with a 452. So if a
 * reused connection fails before the upload, for a reason that Bookpost does not recognise, the email is tried again at once
 * on a new connection, provided that over half of its send deadline is left. Both tries are one attempt. After the upload,
 * only a 452 is treated in this way.
 *
 * <p>An open connection can keep the server's old configuration. So it is closed after a refusal such as "Relay access
 * denied".
 */
@NullMarked
final class ConnectionRules {

    private static final int OUT_OF_RESOURCES = 452;

    private ConnectionRules() {}

    /** Whether it is a failure that blames neither the recipient nor the message, and has no recognised cause. */
    static boolean isUnexplained(SendOutcome outcome) {
        return outcome instanceof Rejected rejected
                ? rejected.cause() == RejectionCause.OTHER && !blamesEmail(rejected)
                : outcome instanceof SendOutcome.Unreachable;
    }

    /**
     * Whether an email that failed on a reused connection should try a new one within the same attempt. For example, a
     * server may refuse the eleventh DATA of every session. A refusal after the upload is usually a spam filter's, so
     * only a 452 is worth a second upload.
     */
    static boolean deservesNewConnection(SendOutcome outcome, boolean wasUploaded) {
        return isUnexplained(outcome) && (!wasUploaded || outcome.reply().code() == OUT_OF_RESOURCES);
    }

    /**
     * Whether the connection should carry another email. A session keeps the configuration that the server had when it
     * began, so it would go on refusing to relay after the server has been repaired.
     */
    static boolean mayKeepConnection(SendOutcome outcome) {
        return !(outcome instanceof Rejected rejected)
                || rejected.cause() == RejectionCause.RATE_LIMIT
                || (rejected.cause() == RejectionCause.OTHER && blamesEmail(rejected));
    }

    private static boolean blamesEmail(Rejected rejected) {
        return rejected.forGood() != null || rejected.namesRecipient() || SmtpReplies.concernsMailbox(rejected.reply());
    }
}
