package dev.bookpost.domain.outbox;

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
        List<TrackingCode> codes) {}
