package dev.bookpost.application.outbox.restore;

import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets no dispatcher claim, settle or write a heartbeat while a restore may be unrecorded. After any error the check is repeated,
 * because the database that answers next may be another one. It also acts on the replies to heartbeats.
 */
public final class CheckedTransactions implements OutboxTransactions {

    private final OutboxTransactions store;
    private final RestoreCheck restores;

    public CheckedTransactions(OutboxTransactions store, RestoreCheck restores) {
        this.store = store;
        this.restores = restores;
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return checked(() -> store.call(work));
    }

    @Override
    public HeartbeatReply writeHeartbeat(
            UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
        return beat(dispatcher, () -> Optional.of(store.writeHeartbeat(dispatcher, report, otherWork)))
                .orElseThrow();
    }

    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, @Nullable Instant retryAt, Duration extraLifetime) {
        return beat(dispatcher, () -> store.renewHeartbeat(dispatcher, retryAt, extraLifetime));
    }

    private Optional<HeartbeatReply> beat(UUID dispatcher, Supplier<Optional<HeartbeatReply>> heartbeat) {
        Optional<HeartbeatReply> reply = checked(heartbeat);
        if (reply.filter(HeartbeatReply::isMarkedRestored).isPresent()) {
            restores.checkAgainNextTime();
            reply = checked(heartbeat); // recording the restore deletes the first one
        }
        reply.ifPresent(each -> restores.onHeartbeat(dispatcher, each));
        return reply;
    }

    private <R> R checked(Supplier<R> work) {
        restores.require();
        try {
            return work.get();
        } catch (RuntimeException e) {
            restores.checkAgainNextTime();
            throw e;
        }
    }
}
