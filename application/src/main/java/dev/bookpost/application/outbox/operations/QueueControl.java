package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.NullMarked;

/** Pauses sending, and requeues or discards emails. {@link DeadBatches} and {@link QueuedEmails} do that for many at once. */
@NullMarked
public record QueueControl(Operations operations) {

    /** Stops or resumes sending in all processes. Resuming also ends every wait for a provider. */
    public void setPaused(boolean paused) {
        operations.change(repository -> {
            repository.setPaused(paused, operations.operator().name());
            return paused;
        });
    }

    /** Retries a dead email. An email that joins its group at the same moment may overtake it. */
    public ActionResult requeue(UUID id, boolean liftsSuppression) {
        Supplier<ActionResult> requeue = () -> operations.change(repository -> RequeueRule.requeue(
                repository, id, liftsSuppression, operations.operator().name()));
        return liftsSuppression ? operations.suppressed().loggingUnblocked(List.of(id), requeue) : requeue.get();
    }

    /** Whether {@link #discard} would take the email now. */
    public boolean canDiscard(TrackedMail email) {
        return email.state() == MailState.SENDING
                ? operations
                        .transactions()
                        .manage(repository -> repository.findAbandoned())
                        .contains(email.id())
                : email.finishedAt() == null;
    }

    /** Ends an email without sending it, unless it is in flight or finished. */
    public ActionResult discard(UUID id) {
        ActionResult result = operations.change(repository -> RequeueRule.resultOf(
                repository,
                id,
                repository.discard(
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
        for (List<UUID> portion : operations.transactions().manage(repository -> repository.inPortions(ids))) {
            int changed = operations.change(repository -> action.applyAsInt(repository, portion));
            RemovalLog.discarded(portion, changed);
            discarded += changed;
            portion.forEach(operations.onDiscard());
        }
        return discarded;
    }
}
