package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.runtime.BackgroundRead;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells health checks and gauges how this process's outbox is doing, and logs when a dispatcher stalls. Any thread may call it.
 *
 * <p>The readiness check, the health check and the gauges share one {@link CachedStats} for each statistic, so that they do not repeat
 * each other's statements. Reading one can wait for the database. A caller that must not wait asks through a {@link BackgroundRead}.
 */
@NullMarked
public final class RuntimeHealth {

    /** Log filters know this name. */
    private static final Logger log = LoggerFactory.getLogger(OutboxRuntime.class);

    private final WorkTracker work;
    private final InstantSource clock;
    private final CachedStats<Stats> stats;
    private final CachedStats<DelayedEmails> delayed;
    private final CachedStats<List<ProviderStatus>> providers;
    private final StallWatch stalls = new StallWatch(this::looksStalled, System::nanoTime);
    private final AtomicBoolean wasStalled = new AtomicBoolean();
    private volatile Instant idleCheckedAt = Instant.EPOCH;
    private volatile List<Dispatcher> dispatchers = List.of();

    RuntimeHealth(OutboxStore store, WorkTracker work, InstantSource clock) {
        this.work = work;
        this.clock = clock;
        stats = new CachedStats<>(() -> wakingForDueEmails(store.stats()), System::nanoTime);
        delayed = new CachedStats<>(store::delayed, System::nanoTime);
        providers = new CachedStats<>(store::providers, System::nanoTime);
    }

    private Stats wakingForDueEmails(Stats now) {
        if (now.due() > 0 && !now.paused()) {
            work.onDueEmail();
        }
        return now;
    }

    void watch(List<Dispatcher> started) {
        dispatchers = started;
    }

    void stopWatching() {
        dispatchers = List.of();
    }

    void onIdlePoll() {
        idleCheckedAt = clock.instant();
    }

    /** Returns when a poll last found the outbox idle, and so skipped its claim, or the epoch if none has. */
    public Instant lastIdlePoll() {
        return idleCheckedAt;
    }

    /** Returns statistics that are at most two seconds old, or nothing while the store cannot be read. */
    public Optional<Stats> stats() {
        return stats.get();
    }

    /** Returns the emails that a failure is delaying, or nothing while the store cannot be read. */
    public Optional<DelayedEmails> delayed() {
        return delayed.get();
    }

    /** Returns the state of the primary provider and then of the fallback, or nothing while the store cannot be read. */
    public List<ProviderStatus> providers() {
        return providers.get().orElse(List.of());
    }

    /** Whether the outbox has been started, and every dispatcher is still running. */
    public boolean isRunning() {
        List<Dispatcher> started = dispatchers;
        return !started.isEmpty() && started.stream().allMatch(Dispatcher::isAlive);
    }

    /** Whether a call to the store has been blocking a dispatcher for too long. */
    public boolean isStuck() {
        return dispatchers.stream().anyMatch(Dispatcher::isStuck);
    }

    /**
     * Whether emails are waiting while a dispatcher has done nothing for a minute, for no known reason. A store that
     * cannot be read is a known reason: a restart would not help, and would lose the results that are kept in memory.
     */
    public boolean isStalled() {
        return stalls.isStalled();
    }

    private boolean looksStalled() {
        return dispatchers.stream().anyMatch(Dispatcher::isStalled)
                && stats.get()
                        .filter(now -> !now.paused() && now.due() + now.published() + now.sending() > 0)
                        .isPresent();
    }

    /** Whether a restart would lose results that are kept in memory, and so repeat their emails. */
    public boolean hasUnwrittenResults() {
        return dispatchers.stream().anyMatch(Dispatcher::hasUnwrittenResults);
    }

    /** Whether a stall may have begun or ended. It does not block. */
    boolean isStallCheckDue() {
        return wasStalled.get() || stalls.isWatching() || dispatchers.stream().anyMatch(Dispatcher::isStalled);
    }

    /** Logs a stall that has begun or ended since the last call. */
    void checkForStall() {
        boolean stalled = isStalled();
        if (wasStalled.getAndSet(stalled) == stalled) {
            return;
        }
        work.onNews();
        if (stalled) {
            log.error("The dispatcher has made no progress for a minute, although emails are waiting");
        } else {
            log.info("The dispatcher is no longer stalled");
        }
    }
}
