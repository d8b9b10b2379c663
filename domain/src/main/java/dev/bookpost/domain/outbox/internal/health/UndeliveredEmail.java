package dev.bookpost.domain.outbox.internal.health;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.internal.replies.BounceCause;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email that bounced, that its provider did not send, or that was discarded because its address is suppressed.
 *
 * @param detail a bounce's status code or the provider's explanation, without addresses; empty if there is none
 * @param isMailboxProblem whether the recipient's mailbox is missing, disabled, unreachable or full, so that the operator has nothing to fix
 * @param finishedAt when it was sent or discarded
 * @param at when the loss was recorded
 */
@NullMarked
public record UndeliveredEmail(
        UUID id,
        String recipient,
        LossType type,
        String detail,
        boolean isMailboxProblem,
        Instant finishedAt,
        Instant at) {
    /** How the email was lost. */
    public enum LossType {
        BOUNCED,
        NOT_SENT,
        SUPPRESSED
    }

    /** Classifies a stored bounce. It can arrive before its email is settled, and outlive the email's history. */
    public static UndeliveredEmail bounced(
            UUID id,
            @Nullable String recipient,
            BounceType type,
            @Nullable String status,
            @Nullable String providerFailure,
            @Nullable Instant finishedAt,
            Instant at) {
        String code = requireNonNullElse(status, "");
        return new UndeliveredEmail(
                id,
                requireNonNullElse(recipient, ""),
                providerFailure == null ? LossType.BOUNCED : LossType.NOT_SENT,
                requireNonNullElse(providerFailure, code),
                type == BounceType.HARD || (providerFailure == null && BounceCause.isMailboxProblem(code)),
                requireNonNullElse(finishedAt, at),
                at);
    }

    public static UndeliveredEmail suppressed(UUID id, String recipient, Instant at) {
        return new UndeliveredEmail(id, recipient, LossType.SUPPRESSED, "", true, at, at);
    }
}
