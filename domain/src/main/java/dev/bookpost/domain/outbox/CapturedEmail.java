package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email that was stored instead of being sent.
 *
 * @param id the id that it had in the outbox
 * @param recipient the one address that it would have been sent to, in lower case
 * @param subject its first 500 characters, or null if the email is encrypted with a key that this process does not have
 * @param bytes the size of its source
 */
@NullMarked
public record CapturedEmail(
        UUID id, String recipient, @Nullable String subject, Instant capturedAt, int bytes) {}
