package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * An email whose attempt has just failed, with what {@link Blame} needs to judge it.
 *
 * @param mail its {@code readAt} is the time of the failure
 * @param messageKey identifies it in a streak. A message to three recipients is three emails, which share this key if
 *     they fail after the message: one piece of spam must not look like a streak of three
 * @param sameReplyAttempts its earlier attempts at this provider that got the same reply
 */
@NullMarked
record FailedEmail(Mail mail, String sender, String messageKey, Failure failure, AttemptLog sameReplyAttempts) {

    /** Returns when it first got this reply, as far as its log goes back. */
    Instant firstGotReplyAt() {
        return sameReplyAttempts.isEmpty()
                ? mail.readAt()
                : sameReplyAttempts.attempts().getFirst().at();
    }

    /** Returns how long before this failure something happened. */
    Duration timeSince(Instant time) {
        return Duration.between(time, mail.readAt());
    }
}
