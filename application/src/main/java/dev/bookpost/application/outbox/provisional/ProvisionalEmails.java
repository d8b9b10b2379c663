package dev.bookpost.application.outbox.provisional;

import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps postponing this process's provisional emails, and writes their outcomes. Any thread may call it.
 *
 * <p>An outcome arrives on a thread that still holds its connection, and such threads may fill the pool. So the thread {@code
 * outbox-provisional} does the writing. It is only one, so that a postponement cannot overtake an outcome. It hands emails with a
 * deduplication key to other threads, because taking a key can wait for an application's transaction.
 */
@NullMarked
public final class ProvisionalEmails {

    private static final Logger log = LoggerFactory.getLogger(ProvisionalEmails.class);
    private static final int BATCH = 500;
    private static final int KEY_THREADS = 2;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Duration RETRY_FOR = Duration.ofHours(1);
    private static final Duration LONGEST_FLUSH = Duration.ofSeconds(5);

    /** A message whose outcome is not written yet. */
    private static final class Waiting {
        final ProvisionalMessage message;
        final CompletableFuture<Boolean> written = new CompletableFuture<>();
        volatile @Nullable Boolean isCommitted;
        volatile @Nullable Future<?> nextPostponement;
        volatile Instant retryUntil = Instant.MAX;

        Waiting(ProvisionalMessage message) {
            this.message = message;
        }
    }

    private final OutboxStore store;
    private final InstantSource clock;
    private final Runnable onDue;
    private final Runnable onRollback;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private final Queue<Waiting> decided = new ConcurrentLinkedQueue<>();
    private final ScheduledThreadPoolExecutor writer;
    private final ThreadPoolExecutor keyTakers;
    private volatile boolean isFailing;

    /** Takes what to call after emails have become due, and after they have died. It has threads only while emails wait. */
    public ProvisionalEmails(OutboxStore store, InstantSource clock, Runnable onDue, Runnable onRollback) {
        this.store = store;
        this.clock = clock;
        this.onDue = onDue;
        this.onRollback = onRollback;
        ThreadFactory threads = Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("outbox-provisional")
                .factory();
        writer = new ScheduledThreadPoolExecutor(1, threads);
        writer.setRemoveOnCancelPolicy(true);
        writer.setKeepAliveTime(1, TimeUnit.SECONDS);
        writer.allowCoreThreadTimeOut(true);
        keyTakers = new ThreadPoolExecutor(
                KEY_THREADS, KEY_THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        keyTakers.allowCoreThreadTimeOut(true);
    }

    /** Postpones a message in the transaction that has stored it. Returns when to do so again, if that has not committed by then. */
    public Instant postpone(Connection connection, ProvisionalMessage message) throws SQLException {
        Instant now = clock.instant();
        Duration delay = message.delayAt(now);
        store.postpone(connection, message.ids(), delay, message.dueAt());
        return now.plus(delay.dividedBy(3));
    }

    /** Takes a time that {@link #postpone} has returned. */
    public boolean hasPassed(Instant time) {
        return clock.instant().isAfter(time);
    }

    /** Takes over a message that has been committed, with whether the transaction that caused it commits. It never blocks. */
    public void await(ProvisionalMessage message, CompletionStage<Boolean> outcome) {
        Waiting entry = new Waiting(message);
        waiting.add(entry);
        postponeAfter(entry, message.delayAt(clock.instant()).dividedBy(3));
        outcome.thenAccept(isCommitted -> {
            entry.retryUntil = clock.instant().plus(RETRY_FOR);
            entry.isCommitted = isCommitted;
            Optional.ofNullable(entry.nextPostponement).ifPresent(task -> task.cancel(false));
            decided.add(entry);
            writer.execute(this::writeDecided);
        });
    }

    private void postponeAfter(Waiting entry, Duration time) {
        entry.nextPostponement = writer.schedule(() -> postponeAgain(entry), time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void postponeAgain(Waiting entry) {
        if (entry.isCommitted != null) {
            return;
        }
        Duration delay = entry.message.delayAt(clock.instant());
        boolean isWritten = write(emails -> emails.makeDue(entry.message.ids(), delay, entry.message.dueAt()));
        if (isWritten || clock.instant().isBefore(entry.retryUntil)) {
            postponeAfter(entry, isWritten ? delay.dividedBy(3) : RETRY_AFTER);
        }
    }

    private void writeDecided() {
        List<Waiting> rolledBack = new ArrayList<>();
        List<Waiting> dueNow = new ArrayList<>();
        while (!decided.isEmpty() && rolledBack.size() + dueNow.size() < BATCH) {
            Waiting entry = decided.remove();
            if (Boolean.FALSE.equals(entry.isCommitted)) {
                rolledBack.add(entry);
            } else if (!entry.message.keys().isEmpty()) {
                keyTakers.execute(() -> finish(List.of(entry), entry.message::release, onDue));
            } else if (entry.message.dueAt() != null) {
                finish(List.of(entry), entry.message::release, onDue);
            } else {
                dueNow.add(entry);
            }
        }
        finish(rolledBack, emails -> rollBack(emails, idsOf(rolledBack)), onRollback);
        finish(dueNow, emails -> emails.makeDue(emails.lockQueued(idsOf(dueNow)), Duration.ZERO, null), onDue);
    }

    private static void rollBack(ProvisionalRepository emails, List<UUID> ids) {
        List<UUID> locked = emails.lockQueued(ids);
        emails.leaveGroups(locked);
        emails.markRolledBack(locked);
    }

    private static List<UUID> idsOf(List<Waiting> entries) {
        return entries.stream().flatMap(entry -> entry.message.ids().stream()).toList();
    }

    private void finish(List<Waiting> entries, Consumer<ProvisionalRepository> work, Runnable afterwards) {
        if (entries.isEmpty()) {
            return;
        }
        boolean isWritten = write(work);
        if (isWritten) {
            afterwards.run();
        }
        for (Waiting entry : entries) {
            if (isWritten || clock.instant().isAfter(entry.retryUntil)) {
                waiting.remove(entry);
                entry.written.complete(isWritten);
            } else {
                writer.schedule(() -> retry(entry), RETRY_AFTER.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    /** The write is queued behind the other retries that are due, so that they share a transaction. */
    private void retry(Waiting entry) {
        decided.add(entry);
        writer.execute(this::writeDecided);
    }

    private boolean write(Consumer<ProvisionalRepository> work) {
        try {
            store.call(outbox -> {
                work.accept(outbox.provisional());
                return true;
            });
            isFailing = false;
            return true;
        } catch (RuntimeException e) {
            if (!isFailing) {
                log.warn(
                        "Could not update emails that wait for a transaction. If that goes on for five minutes, they are sent whatever its outcome",
                        e);
            }
            isFailing = true;
            return false;
        }
    }

    /** Waits a few seconds at most until the known outcomes are written. It does not wait while writes are failing. */
    public void flush() {
        CompletableFuture<?>[] writes = waiting.stream()
                .filter(entry -> entry.isCommitted != null && !isFailing)
                .map(entry -> entry.written)
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(writes).get(LONGEST_FLUSH.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.debug("The outcomes of some transactions are not written yet", e);
        }
    }

    /** Flushes, and stops retrying failed writes, because the pool may be closing. An outcome that arrives later is still written. */
    public void close() {
        flush();
        waiting.forEach(entry -> entry.retryUntil = Instant.MIN);
    }
}
