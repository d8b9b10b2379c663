package dev.bookpost.application.outbox.runtime;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.alerts.AlertChecks;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.FloodAlert;
import dev.bookpost.application.outbox.alerts.WebhookEvidence;
import dev.bookpost.application.outbox.bounces.ReceiveEventsUseCase;
import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.bounces.RecordEventUseCase;
import dev.bookpost.application.outbox.bounces.WebhookWatch;
import dev.bookpost.application.outbox.console.BounceSources;
import dev.bookpost.application.outbox.console.ConnectionLimit;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.SendDueUseCase;
import dev.bookpost.application.outbox.events.EventListeners;
import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.origins.OriginClaims;
import dev.bookpost.application.outbox.resend.ContentKeeper;
import dev.bookpost.application.outbox.restore.CheckedTransactions;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.application.outbox.runtime.OutboxAdapters.DispatcherRole;
import dev.bookpost.application.outbox.writefailures.WriteWatch;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.health.BusyRecipient;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Puts the parts of an outbox together, and starts and stops them. The service and the library both use it, and only translate their
 * settings and choose adapters. It can be started again after it was closed. {@link PeriodicTasks} has the background jobs, and
 * {@link RuntimeHealth} reports on the running parts.
 *
 * <p>All of its threads are daemon threads. The thread {@code outbox} claims and settles, {@code outbox-sender-N}
 * sends, and {@code housekeeping-timer} starts periodic tasks. Other threads exist only while they are needed:
 * {@code housekeeping} runs one such task, {@code outbox-settler} writes results at full speed,
 * {@code outbox-monitoring} reads for gauges and health checks, and
 * {@code relay-watchdog} enforces SMTP deadlines. Shutdown uses {@code outbox-drain} and {@code outbox-alerts}. The
 * library adds {@code outbox-startup} to load classes and {@code outbox-listeners} to call listeners, whose shutdown
 * uses {@code outbox-listeners-alert} and {@code outbox-listeners-release}. The starter
 * adds {@code bookpost-spare-borrower} to wait for a connection.
 */
@NullMarked
public final class OutboxRuntime implements AutoCloseable {

    /** No commit wakes a consumer. */
    private static final Duration CONSUMER_POLL = Duration.ofMillis(100);

    /** How long a start waits for its first heartbeat. Until that is written, another process may take this one's emails. */
    private static final Duration TIME_TO_REPORT = Duration.ofSeconds(2);

    private final OutboxOptions options;
    private final OutboxStore store;
    private final InstantSource clock;
    private final RestoreCheck restores;
    private final @Nullable EventListeners listeners;
    private final Retention retention;
    private final WriteWatch writes;
    private final OutboxTransactions transactions;

    /**
     * These transactions record the providers' events, and bypass {@link #writes}. That class reports a failure until a later write
     * succeeds. A process that only receives events may not write again for days, and would report the failure for all that time.
     */
    private final OutboxTransactions eventTransactions;

    private final WorkTracker work;
    private final RuntimeHealth health;
    private final Drain drain;
    private final Running running = new Running();
    private final ConnectionLimit consoleConnections = new ConnectionLimit();
    private volatile List<OriginClaims> claims = List.of();
    private volatile boolean hasMailbox;
    private volatile Set<String> webhooks = Set.of();
    private volatile boolean appliesRetention = true;
    private volatile @Nullable FloodAlert floodAlert;

    /** Takes the application's listeners, if it has any. */
    public OutboxRuntime(
            OutboxOptions options, OutboxStore store, InstantSource clock, @Nullable EventListeners listeners) {
        this(options, store, clock, Set.of(), RestoreCheck.of(store), listeners);
    }

    /** Takes the {@linkplain KeepPolicy#serviceKinds kinds} of the booking service's own emails that keep their contents. */
    public OutboxRuntime(
            OutboxOptions options,
            OutboxStore store,
            InstantSource clock,
            Set<String> serviceKinds,
            RestoreCheck restores) {
        this(options, store, clock, serviceKinds, restores, null);
    }

    private OutboxRuntime(
            OutboxOptions options,
            OutboxStore store,
            InstantSource clock,
            Set<String> serviceKinds,
            RestoreCheck restores,
            @Nullable EventListeners listeners) {
        this.listeners = listeners;
        this.restores = restores;
        this.options = options;
        this.store = store;
        this.clock = clock;

        work = new WorkTracker(store, poll());
        health = new RuntimeHealth(store, work, clock);
        drain = new Drain(store, this::waitsOnlyForOthers, clock);
        KeepPolicy keeping = KeepPolicy.of(options.keepContents(), options.retention(), serviceKinds);
        retention = new Retention(store, restores, keeping, options.deadRetention());
        OutboxTransactions checked = new CheckedTransactions(store, restores);
        ContentKeeper keeper = new ContentKeeper(keeping, System::nanoTime);
        writes = new WriteWatch(checked, health::hasUnwrittenResults, clock);
        FailureEvents events = listeners == null ? FailureEvents.NONE : listeners;
        transactions = new DispatchTransactions(writes, options.recipientLimit(), keeper, events);
        eventTransactions = new DispatchTransactions(checked, options.recipientLimit(), keeper, events);
    }

    /** Starts the background work. Call it after everything else that can fail, so that a failed start claims nothing. */
    public synchronized void start(OutboxAdapters adapters) {
        boolean hasDispatchers = !adapters.providers().isEmpty();
        boolean hasAlertChannel = adapters.alerts() != null;
        AlertPoster poster = new AlertPoster(adapters.alerts(), clock);
        FloodAlert floods =
                new FloodAlert(this::busyRecipients, options.recipientLimit(), store.alerts(), poster, clock);
        DispatchObserver observer = new GivenUpLog(store, adapters.traceIds())
                .before(new WrittenEmails(
                        mail -> floods.onWritten(), new WrittenEmails(work::onWritten, adapters.metrics())));
        AlertChecks alerts = newAlertChecks(adapters, observer, poster);
        PeriodicTasks tasks = new PeriodicTasks(running, store, work, options, clock);
        floodAlert = floods;
        appliesRetention = adapters.appliesRetention();

        if (hasDispatchers) {
            startDispatchers(adapters, observer, alerts);
            tasks.parkLongGroups();
            tasks.logStalls(health);
            tasks.alertOnFloods(floods);
            Optional.ofNullable(listeners).ifPresent(own -> tasks.adoptEvents(own, claims.getFirst()));
        } else if (hasAlertChannel) {
            work.start(List.of(), alerts); // this process only checks for alerts
        }
        if (appliesRetention) {
            tasks.applyRetention(retention, hasDispatchers);
        }
        if (adapters.mailbox() != null) {
            hasMailbox = true;
            tasks.readBounces(adapters.mailbox(), alerts);
        }
        if (hasDispatchers || hasAlertChannel) {
            tasks.alertOnProblems(alerts, writes, health);
        }
        tasks.alertOnWriteFailures(writes, health, poster);
        if (hasDispatchers || hasAlertChannel) {
            tasks.alertOnRestores(store, restores, poster);
        }
    }

    private void startDispatchers(OutboxAdapters adapters, DispatchObserver observer, AlertChecks alerts) {
        running.add((AutoCloseable) alerts::afterLastSend); // parts are closed in reverse order
        List<OriginClaims> ofEachRole = new ArrayList<>();
        List<Dispatcher> dispatchers = new ArrayList<>();
        new TreeMap<>(adapters.providers()).forEach((role, providers) -> {
            OriginClaims own = new OriginClaims(
                    transactions, providers.claims(), adapters.setup(), role == DispatcherRole.CONSUMER, clock);
            ofEachRole.add(own);
            dispatchers.add(running.add(newDispatcher(role, own, adapters, observer)));
        });
        claims = ofEachRole;
        health.watch(dispatchers);
        work.start(
                dispatchers.stream()
                        .map(each -> new WorkTracker.Worker(each::hasWork, each::isInTrouble, each::wakeUp))
                        .toList(),
                alerts);
        dispatchers.forEach(Dispatcher::start);
        ofEachRole.getFirst().awaitFirstHeartbeat(TIME_TO_REPORT);
    }

    private Dispatcher newDispatcher(
            DispatcherRole role, OriginClaims own, OutboxAdapters adapters, DispatchObserver observer) {
        boolean isConsumer = role == DispatcherRole.CONSUMER;
        return new Dispatcher(
                own,
                options.rules(),
                options.retryFor(),
                settings(role, adapters.providers().keySet()),
                isConsumer ? new WrittenEmails(this::onWrittenOutsidePolls, observer) : observer,
                requireNonNull(adapters.providers().get(role)).claimingFrom(own),
                isConsumer ? () -> false : this::checkIdle, // a consumer's work is in Kafka
                clock);
    }

    private AlertChecks newAlertChecks(OutboxAdapters adapters, DispatchObserver observer, AlertPoster poster) {
        // A process that only runs the console would take the events from the application that sends.
        Runnable endExpired =
                adapters.providers().isEmpty() ? () -> {} : new ExpiredEmails(transactions, observer)::end;
        return new AlertChecks(store, health::isStalled, poster, endExpired, poll(), clock);
    }

    private Duration poll() {
        return options.dispatching().poll();
    }

    /** A consumer or a provider's event can schedule a retry or unblock a group, while the dispatcher that claims is asleep. */
    private void onWrittenOutsidePolls(Mail mail) {
        if (!mail.isLeased()) {
            work.onDueEmail();
        }
    }

    private List<BusyRecipient> busyRecipients(int emails, Duration period) {
        return store.manage(repository -> repository.busyRecipients(emails, period));
    }

    private boolean checkIdle() {
        boolean isIdle = work.checkIdle();
        if (isIdle) {
            health.onIdlePoll();
        }
        return isIdle;
    }

    private DispatcherSettings settings(DispatcherRole role, Set<DispatcherRole> roles) {
        DispatcherSettings all = options.dispatching();
        if (role == DispatcherRole.PUBLISHER) {
            // Each record takes a thread, and a publisher usually holds two batches.
            int senders = Math.min(options.publishers(), 2 * all.batch());
            return new DispatcherSettings(senders, all.batch(), all.poll(), all.sendDeadline(), all.margin());
        }
        Duration poll = role == DispatcherRole.CONSUMER ? CONSUMER_POLL : all.poll();
        long sendingRoles =
                roles.stream().filter(each -> each != DispatcherRole.PUBLISHER).count();
        return new DispatcherSettings(
                all.senders(), all.batch(), poll, all.sendDeadline(), all.margin(), all.maxPerSecond() / sendingRoles);
    }

    /** Sends what is due on the calling thread, and returns how many emails were sent. It is meant for tests. */
    public int sendDue(
            Providers providers,
            Supplier<SenderSetup> setup,
            DispatchObserver metrics,
            Function<Mail, Optional<String>> traceIds) {
        restores.checkAgainNextTime(); // it writes no heartbeat, which would read the operator's statement

        OriginClaims own = new OriginClaims(transactions, providers.claims(), setup, false, clock);
        own.lookForOthers();
        return new SendDueUseCase(
                        own, options.rules(), options.dispatching(), new GivenUpLog(store, traceIds).before(metrics))
                .run(providers.claimingFrom(own), options.retryFor());
    }

    /**
     * Returns what handles the providers' webhooks. It works whether or not this runtime has been started.
     *
     * @param onDelivered is given the ids of the emails whose delivery has been recorded for the first time
     */
    public ReceiveEventsUseCase events(
            List<EventParser> parsers,
            RecordBounceUseCase recordBounce,
            DispatchObserver metrics,
            Consumer<List<UUID>> onDelivered) {
        webhooks = parsers.stream().map(EventParser::provider).collect(Collectors.toUnmodifiableSet());
        DispatchObserver observer =
                new WrittenEmails(this::onWrittenOutsidePolls, new WrittenEmails(work::onWritten, metrics));
        RecordEventUseCase recordEvent = new RecordEventUseCase(
                store, eventTransactions, options.rules(), recordBounce, observer, onDelivered, clock);
        WebhookWatch watch = new WebhookWatch(store, work::onNews, clock);
        return new ReceiveEventsUseCase(
                parsers, new WebhookRecorder(recordEvent, watch, this::onBounce), metrics::unmatchedEvent, clock);
    }

    /**
     * Waits until no email is due or in flight, or until waiting longer is pointless. It then logs how many are left. It
     * gives up after a second if this process knows of no work and the database does not answer.
     */
    public void drain(Duration timeout) {
        if (!isPointlessToWait()) {
            work.wakeDispatchers();
            // A short job ends before the periodic check for floods.
            drain.await(
                    timeout,
                    health.isRunning(),
                    () -> Optional.ofNullable(floodAlert).ifPresent(FloodAlert::check));
        }
    }

    /**
     * Waits for the due emails that this process has enqueued, until none is accepted for the given time or it must stop. Returns what
     * is left of that time.
     */
    public Duration awaitOwnEmails(Duration patience, BooleanSupplier mustStop) {
        return health.isRunning() && work.hasWork()
                ? work.ownEmails().await(patience, mustStop, drain, clock)
                : patience;
    }

    private boolean waitsOnlyForOthers() {
        return !work.hasWork() && claims.stream().anyMatch(OriginClaims::waitsOnlyForOthers);
    }

    /** Asking the database can take a second. An email may be enqueued meanwhile, so it looks for work again afterwards. */
    private boolean isPointlessToWait() {
        return !work.hasWork() && drain.isDatabaseUnavailable() && !work.hasWork();
    }

    /** Notes that this process has recorded a bounce, which may need a report. */
    public void onBounce() {
        work.onNews();
    }

    /** Notes that emails have died as {@code ROLLED_BACK}, which may need a report. Later emails of their groups may be due. */
    public void onRollback() {
        work.onNews();
        work.wakeDispatchers();
    }

    /** Notes an email that may be committed without a {@link #wakeUp}, so that a slow database does not end its drain. */
    public void onEnqueue(UUID id, boolean isScheduled) {
        work.onEnqueue(id, isScheduled);
    }

    /** Records a restore, if there has been one and this process can. Otherwise that is done before anything is sent. */
    public void checkForRestore() {
        restores.checkIfPossible();
    }

    /** Looks for due emails now instead of at the next poll. */
    public void wakeUp() {
        work.onCommit();
    }

    public RuntimeHealth health() {
        return health;
    }

    /** Returns what a console needs to know about this process. Takes who runs the primary's server, if that is known. */
    public OwnProcess process(Supplier<Optional<Provider>> provider) {
        return new OwnProcess(
                writes,
                () -> new BounceSources(
                        provider.get(),
                        webhooks,
                        hasMailbox,
                        WebhookEvidence.ofAll(store.alerts().values())),
                () -> appliesRetention ? Optional.of(options.deadRetention()) : Optional.empty(),
                consoleConnections);
    }

    /** Finishes the sends in flight, and stops all background work. */
    @Override
    public synchronized void close() {
        boolean skipsWaiting = work.isStarted() && isPointlessToWait();
        health.stopWatching();
        work.stop();
        if (skipsWaiting) {
            running.closeWithoutWaiting();
        } else {
            running.close();
            drain.afterLastSend();
        }
        restores.checkAgainNextTime(); // in case it is started again
    }
}
