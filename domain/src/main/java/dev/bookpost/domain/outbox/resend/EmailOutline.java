package dev.bookpost.domain.outbox.resend;

import dev.bookpost.domain.outbox.TrackedMail;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a confirmation needs of each of thousands of emails. It is much cheaper to read than a {@link TrackedMail}.
 *
 * @param keptSubject as it is stored, and so possibly encrypted
 */
@NullMarked
public record EmailOutline(
        UUID id,
        long seq,
        String kind,
        String recipient,
        UUID reference,
        @Nullable String group,
        Instant enqueuedAt,
        boolean uncertain,
        @Nullable String keptSubject) {

    public static EmailOutline of(TrackedMail email, @Nullable String keptSubject) {
        return new EmailOutline(
                email.id(),
                email.seq(),
                email.kind(),
                email.recipient(),
                email.reference(),
                email.group(),
                email.enqueuedAt(),
                email.uncertain(),
                keptSubject);
    }
}
