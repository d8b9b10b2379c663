package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * An email whose attempt has just failed.
 *
 * @param mail as if it had been read when the attempt ended
 * @param message the same for the copies of one message, which together are only one piece of evidence
 * @param earlier its earlier attempts that got the same reply code
 */
@NullMarked
record FailedEmail(Mail mail, String sender, String messageKey, Failure failure, AttemptLog sameCodeAttempts) {

    /** Returns when it first got this reply, as far as its log shows. */
    Instant failingSince() {
        return sameCodeAttempts.isEmpty()
                ? mail.readAt()
                : sameCodeAttempts.attempts().getFirst().at();
    }

    /** Returns how long before this failure something happened. */
    Duration timeSince(Instant time) {
        return Duration.between(time, mail.readAt());
    }
}
