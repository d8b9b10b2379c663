package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A bounce or complaint that has been matched to its email.
 *
 * @param isVerified false if it is about a message with combined recipients, any of whom could have forged it
 */
@NullMarked
public record NewBounce(
        UUID emailId, BounceType type, @Nullable String status, BounceDetails details, boolean isVerified) {}
