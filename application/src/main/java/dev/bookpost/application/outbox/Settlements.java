package dev.bookpost.application.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps send results until they are written, and writes one set at a time. Only the dispatcher's thread may call it.
 * After a failure, the same results are part of the next write.
 */
@NullMarked
final class Settlements implements AutoCloseable {

    private final SettleEmailsUseCase settle;
    private final Consumer<ClaimedEmail> onSettled;
    private final List<SendResult> unwritten = new ArrayList<>();
    private final ExecutorService background = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("outbox-settler").factory());
    private @Nullable CompletableFuture<List<SendResult>> running;

    Settlements(SettleEmailsUseCase settle, Consumer<ClaimedEmail> onSettled) {
        this.settle = settle;
        this.onSettled = onSettled;
    }

    /** Takes all results from the queue and writes them. */
    void write(BlockingQueue<SendResult> results) {
        awaitRunning();
        results.drainTo(unwritten);
        keepOnly(settle.settle(unwritten));
    }

    /** Like {@link #write}, but returns once the write has started. The next call waits for it and reports a failure. */
    void writeInBackground(BlockingQueue<SendResult> results) {
        awaitRunning();
        results.drainTo(unwritten);
        running = CompletableFuture.supplyAsync(() -> settle.settle(unwritten), background);
    }

    /** Whether a background write has not been waited for yet. */
    boolean hasBackgroundWrite() {
        return running != null;
    }

    private void awaitRunning() {
        CompletableFuture<List<SendResult>> previous = running;
        if (previous != null) {
            running = null;
            keepOnly(previous.join());
        }
    }

    private void keepOnly(List<SendResult> pending) {
        unwritten.stream()
                .filter(result -> !pending.contains(result))
                .map(SendResult::claim)
                .forEach(onSettled);
        unwritten.retainAll(pending);
    }

    /** Lets a write that has started finish on its own. */
    @Override
    public void close() {
        background.shutdown();
    }
}
