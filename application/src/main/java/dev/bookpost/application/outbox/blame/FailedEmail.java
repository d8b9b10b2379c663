package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.replies.MailFrom;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * An email whose attempt has just failed, with what {@link Blame} needs to judge it.
 *
 * @param mail its {@code readAt} is the time of the failure
 * @param messageKey identifies it in a streak. A message to three recipients is three emails, which share this key if
 *     they fail after the message: one piece of spam must not look like a streak of three
 * @param sameCodeAttempts its earlier attempts at this provider that got the same reply code
 */
@NullMarked
record FailedEmail(Mail mail, String sender, String messageKey, Failure failure, AttemptLog sameCodeAttempts) {

    /** Returns when it first got this reply code, as far as its log goes back. */
    Instant firstGotCodeAt() {
        return sameCodeAttempts.isEmpty()
                ? mail.readAt()
                : sameCodeAttempts.attempts().getFirst().at();
    }

    /**
     * Whether the email itself has been refused like this once before. The code alone does not tell: an outage or a quota can have the same
     * one, and every failure without a reply has 0.
     */
    boolean gotThisReplyOnceBefore() {
        if (sameCodeAttempts.attempts().size() != 1) {
            return false;
        }
        Reply earlier = new Reply(
                sameCodeAttempts.last().code(), sameCodeAttempts.last().text());
        return !ReplyStatus.endedBeforeEmail(earlier)
                && !MailFrom.failedIn(earlier)
                && signatureOf(earlier).equals(signatureOf(failure.reply()));
    }

    private static String signatureOf(Reply reply) {
        return ReplyStatus.signature(reply.code(), reply.text());
    }

    /** Returns how long before this failure something happened. */
    Duration timeSince(Instant time) {
        return Duration.between(time, mail.readAt());
    }
}
