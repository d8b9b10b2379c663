package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A report that came back after the mail server had accepted an email.
 *
 * @param status the enhanced status code (RFC 3463), if the report has one
 */
@NullMarked
public record Bounce(BounceType type, @Nullable String status, Instant at) {}
