package dev.bookpost.domain.outbox.contents;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email that a store has added or, after a repeated deduplication key, the first email with that key.
 *
 * @param code the code in its Message-ID, if the store can tell
 */
@NullMarked
public record AddedEmail(UUID id, Optional<TrackingCode> code) {
    /** Describes a new row. Combined siblings are sent with the code of their shared id, and any other email with its own. */
    public static AddedEmail inserted(TrackingCode own, @Nullable UUID sharedId) {
        return new AddedEmail(
                own.emailId(), Optional.of(sharedId == null ? own : new TrackingCode(sharedId, sharedId)));
    }
}
