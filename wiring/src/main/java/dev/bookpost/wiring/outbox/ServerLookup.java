package dev.bookpost.wiring.outbox;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.wiring.outbox.ServerSource.Answer;
import dev.bookpost.wiring.outbox.ServerSource.Server;
import dev.bookpost.wiring.outbox.ServerSource.Unavailable;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a {@link ServerSource} on another thread, one call at a time, and reuses its answer briefly. It is thread-safe. */
@NullMarked
final class ServerLookup {
    static final Duration REUSE_FOR = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(ServerLookup.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The source must not see the transaction or the tenant of the thread that needs its answer. */
    static final ThreadFactory THREADS = Thread.ofPlatform()
            .daemon()
            .name("outbox-server-source")
            .inheritInheritableThreadLocals(false)
            .factory();

    private record Result(Answer answer, Instant at) {}

    private record Call(CompletableFuture<Result> result, Instant startedAt) {}

    private final ServerSource source;
    private @Nullable Call latest;
    private volatile boolean isFailing;

    ServerLookup(ServerSource source) {
        this.source = source;
    }

    /** Returns the current answer. A call that takes too long is left running, because an interrupt can close a database's files. */
    Answer get() {
        Call call = recentCall();
        try {
            return call.result()
                    .get(TIMEOUT.minus(ageOf(call.startedAt())).toNanos(), TimeUnit.NANOSECONDS)
                    .answer();
        } catch (TimeoutException | ExecutionException e) {
            return unavailable("has not answered within " + TIMEOUT.toSeconds() + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unavailable("had not answered when sending was interrupted");
        }
    }

    /** Whether something from that time is too old to reuse. */
    boolean isStale(Instant time) {
        return ageOf(time).compareTo(REUSE_FOR) >= 0;
    }

    private Duration ageOf(Instant time) {
        return Duration.between(time, source.clock().instant()).abs(); // the clock can be set back
    }

    private synchronized Call recentCall() {
        if (latest == null
                || latest.result().isCompletedExceptionally()
                || (latest.result().isDone() && isStale(latest.result().join().at()))) {
            Instant now = source.clock().instant();
            latest = new Call(
                    CompletableFuture.supplyAsync(
                            () -> new Result(ask(), source.clock().instant()),
                            task -> THREADS.newThread(task).start()),
                    now);
        }
        return latest;
    }

    private Answer ask() {
        try {
            Optional<Server> server = source.current().get();
            isFailing = false;
            return server.isPresent() ? server.get() : new Unavailable(NoServer.REPLY);
        } catch (Throwable e) { // Kotlin and Lombok also throw checked exceptions
            if (!isFailing) {
                log.warn("The MailServerSource has failed. Emails stay queued until it answers", e);
            }
            isFailing = true;
            return unavailable("threw " + e);
        }
    }

    private static Unavailable unavailable(String reason) {
        return new Unavailable(new Reply(0, "Cannot connect to a mail server, because the MailServerSource " + reason));
    }
}
