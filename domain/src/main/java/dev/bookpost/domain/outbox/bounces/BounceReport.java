package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an incoming message claims about one recipient. Anybody can send such a message, so it is not trusted yet.
 *
 * @param codes the tracking codes that the message quotes
 */
@NullMarked
public record BounceReport(
        @Nullable String recipient,
        BounceType type,
        @Nullable String status,
        List<TrackingCode> codes,
        BounceDetails details) {

    /** Returns the same report, with the time that it gives for the attempt. */
    public BounceReport at(@Nullable Instant time) {
        return new BounceReport(recipient, type, status, codes, details.at(time));
    }
}
