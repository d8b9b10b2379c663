package dev.bookpost.application.outbox.internal.operations;

import dev.bookpost.application.outbox.internal.removals.RemovalLog;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.OperatorRepository.DeadMail;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.rules.RequeueRule;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Pauses sending, and requeues or discards emails. {@link DeadBatches} and {@link QueuedEmails} do that for many at once. */
@NullMarked
public record QueueControl(Operations operations) {

    /**
     * The dead emails that a bulk action would concern.
     *
     * @param at emails that die later are not among them
     * @param dead at most {@link OperatorRepository#MOST_COUNTED}
     * @param first the first few of those
     */
    public record Preview(Instant at, List<DeadMail> dead, List<TrackedMail> first) {}

    /** Stops or resumes sending in all processes. Resuming also ends every wait for a provider. */
    public void setPaused(boolean paused) {
        operations.change(desk -> {
            desk.setPaused(paused, operations.operator().name());
            return paused;
        });
    }

    /** Retries a dead email. An email that joins its group at the same moment may overtake it. */
    public ActionResult requeue(UUID id, boolean liftsSuppression) {
        Supplier<ActionResult> requeue = () -> operations.change(desk -> RequeueRule.requeue(
                desk, id, liftsSuppression, operations.operator().name()));
        return liftsSuppression ? operations.suppressed().loggingUnblocked(List.of(id), requeue) : requeue.get();
    }

    /** Whether {@link #discard} would take the email now. */
    public boolean canDiscard(TrackedMail email) {
        return email.state() == MailState.SENDING
                ? operations
                        .transactions()
                        .manage(desk -> desk.internal().withEndedLease())
                        .contains(email.id())
                : email.finishedAt() == null;
    }

    /** Ends an email without sending it, unless it is in flight or finished. */
    public ActionResult discard(UUID id) {
        ActionResult result = operations.change(desk -> RequeueRule.resultOf(
                desk,
                id,
                desk.discard(
                        List.of(id), UUID.randomUUID(), operations.operator().name())));
        if (result == ActionResult.DONE) {
            RemovalLog.discarded(List.of(id), 1);
            operations.onDiscard().accept(id);
        }
        return result;
    }

    /** Discards the emails in as many transactions as their size requires, and returns how many the action took. */
    int discard(List<UUID> ids, ToIntBiFunction<OperatorRepository, List<UUID>> action) {
        int discarded = 0;
        for (List<UUID> portion :
                operations.transactions().manage(desk -> desk.internal().inPortions(ids))) {
            int changed = operations.change(desk -> action.applyAsInt(desk, portion));
            RemovalLog.discarded(portion, changed);
            discarded += changed;
            portion.forEach(operations.onDiscard());
        }
        return discarded;
    }

    /** Shows which dead emails a bulk action would start with. */
    public Preview preview(DeadFilter filter) {
        return operations.transactions().manage(desk -> {
            Instant now = desk.now();
            List<DeadMail> dead = desk.findDead(filter, 0, OperatorRepository.MOST_COUNTED);
            Stream<TrackedMail> first =
                    dead.stream().limit(Operations.MOST_SHOWN).flatMap(mail -> desk.find(mail.id()).stream());
            return new Preview(now, dead, first.toList());
        });
    }

    /** Counts the matching dead emails exactly, however many there are. */
    public OperatorRepository.DeadCount countDead(DeadFilter filter) {
        return operations.transactions().manage(desk -> desk.countDead(filter));
    }
}
