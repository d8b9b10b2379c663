package dev.bookpost.outbox;

import dev.bookpost.application.outbox.operations.DeadBatches;
import dev.bookpost.application.outbox.operations.HandOvers;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.operations.QueuedEmails;
import dev.bookpost.application.outbox.operations.RemovalLog;
import dev.bookpost.application.outbox.resend.CopyRequest;
import dev.bookpost.application.outbox.resend.DismissEmailsUseCase;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.wiring.outbox.EmailPreviews;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Changes an outbox in the name of one operator, whom the console's action log shows. {@link JdbcMailOutbox#asOperator}
 * returns one. It is thread-safe, and throws the same exceptions as the outbox.
 */
@NullMarked
public final class OutboxActions {
    private final JdbcMailOutbox outbox;
    private final Operator operator;

    OutboxActions(JdbcMailOutbox outbox, String name) {
        this.outbox = outbox;

        operator = new Operator(Objects.requireNonNull(name, "name"), true, true);
    }

    /** Retries a dead email, as {@link JdbcMailOutbox#tryRequeue} does. */
    public ActionResult tryRequeue(UUID id) {
        return wakingUp(operate(operations -> operations.control().requeue(id, false)));
    }

    /** Ends an email, as {@link JdbcMailOutbox#tryDiscard} does. */
    public ActionResult tryDiscard(UUID id) {
        return wakingUp(operate(operations -> operations.control().discard(id)));
    }

    /** Closes a loss, as {@link JdbcMailOutbox#dismiss} does. */
    public ActionResult dismiss(UUID id) {
        return operate(operations -> {
            try {
                DismissEmailsUseCase.of(operations).dismiss(id);
                return ActionResult.DONE;
            } catch (ResendRefusedException e) {
                if (e.reason() != ResendRefusal.ALREADY_SETTLED && e.reason() != ResendRefusal.STILL_QUEUED) {
                    throw new OutboxStoreException("The database user may not dismiss emails", e);
                }
                return outbox.store.find(id).isPresent() ? ActionResult.WRONG_STATE : ActionResult.NOT_FOUND;
            }
        });
    }

    /** Queues a copy of an email, as {@link JdbcMailOutbox#resend(UUID)} does. */
    public ResendResult resend(UUID id) {
        return sendCopy(id, null);
    }

    /** Queues a copy for another address, as {@link JdbcMailOutbox#resend(UUID, String)} does. */
    public ResendResult resend(UUID id, String address) {
        return sendCopy(id, EmailLimits.address("address", address));
    }

    private ResendResult sendCopy(UUID id, @Nullable EmailAddress address) {
        MailPreview preview = EmailPreviews.withoutComposer(outbox.wiring().key());
        return wakingUp(operate(operations -> {
            try {
                return new ResendResult(
                        ResendResult.Outcome.QUEUED,
                        ResendEmailsUseCase.of(operations, preview)
                                .sendCopy(id, CopyRequest.to(address))
                                .id());
            } catch (ResendRefusedException e) {
                return ResendResult.refused(e.reason());
            }
        }));
    }

    /** Retries dead emails, as {@link JdbcMailOutbox#requeueAll} does. */
    public BulkResult requeueAll(EmailFilter filter, @Nullable Reason reason, boolean dryRun) {
        DeadBatches dead = new DeadBatches(new DeadFilter(filter.query().withReason(reason), null));
        return wakingUp(operate(operations -> dead.requeue(operations, dryRun, Integer.MAX_VALUE)));
    }

    /**
     * Counts the queued emails that match, so that someone can confirm discarding them.
     *
     * @return the count to pass to {@link #discardQueued}
     */
    public Count countQueued(EmailFilter filter) {
        QueuedEmails.Count count =
                operate(operations -> operations.queued(filter.query(), null).count());
        return new Count(count.emails(), count.upTo());
    }

    /**
     * The result of {@link #countQueued}.
     *
     * @param emails how many emails matched
     * @param upTo the sequence number of the newest email in the outbox at that time
     */
    public record Count(int emails, long upTo) {}

    /**
     * Discards the queued emails that match, but no more than were counted, and none that were enqueued after the count.
     *
     * @throws IllegalStateException if more emails match than were counted, for example because one was resent. Nothing is
     *     discarded, so count them again
     */
    public BulkResult discardQueued(EmailFilter filter, Count confirmed) {
        QueuedEmails.Count count = new QueuedEmails.Count(confirmed.emails(), confirmed.upTo());
        return wakingUp(
                operate(operations -> operations.queued(filter.query(), null).discard(count)));
    }

    /** Stops sending, as {@link JdbcMailOutbox#pause} does. */
    public void pause() {
        setPaused(true);
    }

    /** Ends a pause, as {@link JdbcMailOutbox#resume} does. */
    public void resume() {
        setPaused(false);
        outbox.wakeUp();
    }

    private void setPaused(boolean paused) {
        OutboxStoreException.run(() -> outbox.operationsOf(operator).control().setPaused(paused));
    }

    /** Allows emails to an address again, as {@link JdbcMailOutbox#liftSuppression} does. */
    public boolean liftSuppression(String address) {
        EmailAddress checked = EmailLimits.address("address", address);
        return operate(operations -> operations.suppressed().lift(checked));
    }

    /** Erases an address, as {@link JdbcMailOutbox#erase} does. */
    public void erase(String address) {
        EmailAddress checked = EmailLimits.address("address", address);
        OutboxStoreException.run(() -> {
            Operations operations = outbox.operationsOf(operator);
            // This comes first, so that erasing the operator's own address reaches the entry.
            operations.log().add(LoggedAction.ERASED);
            Optional<UUID> oldest = operations.emails().oldestTo(checked);
            outbox.store.erase(checked);
            RemovalLog.erasedAddress(oldest);
        });
        outbox.wakeUp();
    }

    /**
     * Gives the emails that wait for another origin to this process or, if it does not send, to the only one that does. That includes
     * scheduled and dead emails. It uses many short transactions, so call it again if the database fails.
     *
     * @param origin the id of one of {@link JdbcMailOutbox#waitingOrigins}, or null for the only one
     * @return how many queued emails it has moved, which is zero if none wait for that origin
     * @throws IllegalStateException if no running process can send, if there are several origins or senders to choose from, or if
     *     the sender would treat the emails differently, for example by capturing them. This process may do that if you name the origin
     */
    public int handOver(@Nullable String origin) {
        HandOvers handOvers = outbox.operationsOf(operator).handOvers();
        Origin own = outbox.database.origin().get();
        return wakingUp(OutboxStoreException.translating(() -> handOvers
                .choose(origin, null, own)
                .map(choice -> handOvers.apply(requireSafe(choice, own, origin != null)))
                .orElse(0)));
    }

    /** A caller that names the origin knows whose emails they are. It knows its own settings, but not those of another process. */
    private static HandOvers.Choice requireSafe(HandOvers.Choice choice, Origin own, boolean isNamed) {
        boolean isOwn = choice.to().origin().equals(own);
        choice.risk().filter(any -> !(isOwn && isNamed)).ifPresent(risk -> {
            String remedy = isOwn
                    ? "pass the id " + choice.from().id() + " to asOperator(name).handOver(id)."
                    : "hand them over in the console.";
            throw new IllegalStateException("The emails would go to "
                    + choice.to().description() + ". " + risk.warning() + " If you want that, " + remedy);
        });
        return choice;
    }

    /** A change can make emails due, even a discard: the next email of its group no longer waits. */
    <R> R wakingUp(R result) {
        outbox.wakeUp();
        return result;
    }

    <R> R operate(Function<Operations, R> work) {
        Operations operations = outbox.operationsOf(operator);
        return OutboxStoreException.translating(() -> work.apply(operations));
    }
}
