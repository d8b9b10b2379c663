package dev.bookpost.domain.outbox;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The summary of an email that was stored instead of being sent. The newest 1,000 are kept, up to 50 MiB in total,
 * until the retention period ends.
 *
 * @param id the id that it had in the outbox, with which {@code readCaptured} returns its contents
 * @param recipient the one address that it would have been sent to, in lower case
 * @param subject the first 500 characters of its subject, or null if the email is encrypted with a key that this
 *     process does not have
 * @param capturedAt when it was stored, which is when it would have been sent
 * @param bytes the size of its MIME source
 */
@NullMarked
public record CapturedEmail(
        UUID id, String recipient, @Nullable String subject, Instant capturedAt, int bytes) {}
