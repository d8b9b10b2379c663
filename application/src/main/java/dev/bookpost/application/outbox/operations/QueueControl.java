package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.events.EmailEvent;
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

    /** Ends every wait for a provider. A pause stays, because someone may have begun it since this operator looked. */
    public void retryNow() {
        operations.change(repository -> {
            repository.log(operations.operator().name(), LoggedAction.RETRIED);
            repository.requestRetry();
            return true;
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
        int discarded = discardPortion(
                List.of(id),
                (repository, ids) -> repository.discard(
                        ids, UUID.randomUUID(), operations.operator().name()));
        return discarded > 0
                ? ActionResult.DONE
                : operations.transactions().manage(repository -> RequeueRule.resultOf(repository, id, 0));
    }

    /** Discards the emails in as many transactions as their size requires, and returns how many the action took. */
    int discard(List<UUID> ids, ToIntBiFunction<OperatorRepository, List<UUID>> action) {
        return operations.transactions().manage(repository -> repository.inPortions(ids)).stream()
                .mapToInt(portion -> discardPortion(portion, action))
                .sum();
    }

    private int discardPortion(List<UUID> ids, ToIntBiFunction<OperatorRepository, List<UUID>> action) {
        record Discarded(int emails, List<EmailEvent> events) {}
        Discarded discarded = operations.change(repository -> {
            int emails = action.applyAsInt(repository, ids);
            return new Discarded(
                    emails, emails == 0 ? List.of() : operations.events().storeDiscards(repository, ids));
        });
        RemovalLog.discarded(ids, discarded.emails());
        operations.events().afterCommit(discarded.events());
        return discarded.emails();
    }
}
