package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.MailDesk.Objection;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides whether a dead email can be requeued. Each store only supplies the facts. */
@NullMarked
public final class RequeueRule {

    private RequeueRule() {}

    /**
     * Returns why it cannot, or nothing if it can.
     *
     * @param hasLaterEmail whether its group has a later email. A copy of it to another recipient does not count
     */
    public static Optional<Objection> objection(
            @Nullable Instant expiresAt, Instant now, boolean hasLaterEmail, boolean isSuppressed) {
        if (expiresAt != null && expiresAt.isBefore(now)) {
            return Optional.of(Objection.EXPIRED);
        }
        if (hasLaterEmail) {
            return Optional.of(Objection.SUPERSEDED);
        }
        return isSuppressed ? Optional.of(Objection.SUPPRESSED) : Optional.empty();
    }
}
