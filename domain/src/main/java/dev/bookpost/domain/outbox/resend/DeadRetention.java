package dev.bookpost.domain.outbox.resend;

import dev.bookpost.domain.outbox.Reason;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * When dead emails are discarded. One stays until someone deals with it, because it was never sent. Only those that are sensitive,
 * have expired or were rolled back go after the period.
 *
 * @param appliesToAll whether all go after the period, because a user who has set {@code retention} wants old data gone
 */
@NullMarked
public record DeadRetention(Duration period, boolean appliesToAll) {

    /** Returns until when the email can be requeued unless it is sensitive, or {@link Instant#MAX} if there is no limit. */
    public Instant deadlineOf(LossRepository.DeadEmail email) {
        Instant discardedAt = appliesToAll || email.reason() == Reason.ROLLED_BACK
                ? email.diedAt().plus(period)
                : Instant.MAX;
        return email.expiresAt() != null && email.expiresAt().isBefore(discardedAt) ? email.expiresAt() : discardedAt;
    }
}
