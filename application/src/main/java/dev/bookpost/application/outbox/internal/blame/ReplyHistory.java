package dev.bookpost.application.outbox.internal.blame;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * What became of the emails that got one reply. A spam filter refuses an email every time, so a reply after which emails are
 * accepted is about something else. We say that such an email has overcome the reply. Not thread-safe.
 */
@NullMarked
final class ReplyHistory {
    private Instant seenAt = Instant.MIN;
    private Instant acceptedOnRetryAt = Instant.MIN;
    private int acceptedOnRetryCount;
    private boolean hasPersistedForAMinute;

    void onAcceptedOnRetry(Instant time) {
        acceptedOnRetryAt = time;
        acceptedOnRetryCount++;
        hasPersistedForAMinute = false;
    }

    /** Takes since when the email's sender has had nothing accepted. A reply that was not seen for an hour starts afresh. */
    void onReceived(FailedEmail email, Instant streakSince) {
        Instant hourAgo = email.mail().readAt().minus(Backoff.HOUR);
        if (seenAt.isBefore(hourAgo) && acceptedOnRetryAt.isBefore(hourAgo)) {
            acceptedOnRetryCount = 0;
            hasPersistedForAMinute = false;
        }
        seenAt = email.mail().readAt();
        Instant minuteAgo = seenAt.minus(Backoff.MINUTE);
        hasPersistedForAMinute |= acceptedOnRetryAt.isBefore(minuteAgo)
                && (email.failingSince().isBefore(minuteAgo) || streakSince.isBefore(minuteAgo));
    }

    /** Whether no email has overcome it for a minute. A limit per second or per minute would have let one through. */
    boolean hasPersistedForAMinute() {
        return hasPersistedForAMinute;
    }

    /**
     * Whether other emails have overcome the reply while this one was getting it. One or two may have been lucky, so they
     * excuse it only until the sender's emails have been accepted for a further minute.
     */
    boolean excuses(FailedEmail email, Instant acceptedAt) {
        Instant minuteLater = acceptedOnRetryAt.plus(Backoff.MINUTE);
        return acceptedOnRetryCount >= Streak.SEVERAL
                ? minuteLater.isAfter(email.failingSince())
                : acceptedOnRetryAt.isAfter(email.failingSince()) && minuteLater.isAfter(acceptedAt);
    }
}
