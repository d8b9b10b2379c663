package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * An email whose attempt has just failed, with what {@link Blame} needs to judge it.
 *
 * <p>Only an earlier attempt with the same reply is evidence against it. To excuse it, the same code is enough, because
 * an outage can have several wordings.
 *
 * @param mail its {@code readAt} is the time of the failure
 * @param messageKey identifies it in a streak. A message to three recipients is three emails, which share this key if
 *     they fail after the message: one piece of spam must not look like a streak of three
 * @param sameCodeAttempts its earlier attempts at this provider that got the same reply code
 * @param sameReplyAttempts those of them that got {@link AttemptLog#withReply the same reply}
 */
@NullMarked
record FailedEmail(
        Mail mail,
        String sender,
        String messageKey,
        Failure failure,
        AttemptLog sameCodeAttempts,
        AttemptLog sameReplyAttempts) {

    /** Returns when it first got this reply code, as far as its log goes back. */
    Instant firstGotCodeAt() {
        return startOf(sameCodeAttempts);
    }

    /** Returns when it first got this reply, as far as its log goes back. */
    Instant firstGotReplyAt() {
        return startOf(sameReplyAttempts);
    }

    /** Whether it has got this code once before, and that was the same reply. */
    boolean gotThisReplyOnceBefore() {
        return sameCodeAttempts.attempts().size() == 1 && !sameReplyAttempts.isEmpty();
    }

    private Instant startOf(AttemptLog log) {
        return log.isEmpty() ? mail.readAt() : log.attempts().getFirst().at();
    }

    /** Returns how long before this failure something happened. */
    Duration timeSince(Instant time) {
        return Duration.between(time, mail.readAt());
    }
}
