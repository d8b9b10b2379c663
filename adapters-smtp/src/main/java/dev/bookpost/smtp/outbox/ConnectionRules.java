package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import org.jspecify.annotations.NullMarked;

/** Decides whether a failure may be due to the connection rather than to the email. */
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
