package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An address to which no email is sent.
 *
 * @param reply the reply or bounce that caused it
 * @param mailId the email that caused it, if that is known
 */
@NullMarked
public record Suppression(
        String address,
        String reply,
        Instant suppressedAt,
        @Nullable UUID mailId) {}
