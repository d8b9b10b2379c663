package dev.bookpost.domain.outbox.internal.rules;

import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailDesk.Objection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides whether a dead email can be requeued. Each store only supplies the facts. */
@NullMarked
public final class RequeueRule {

    /** Starts the name of a group that resent emails were given, because their own had a later email that was not due. */
    public static final String RESENT_GROUP = "bookpost-resent:";

    private RequeueRule() {}

    /** Whether an email has left its group in that way. It counts as having a later email, although its new group shows none. */
    public static boolean hasLeftGroup(@Nullable String group) {
        return group != null && group.startsWith(RESENT_GROUP);
    }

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

    /**
     * Requeues one email, unless there is an objection.
     *
     * @param liftsSuppression whether the operator has confirmed that the address exists
     */
    public static ActionResult requeue(MailDesk desk, UUID id, boolean liftsSuppression, String operator) {
        return desk.findDead(new MailDesk.DeadFilter(MailDesk.Filter.ANY, List.of(id), null, null), 0, 1).stream()
                .flatMap(dead -> dead.objection().stream())
                .filter(objection -> !(objection == Objection.SUPPRESSED && liftsSuppression))
                .map(RequeueRule::resultOf)
                .findAny()
                .orElseGet(() -> resultOf(desk, id, desk.requeue(List.of(id), UUID.randomUUID(), operator)));
    }

    /** Takes how many emails an action on this one has changed. */
    public static ActionResult resultOf(MailDesk desk, UUID id, int changed) {
        if (changed > 0) {
            return ActionResult.DONE;
        }
        return desk.find(id).isPresent() ? ActionResult.WRONG_STATE : ActionResult.NOT_FOUND;
    }

    /** Returns what an operator is told about the objection. */
    public static ActionResult resultOf(Objection objection) {
        return ActionResult.valueOf(objection.name());
    }
}
