package dev.bookpost.spring.internal.transaction;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * What has caused some emails that cannot join its transaction.
 *
 * @param place where they are sent, such as {@code mailService.welcome}
 * @param sends completes with whether they are to be sent
 */
@NullMarked
public record Trigger(String place, CompletableFuture<Boolean> sends) {

    /**
     * Returns what work depends on if it leaves this thread now: the thread's writable transaction, and the caller of the
     * {@code @Async} method that it is running. It is empty if there is neither.
     */
    public static Optional<Trigger> ofThisThread(Supplier<String> place) {
        Optional<CompletableFuture<Boolean>> caller =
                AsyncCall.undecided().map(call -> call.trigger().sends());
        if (!CallerOutcome.isAwaited()) {
            return caller.map(sends -> new Trigger(place.get(), sends));
        }
        CompletableFuture<Boolean> own = CallerOutcome.ofCurrentTransaction();
        return Optional.of(new Trigger(
                place.get(), own.thenCompose(isCommitted -> isCommitted && caller.isPresent() ? caller.get() : own)));
    }
}
