package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A bounce or complaint that came back after an email had been accepted. The email's state stays {@code SENT}.
 *
 * @param type what the report says. It is never {@link BounceType#NONE}
 * @param status the enhanced status code (RFC 3463), such as {@code 5.1.1}. If a soft bounce has no specific one, this is
 *     the code that its words imply. Null if there is neither
 * @param at when the outbox recorded the report
 * @param explanation the bounce's own words, without links, or null. A stranger wrote them, and they can contain addresses
 */
@NullMarked
public record Bounce(
        BounceType type,
        @Nullable String status,
        Instant at,
        @Nullable String explanation) {}
