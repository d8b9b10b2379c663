package dev.bookpost.spring.internal.transaction;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * A running {@code @Async} method that a transaction has called. Its emails are sent as soon as that transaction commits, or the
 * method commits data of its own. They die once the caller has rolled back and the method has ended without doing so.
 */
@NullMarked
public final class AsyncCall {

    private static final ThreadLocal<@Nullable AsyncCall> CURRENT = new ThreadLocal<>();

    private final Trigger trigger;
    private final Optional<OutboxConnections> connections;

    /** An executor may run a call on the thread of another. */
    private final @Nullable AsyncCall outer = CURRENT.get();

    private final long rollbacksAtStart = TransactionStates.rollbacksUnderWay();

    /** The method's open transactions on the outbox's data source, by their connection holders. */
    private final Map<Object, MethodTransaction> transactions = new HashMap<>();

    private AsyncCall(String method, Optional<OutboxConnections> connections) {
        trigger = new Trigger(method, new CompletableFuture<>());
        this.connections = connections;
    }

    /** Runs the method on this thread. Takes its caller, or null if it has none that could roll back. */
    public static @Nullable Object run(
            MethodInvocation method, @Nullable Trigger caller, Supplier<Optional<OutboxConnections>> connections)
            throws Throwable {
        if (caller == null) {
            return method.proceed();
        }
        AsyncCall call = new AsyncCall(caller.place(), connections.get());
        caller.sends().thenAccept(call::sendIf);
        CURRENT.set(call);
        try {
            return method.proceed();
        } finally {
            CURRENT.set(call.outer);
            caller.sends().thenAccept(call.trigger.sends()::complete);
        }
    }

    /** Whether this thread is running a method that a transaction has called. */
    static boolean isRunning() {
        return CURRENT.get() != null;
    }

    /** Returns the call that this thread is running, unless its emails are already known to be wanted, or a listener is reporting its own rollback. */
    static Optional<AsyncCall> undecided() {
        return Optional.ofNullable(CURRENT.get())
                .filter(call -> !call.trigger.sends().isDone()
                        && call.rollbacksAtStart == TransactionStates.rollbacksUnderWay());
    }

    /** Returns the transaction with this connection holder, if a method has begun it and not its caller. */
    static Optional<MethodTransaction> transactionOf(@Nullable Object holder) {
        return Stream.iterate(CURRENT.get(), Objects::nonNull, call -> call.outer)
                .flatMap(call -> Stream.ofNullable(call.transactions.get(holder)))
                .findFirst();
    }

    /** Takes each writable transaction that the method begins. */
    void onBegin(DefaultTransactionStatus status) {
        CompletableFuture<Boolean> outcome = CallerOutcome.ofCurrentTransaction();
        Optional<MethodTransaction> watched =
                connections.flatMap(pool -> MethodTransaction.watch(status, pool, trigger, outcome));
        // What a transaction on another resource has written is unknown.
        outcome.thenAccept(isCommitted ->
                sendIf(isCommitted && watched.map(MethodTransaction::hasWritten).orElse(true)));
        if (watched.isPresent() && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc) {
            Object holder = jdbc.getConnectionHolder();
            // A JDBC manager inside JPA's transaction shares its holder.
            MethodTransaction enclosing = transactions.put(holder, watched.get());
            outcome.thenRun(() -> transactions.compute(holder, (same, ended) -> enclosing));
        }
    }

    private void sendIf(boolean isWanted) {
        if (isWanted) {
            trigger.sends().complete(true);
        }
    }

    Trigger trigger() {
        return trigger;
    }
}
