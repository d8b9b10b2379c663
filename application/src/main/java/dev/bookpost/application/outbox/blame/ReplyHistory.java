package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers whether the emails that got one reply were accepted on retry, which shows what an unknown reply means.
 * Replies are the same if they have the same {@link ReplyStatus#signature}. Not thread-safe.
 *
 * <p>For example, a server answers {@code 451 Not now} to every email after the tenth in a second, and accepts the same
 * emails a moment later. A spam filter would refuse them every time, so this reply is not about the emails. It does not
 * count, and is treated as a rate limit.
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

    /**
     * Records that an email got the reply. If the reply has not occurred for an hour, its history is forgotten first.
     *
     * @param streakSince when the streak of the email's sender began
     */
    void onReceived(FailedEmail email, Instant streakSince) {
        Instant hourAgo = email.mail().readAt().minus(Backoff.HOUR);
        if (seenAt.isBefore(hourAgo) && acceptedOnRetryAt.isBefore(hourAgo)) {
            acceptedOnRetryCount = 0;
            hasPersistedForAMinute = false;
        }
        seenAt = email.mail().readAt();
        Instant minuteAgo = seenAt.minus(Backoff.MINUTE);
        hasPersistedForAMinute |= acceptedOnRetryAt.isBefore(minuteAgo)
                && (email.firstGotCodeAt().isBefore(minuteAgo) || streakSince.isBefore(minuteAgo));
    }

    /**
     * Whether the reply has gone on for a minute without any email being accepted on retry. A limit per second or per
     * minute would have let one through by then, so this is something longer, such as a daily quota.
     */
    boolean hasPersistedForAMinute() {
        return hasPersistedForAMinute;
    }

    /**
     * Whether other emails' acceptance on retry shows that this email is not at fault for the reply.
     *
     * <p>Suppose that the latest was accepted at 9:00. If there have been three or more, that is a pattern, and it
     * excuses any email that began to fail before 9:01. One or two may have been lucky. They excuse only an email that
     * was failing before 9:00, and no longer once its sender has had another email accepted after 9:01.
     *
     * @param acceptedAt when the email's sender last had an email accepted
     */
    boolean excuses(FailedEmail email, Instant acceptedAt) {
        Instant minuteLater = acceptedOnRetryAt.plus(Backoff.MINUTE);
        return acceptedOnRetryCount >= Streak.SEVERAL
                ? minuteLater.isAfter(email.firstGotCodeAt())
                : acceptedOnRetryAt.isAfter(email.firstGotCodeAt()) && minuteLater.isAfter(acceptedAt);
    }
}
