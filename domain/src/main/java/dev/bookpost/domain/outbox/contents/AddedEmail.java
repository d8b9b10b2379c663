package dev.bookpost.domain.outbox.contents;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email that a store has added or, after a repeated deduplication key, the first email with that key.
 *
 * @param code the code in its Message-ID, if the store can tell
 * @param siblings the emails that were added for its other recipients, in order
 */
@NullMarked
public record AddedEmail(UUID id, Optional<TrackingCode> code, List<UUID> siblings) {

    /** Describes one email, without its siblings. */
    public static AddedEmail of(UUID id, Optional<TrackingCode> code) {
        return new AddedEmail(id, code, List.of());
    }

    public AddedEmail withSiblings(List<UUID> ids) {
        return new AddedEmail(id, code, ids);
    }
    /** Describes a new row. Combined siblings are sent with the code of their shared id, and any other email with its own. */
    public static AddedEmail inserted(TrackingCode own, @Nullable UUID sharedId) {
        return new AddedEmail(
                own.emailId(), Optional.of(sharedId == null ? own : new TrackingCode(sharedId, sharedId)), List.of());
    }
}
