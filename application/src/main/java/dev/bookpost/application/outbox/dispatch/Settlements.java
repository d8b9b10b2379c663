package dev.bookpost.application.outbox.dispatch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps send results until they are written, and writes one set at a time. Only the dispatcher's thread may call it.
 * After a failure, the same results are part of the next write.
 */
@NullMarked
final class Settlements {

    private final SettleEmailsUseCase settle;
    private final Consumer<ClaimedEmail> onSettled;
    private final List<SendResult> unwritten = new ArrayList<>();
    private final Executor background;
    private @Nullable FutureTask<List<SendResult>> backgroundWrite;

    Settlements(SettleEmailsUseCase settle, Consumer<ClaimedEmail> onSettled, Executor background) {
        this.background = background;
        this.settle = settle;
        this.onSettled = onSettled;
    }

    /** Takes all results from the queue and writes them. */
    void write(BlockingQueue<SendResult> results) {
        awaitBackgroundWrite();
        results.drainTo(unwritten);
        removeSettled(settle.settle(unwritten));
    }

    /** Like {@link #write}, but returns once the write has started. The next call waits, and throws if it failed. */
    void writeInBackground(BlockingQueue<SendResult> results) {
        awaitBackgroundWrite();
        results.drainTo(unwritten);
        // Unlike a CompletableFuture, this completes even if there is no memory left.
        backgroundWrite = new FutureTask<>(() -> settle.settle(unwritten));
        background.execute(backgroundWrite);
    }

    /** Returns the emails whose results were taken from the queue and are not known to be written. */
    List<ClaimedEmail> unsettled() {
        return unwritten.stream().map(SendResult::claim).toList();
    }

    boolean isEmpty() {
        return unwritten.isEmpty();
    }

    /** Whether a background write has not been waited for yet. */
    boolean hasBackgroundWrite() {
        return backgroundWrite != null;
    }

    private void awaitBackgroundWrite() {
        FutureTask<List<SendResult>> previous = backgroundWrite;
        if (previous == null) {
            return;
        }
        previous.run(); // does nothing unless the other thread has not begun it, perhaps because it has died
        try {
            List<SendResult> pending = previous.get();
            backgroundWrite = null;
            removeSettled(pending);
        } catch (ExecutionException e) {
            backgroundWrite = null;
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    private void removeSettled(List<SendResult> pending) {
        unwritten.stream()
                .filter(result -> !pending.contains(result))
                .map(SendResult::claim)
                .forEach(onSettled);
        unwritten.retainAll(pending);
    }
}
