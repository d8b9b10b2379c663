package dev.bookpost.domain.outbox.internal.replies;

import org.jspecify.annotations.NullMarked;

/**
 * What a report says about a failure, beyond its type and status.
 *
 * @param isAtForward whether the recipient's address exists, and forwards to the one that failed
 */
@NullMarked
public record BounceDetails(boolean isAtForward) {

    public static final BounceDetails NONE = new BounceDetails(false);
}
