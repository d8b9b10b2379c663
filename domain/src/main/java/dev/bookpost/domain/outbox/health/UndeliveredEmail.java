package dev.bookpost.domain.outbox.health;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceCause;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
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
        LossCause cause,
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

    /** Classifies a stored bounce, which can arrive before its email has finished. */
    public static UndeliveredEmail bounced(
            UUID id,
            String recipient,
            Bounce bounce,
            BounceDetails details,
            @Nullable String providerFailure,
            @Nullable Instant finishedAt) {
        String code = requireNonNullElse(bounce.status(), "");
        return new UndeliveredEmail(
                id,
                recipient,
                providerFailure == null ? LossType.BOUNCED : LossType.NOT_SENT,
                LossCause.of(bounce, details, providerFailure != null),
                requireNonNullElse(providerFailure, code),
                bounce.type() == BounceType.HARD || (providerFailure == null && BounceCause.isMailboxProblem(code)),
                requireNonNullElse(finishedAt, bounce.at()),
                bounce.at());
    }

    public static UndeliveredEmail suppressed(UUID id, String recipient, Instant at) {
        return new UndeliveredEmail(id, recipient, LossType.SUPPRESSED, LossCause.SUPPRESSED, "", true, at, at);
    }
}
