package dev.bookpost.domain.outbox.rules;

import dev.bookpost.domain.outbox.Backoff;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Optional changes to how failures are retried.
 *
 * @param countAllFailures every failure counts as an attempt, and only the last allowed attempt makes an email dead
 * @param holdUncertain kinds of email that become dead, instead of being retried, when they may have been delivered
 */
@NullMarked
public record RetryPolicy(boolean countAllFailures, Backoff backoff, Set<String> holdUncertain) {

    /** A fixed delay, with no attempt counted for failures that say nothing about the email. */
    public static final RetryPolicy DEFAULT = new RetryPolicy(false, Backoff.FIXED, Set.of());
}
