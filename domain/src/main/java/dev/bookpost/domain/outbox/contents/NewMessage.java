package dev.bookpost.domain.outbox.contents;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MessageContent;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A validated email from an application, ready to be stored. */
@NullMarked
public record NewMessage(
        EmailAddress recipient,
        MessageContent content,
        String kind,
        @Nullable String reference,
        @Nullable String group,
        @Nullable Instant dueAt,
        @Nullable Instant expiresAt,
        @Nullable String dedupKey,
        boolean bulk) {

    public NewMessage withoutDedupKey() {
        return new NewMessage(recipient, content, kind, reference, group, dueAt, expiresAt, null, bulk);
    }
}
