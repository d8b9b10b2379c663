package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.contents.NewMessage;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One recipient's validated email.
 *
 * @param contentKey the same for all emails that have the same contents; null if no other email has them
 */
@NullMarked
record Submission(
        NewMessage message, Envelope envelope, @Nullable UUID contentKey) {

    /** Moves its deduplication key, if any, to the envelope, where it waits until the email comes due. */
    Submission withKeyPending() {
        String key = message.dedupKey();
        return key == null ? this : new Submission(message.withoutDedupKey(), envelope.withPendingKey(key), contentKey);
    }
}
