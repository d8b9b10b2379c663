package dev.bookpost.spring.internal.transaction;

import dev.bookpost.outbox.OutgoingEmail;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Emails that are stored together. If the database fails, none of them is stored.
 *
 * @param onInvalid is given each email that the outbox refuses, as for a missing sender. Unless it throws, the others are stored
 */
@NullMarked
public record EmailBatch(List<OutgoingEmail> emails, BiConsumer<OutgoingEmail, IllegalArgumentException> onInvalid) {

    /** Returns a batch that throws if the email is refused. */
    static EmailBatch of(OutgoingEmail email) {
        return new EmailBatch(List.of(email), (refused, cause) -> {
            throw cause;
        });
    }
}
