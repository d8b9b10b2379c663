package dev.bookpost.application.outbox.internal;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Dispatcher;
import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.application.outbox.Providers;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.application.outbox.SendDueUseCase;
import dev.bookpost.application.outbox.internal.OutboxAdapters.Role;
import dev.bookpost.domain.outbox.BusyRecipient;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.DeskTransactions;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.OutboxStore;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.internal.EventParser;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an outbox: its dispatchers, retention, the bounce mailbox and alerts. The service and the library both use it, and
 * only translate their settings and choose adapters. It can be started again after it was closed.
 */
@NullMarked
public final class OutboxRuntime implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(OutboxRuntime.class);
    private static final int RETENTION_BATCH = 500;
    private static final Duration RETENTION_PERIOD = Duration.ofHours(1);
    private static final Duration PARKING_PERIOD = Duration.ofSeconds(2);
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(5);

    private static final Duration DRAIN_POLL = Duration.ofMillis(50);
    private static final Duration TIME_TO_COUNT = Duration.ofSeconds(2);

    /** No commit wakes a consumer. */
    private static final Duration CONSUMER_POLL = Duration.ofMillis(100);

    private final OutboxOptions options;
    private final OutboxStore store;
    private final InstantSource clock;
    private final CachedStats<MailDesk.Stats> stats;
    private final CachedStats<List<ProviderStatus>> providers;
    private final CachedStats<DelayedEmails> delayed;
    private final Running running = new Running();
    private final AtomicBoolean wasStalled = new AtomicBoolean();
    private volatile boolean wasIdle;
    private volatile @Nullable FloodAlert floodAlert;
    private volatile List<Dispatcher> dispatchers = List.of();

    public OutboxRuntime(OutboxOptions options, OutboxStore store, InstantSource clock) {
        this.options = options;
        this.store = store;
        this.clock = clock;
        stats = new CachedStats<>(store::stats, System::nanoTime);
        delayed = new CachedStats<>(store::delayed, System::nanoTime);
        providers = new CachedStats<>(store::providers, System::nanoTime);
    }

    /** Starts the background work. Call it after everything else that can fail, so that a failed start claims nothing. */
    public synchronized void start(OutboxAdapters adapters) {
        wasIdle = false;
        Set<Role> roles = adapters.providers().keySet();
        FloodAlert floods = new FloodAlert(
                this::busyRecipients, options.recipientLimit(), store.alerts(), adapters.alerts(), clock);
        floodAlert = floods;
        AlertChecks alerts = new AlertChecks(store, this::isStalled, adapters.alerts(), clock);
        DispatchObserver observer =
                new GivenUpLog(store).before(floods.before(new WrittenEmails(alerts::onWritten, adapters.metrics())));
        dispatchers = roles.stream()
                .sorted()
                .map(role -> running.add(new Dispatcher(
                        limited(),
                        options.rules(),
                        options.retryFor(),
                        settings(role, roles),
                        observer,
                        requireNonNull(adapters.providers().get(role)),
                        role == Role.CONSUMER ? () -> false : this::checkIdle, // a consumer's work is in Kafka
                        clock)))
                .toList();
        dispatchers.forEach(Dispatcher::start);
        if (!roles.isEmpty()) {
            running.everyUntilShutdown(PARKING_PERIOD, () -> repeatWhile(() -> !wasIdle && store.parkLongGroups()));
            running.everyUntilShutdown(CHECK_PERIOD, this::logStall);
            running.everyUntilShutdown(CHECK_PERIOD, floods::checkIfDue);
        }
        if (adapters.appliesRetention()) {
            running.everyUntilShutdown(
                    RETENTION_PERIOD,
                    () -> repeatWhile(
                            () -> store.applyRetention(options.retention(), RETENTION_BATCH) == RETENTION_BATCH));
        }
        OutboxAdapters.Mailbox mailbox = adapters.mailbox();
        if (mailbox != null) {
            ReadBouncesUseCase read =
                    new ReadBouncesUseCase(mailbox.source(), mailbox.recordBounce(), store.mailboxStatus());
            running.everyUntilShutdown(options.bouncePoll(), read::run);
        }
        if (adapters.alerts() != null || !roles.isEmpty()) {
            running.add(alerts); // its last check comes while the dispatchers still report their state
            running.every(CHECK_PERIOD, () -> alerts.run(wasIdle));
        }
    }

    private OutboxTransactions limited() {
        return new LimitingTransactions(store, options.recipientLimit());
    }

    private List<BusyRecipient> busyRecipients(int emails, Duration period) {
        return store instanceof DeskTransactions desks
                ? desks.manage(desk -> desk.busyRecipients(emails, period))
                : List.of();
    }

    private boolean checkIdle() {
        boolean isIdle = false;
        try {
            isIdle = store.isIdle();
            return isIdle;
        } finally {
            wasIdle = isIdle; // also after a failure, because claims then go on and need parking
        }
    }

    private DispatcherSettings settings(Role role, Set<Role> roles) {
        DispatcherSettings all = options.dispatching();
        if (role == Role.PUBLISHER) {
            // Each record takes a thread, and a publisher usually holds two batches.
            int senders = Math.min(options.publishers(), 2 * all.batch());
            return new DispatcherSettings(senders, all.batch(), all.poll(), all.sendDeadline(), all.margin());
        }
        Duration poll = role == Role.CONSUMER ? CONSUMER_POLL : all.poll();
        long sendingRoles =
                roles.stream().filter(each -> each != Role.PUBLISHER).count();
        return new DispatcherSettings(
                all.senders(), all.batch(), poll, all.sendDeadline(), all.margin(), all.maxPerSecond() / sendingRoles);
    }

    private static void repeatWhile(BooleanSupplier step) {
        while (step.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
        }
    }

    /** Sends what is due on the calling thread, and returns how many emails were sent. It is meant for tests. */
    public int sendDue(Providers providers, DispatchObserver metrics) {
        MailGateway gateway = providers.primary().gateway();
        return new SendDueUseCase(
                        limited(),
                        gateway,
                        options.rules(),
                        options.dispatching(),
                        new GivenUpLog(store).before(metrics))
                .run(providers, options.retryFor());
    }

    /**
     * Returns what handles the providers' webhooks. It works whether or not this runtime has been started.
     *
     * @param onDelivered is given the id of an email when its delivery is first recorded
     */
    public ReceiveEventsUseCase events(
            List<EventParser> parsers,
            RecordBounceUseCase recordBounce,
            DispatchObserver metrics,
            Consumer<UUID> onDelivered) {
        return new ReceiveEventsUseCase(
                parsers,
                new RecordEventUseCase(store, options.rules(), recordBounce, metrics, onDelivered, clock)::record,
                metrics::unmatchedEvent,
                clock);
    }

    /**
     * Waits until no email is due or in flight, or until waiting longer is pointless. It then logs how many are left.
     * Reading the store has no time limit of its own, so the wait runs on another thread.
     */
    public void drain(Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        FutureTask<Integer> left = new FutureTask<>(() -> {
            wakeUp();
            while (isSending(store.stats()) && end - System.nanoTime() > 0) {
                Thread.sleep(DRAIN_POLL); // other processes send too, so only the store knows when it is done
            }
            Optional.ofNullable(floodAlert).ifPresent(FloodAlert::check); // a short job ends before the periodic check
            return store.activitySince(clock.instant()).waiting();
        });
        Thread.ofPlatform().daemon().name("outbox-drain").start(left);
        try {
            int emails = left.get(timeout.plus(TIME_TO_COUNT).toNanos(), TimeUnit.NANOSECONDS);
            if (emails > 0) {
                log.warn(
                        "{} still queued at shutdown. Sending continues when a dispatcher runs again",
                        emails == 1 ? "1 email is" : emails + " emails are");
            }
        } catch (ExecutionException | TimeoutException e) {
            log.warn("Could not find out whether emails are still queued at shutdown", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            left.cancel(true);
        }
    }

    private static boolean isSending(MailDesk.Stats now) {
        RelayState state = now.relay().state();
        return now.due() + now.sending() + now.published() > 0
                && !now.paused()
                && (state.isUp() || state == RelayState.UNKNOWN);
    }

    /** Looks for due emails now instead of at the next poll. */
    public void wakeUp() {
        dispatchers.forEach(Dispatcher::wakeUp);
    }

    /** Returns statistics that are at most two seconds old, or nothing while the store cannot be read. */
    public Optional<MailDesk.Stats> stats() {
        return stats.get();
    }

    /** Returns the emails that a failure is delaying, as fresh as {@link #stats}. */
    public Optional<DelayedEmails> delayed() {
        return delayed.get();
    }

    /** Returns the state of the primary provider and then of the fallback, or nothing while the store cannot be read. */
    public List<ProviderStatus> providers() {
        return providers.get().orElse(List.of());
    }

    /** Whether it has been started, and every dispatcher is still running. */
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
        return dispatchers.stream().anyMatch(Dispatcher::isStalled)
                && stats().filter(now -> !now.paused() && now.due() + now.published() + now.sending() > 0)
                        .isPresent();
    }

    /** Whether a restart would lose results that are kept in memory, and so repeat their emails. */
    public boolean hasUnwrittenResults() {
        return dispatchers.stream().anyMatch(Dispatcher::hasUnwrittenResults);
    }

    private void logStall() {
        boolean stalled = isStalled();
        if (wasStalled.getAndSet(stalled) == stalled) {
            return;
        }
        if (stalled) {
            log.error("The dispatcher has made no progress for a minute, although emails are waiting");
        } else {
            log.info("The dispatcher is no longer stalled");
        }
    }

    /** Finishes the sends in flight, and stops all background work. */
    @Override
    public synchronized void close() {
        dispatchers = List.of();
        running.close();
    }
}
