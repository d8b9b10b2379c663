package dev.bookpost.application.outbox.writefailures;

import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.runtime.WriteFailure;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes a dispatcher's transactions on to the store, and notices when a full disk or a read-only server refuses them, or when
 * they hang.
 *
 * <p>One success does not end such a failure. On a full disk, for example, reads and small updates succeed between the inserts that
 * fail. It is over once the latest transaction has succeeded and none has been refused for five seconds. A write that hangs
 * shows only when it times out, so that failure is over only once a heartbeat has been written in time.
 */
@NullMarked
public final class WriteWatch implements OutboxTransactions, WriteStatus {
    /** Longer than a dispatcher usually waits before it tries a write again. */
    private static final Duration OVER_AFTER = Duration.ofSeconds(5);

    private record Refusals(WriteFailure.Cause cause, Instant first, Instant latest) {
        boolean isHang() {
            return cause == WriteFailure.Cause.WRITES_HANG;
        }
    }

    private final OutboxTransactions store;
    private final BooleanSupplier hasUnwrittenResults;
    private final InstantSource clock;
    private @Nullable Refusals refusals;
    private volatile boolean hasSucceededSince;

    public WriteWatch(OutboxTransactions store, BooleanSupplier hasUnwrittenResults, InstantSource clock) {
        this.store = store;
        this.hasUnwrittenResults = hasUnwrittenResults;
        this.clock = clock;
    }

    @Override
    public <R> R call(Function<OutboxRepository, R> work) {
        return watch(() -> store.call(work));
    }

    @Override
    public HeartbeatReply writeHeartbeat(
            UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
        HeartbeatReply reply = watch(() -> store.writeHeartbeat(dispatcher, report, otherWork));
        onHeartbeatWritten();
        return reply;
    }

    @Override
    public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, @Nullable Instant retryAt, Duration extraLifetime) {
        Optional<HeartbeatReply> reply = watch(() -> store.renewHeartbeat(dispatcher, retryAt, extraLifetime));
        if (reply.filter(HeartbeatReply::hasHung).isPresent()) {
            onRefusal(WriteFailure.Cause.WRITES_HANG);
        } else if (reply.isPresent()) {
            onHeartbeatWritten();
        }
        return reply;
    }

    private synchronized void onHeartbeatWritten() {
        if (refusals != null && refusals.isHang()) {
            refusals = null;
        }
    }

    private <R> R watch(Supplier<R> transaction) {
        try {
            R result = transaction.get();
            hasSucceededSince = true;
            return result;
        } catch (RuntimeException e) {
            WriteFailure.Cause.of(e).ifPresent(this::onRefusal);
            throw e;
        }
    }

    private synchronized void onRefusal(WriteFailure.Cause cause) {
        Instant now = clock.instant();
        refusals = new Refusals(cause, current().map(Refusals::first).orElse(now), now);
        hasSucceededSince = false;
    }

    private synchronized Optional<Refusals> current() {
        if (refusals != null
                && !refusals.isHang()
                && hasSucceededSince
                && Duration.between(refusals.latest(), clock.instant()).abs().compareTo(OVER_AFTER) > 0) {
            refusals = null;
        }
        return Optional.ofNullable(refusals);
    }

    @Override
    public Optional<WriteFailure> failure() {
        return current().map(now -> new WriteFailure(now.cause(), now.first(), hasUnwrittenResults.getAsBoolean()));
    }

    public boolean isFailingWith(WriteFailure.Cause cause) {
        return current().filter(now -> now.cause() == cause).isPresent();
    }

    @Override
    public Optional<WriteFailure> probe() {
        try {
            store.renewHeartbeat(UUID.randomUUID(), null, Duration.ZERO);
            return Optional.empty();
        } catch (RuntimeException e) {
            return WriteFailure.Cause.of(e)
                    .map(cause -> new WriteFailure(cause, clock.instant(), hasUnwrittenResults.getAsBoolean()));
        }
    }
}
