package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets one worker find out whether a gateway's credentials work, while the others wait for its answer. Otherwise a backlog and
 * a wrong password would make four failed logins at once, and many servers ban a client after five.
 */
@NullMarked
public final class LoginGate {
    /** After a successful login, workers log in side by side for this long. */
    private static final long TRUSTED_FOR = TimeUnit.SECONDS.toNanos(20);

    private final Duration longestWait;
    private long trustedUntil = System.nanoTime();

    /** Completes with the refusal, or empty if the login was not refused. */
    private @Nullable CompletableFuture<Optional<SendReceipt>> trial;

    /** Takes how long a worker waits for another's login before it makes its own. */
    public LoginGate(Duration longestWait) {
        this.longestWait = longestWait;
    }

    /** Makes an attempt, or returns another worker's refused login. The attempt runs its argument once it has logged in. */
    public SendReceipt pass(Function<Runnable, SendReceipt> attempt) {
        CompletableFuture<Optional<SendReceipt>> own = new CompletableFuture<>();
        Optional<SendReceipt> refusal = joinTrial(own).flatMap(this::await);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        try {
            SendReceipt receipt = attempt.apply(() -> onLogin(own));
            if (ReplyStatus.refusesLogin(receipt.outcome())) {
                onRefusal(own, receipt);
            }
            return receipt;
        } finally {
            own.complete(Optional.empty());
        }
    }

    /** Returns the trial to wait for. If one is needed and none is running, the caller's attempt becomes it. */
    private synchronized Optional<CompletableFuture<Optional<SendReceipt>>> joinTrial(
            CompletableFuture<Optional<SendReceipt>> own) {
        if (System.nanoTime() - trustedUntil < 0) {
            return Optional.empty();
        }
        if (trial != null && !trial.isDone()) {
            return Optional.of(trial);
        }
        trial = own;
        return Optional.empty();
    }

    private Optional<SendReceipt> await(CompletableFuture<Optional<SendReceipt>> running) {
        try {
            return running.get(longestWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(new SendReceipt(new SendOutcome.NotStarted()));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty(); // a slow server must not stop the other workers
        }
    }

    private synchronized void onLogin(CompletableFuture<Optional<SendReceipt>> own) {
        trustedUntil = System.nanoTime() + TRUSTED_FOR;
        own.complete(Optional.empty());
    }

    private synchronized void onRefusal(CompletableFuture<Optional<SendReceipt>> own, SendReceipt receipt) {
        trustedUntil = System.nanoTime();
        own.complete(Optional.of(receipt));
    }
}
