package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.resend.ContentKeeper;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A dispatcher's transactions, which apply the limit per recipient, keep contents and store failure events, if the options ask for that. */
@NullMarked
public record DispatchTransactions(
        OutboxTransactions store, RecipientLimit limit, ContentKeeper keeper, FailureEvents events)
        implements OutboxTransactions {

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return store.call(work);
    }

    @Override
    public HeartbeatReply writeHeartbeat(
            UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
        return store.writeHeartbeat(dispatcher, report, otherWork);
    }

    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, @Nullable Instant retryAt, Duration extraLifetime) {
        return store.renewHeartbeat(dispatcher, retryAt, extraLifetime);
    }

    @Override
    public List<Mail> screen(OutboxRepository outbox, List<Mail> locked) {
        return limit.max() == null ? locked : limit.apply(locked, outbox.tally());
    }

    @Override
    public void beforeSave(OutboxRepository outbox, List<Mail> emails) {
        keeper.keep(outbox, emails);
        beforeSaveWithoutContents(outbox, emails);
    }

    @Override
    public void beforeSaveWithoutContents(OutboxRepository outbox, List<Mail> emails) {
        events.storeFailures(outbox, emails);
    }
}
