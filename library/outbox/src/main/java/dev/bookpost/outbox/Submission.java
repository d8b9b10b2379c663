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
        NewMessage message, Envelope envelope, @Nullable UUID contentKey) {}
