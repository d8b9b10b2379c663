package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.alerts.AlertChecks;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.Idleness;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Answers "is there work?" for one process, and passes news between its dispatchers and its alert checks. It starts no thread, so
 * a simulation can drive it. Any thread may call it. There are three rules:
 *
 * <ol>
 *   <li>There is work until a claim or an idle check has shown otherwise, from the start and after each enqueue.
 *   <li>Whatever makes or finds a due email wakes the dispatchers.
 *   <li>Each poll of a resting dispatcher rereads the next due time. {@code IdleSleep} does that.
 * </ol>
 *
 * <p>Each {@link Worker} supplies the result of its own claims, because with Kafka one can be idle while another is busy. When to check
 * for alerts is a separate question, which {@link AlertChecks} answers: a bounce needs a check, but is no work for a dispatcher.
 */
@NullMarked
public final class WorkTracker {
    /** What is needed of one dispatcher. None of it may block. */
    public record Worker(BooleanSupplier hasWork, BooleanSupplier isInTrouble, Runnable wakeUp) {}

    /** What this process last learned of the queue. */
    private enum QueueState {
        /** The last idle check found nothing to claim. */
        IDLE,
        /** There may be emails to claim, and long groups have not been looked for since. */
        CHANGED,
        UNCHANGED
    }

    private final OutboxStore store;
    private final OwnEmails ownEmails;
    private final boolean hasLongPoll;
    private final AtomicReference<QueueState> queue = new AtomicReference<>(QueueState.UNCHANGED);

    /** The latest email that was enqueued here, until a dispatcher knows of it. Its commit may come without a wake-up. */
    private final AtomicReference<@Nullable UUID> unannounced = new AtomicReference<>();

    private final AtomicBoolean wasInTrouble = new AtomicBoolean();

    /** Whether the latest look suggests free events. It is null if there has been none since this was last read. */
    private final AtomicReference<@Nullable Boolean> signOfEvents = new AtomicReference<>();

    private final Duration lookForEventsEvery;
    private Instant lookedForEventsAt = Instant.EPOCH;
    private volatile boolean mayHaveFreeEvents = true;
    private volatile List<Worker> workers = List.of();
    private volatile Optional<AlertChecks> alerts = Optional.empty();

    public WorkTracker(OutboxStore store, Duration poll) {
        this.store = store;
        ownEmails = new OwnEmails(store);
        lookForEventsEvery = poll.multipliedBy(2).plusSeconds(30);
        hasLongPoll = poll.compareTo(DispatcherSettings.DEFAULT.poll()) > 0;
    }

    /** Begins a run. Call it before the dispatchers start. */
    public void start(List<Worker> dispatchers, AlertChecks checks) {
        queue.set(QueueState.UNCHANGED);
        noteFreeEvents(true);
        workers = dispatchers;
        alerts = Optional.of(checks);
    }

    /** Ends a run. Unfinished work is news for the check at exit. */
    public void stop() {
        if (hasWork()) {
            onNews();
        }
        workers = List.of();
        alerts = Optional.empty();
    }

    boolean isStarted() {
        return alerts.isPresent();
    }

    /** Whether an email may be due, in flight or not written yet. It does not ask the database. */
    boolean hasWork() {
        return unannounced.get() != null || any(Worker::hasWork);
    }

    void onEnqueue(UUID id, boolean isScheduled) {
        unannounced.set(id);
        ownEmails.onEnqueue(id, isScheduled);
    }

    OwnEmails ownEmails() {
        return ownEmails;
    }

    /** Notes a commit that may have made emails due. */
    public void onCommit() {
        wakeDispatchers();
        unannounced.set(null);
    }

    /** Notes that something other than a claim has made or found a due email. With the default interval, the next poll is soon enough. */
    void onDueEmail() {
        if (hasLongPoll) {
            wakeDispatchers();
        }
    }

    void wakeDispatchers() {
        workers.forEach(worker -> worker.wakeUp().run());
    }

    /** Takes each email that this process has written. */
    public void onWritten(Mail mail) {
        unannounced.updateAndGet(id -> mail.id().equals(id) ? null : id);
        ownEmails.onWritten(mail);
        noteFreeEvents(true); // a busy dispatcher makes no idle checks
        queue.compareAndSet(QueueState.UNCHANGED, QueueState.CHANGED);
        alerts.ifPresent(checks -> checks.onWritten(mail));
    }

    /** Notes something that may need an alert, such as a bounce. */
    public void onNews() {
        alerts.ifPresent(AlertChecks::onNews);
    }

    /** Asks the store whether a claim would find nothing. */
    public boolean checkIdle() {
        boolean isIdle = false;
        try {
            Idleness found = store.idleness();
            noteFreeEvents(found.mayHaveFreeEvents());
            isIdle = found.isIdle();
            return isIdle;
        } finally { // also after a failure, because claims then go on and need parking
            queue.set(isIdle ? QueueState.IDLE : QueueState.CHANGED);
        }
    }

    private void noteFreeEvents(boolean mayExist) {
        mayHaveFreeEvents = mayExist;
        signOfEvents.set(mayExist);
    }

    /** Whether a stopped process may have left events for listeners. It does not ask the database. */
    boolean mayHaveFreeEvents() {
        return mayHaveFreeEvents;
    }

    /**
     * The same, but true only once for each sign of them, so that it happens no more often than the polls. It is also true now and then
     * while nothing looks for a sign, as in a Kafka consumer or while a provider's quota is used up.
     */
    synchronized boolean isAdoptionDue(Instant now) {
        Boolean sign = signOfEvents.getAndSet(null);
        if (sign == null && Duration.between(lookedForEventsAt, now).abs().compareTo(lookForEventsEvery) < 0) {
            return false;
        }
        lookedForEventsAt = now;
        return sign == null || sign;
    }

    boolean isIdle() {
        return queue.get() == QueueState.IDLE;
    }

    /** Whether to look for long groups now. That happens no more often than the polls. */
    boolean mayNeedParking() {
        return queue.compareAndSet(QueueState.CHANGED, QueueState.UNCHANGED) || (!isIdle() && any(Worker::hasWork));
    }

    /** Whether to call {@link #checkAlerts} now. An outage of Kafka or the database can begin and end with no email being written. */
    public boolean isAlertCheckDue() {
        boolean isInTrouble = any(Worker::isInTrouble);
        if (wasInTrouble.getAndSet(isInTrouble) != isInTrouble) {
            onNews();
        }
        return alerts.filter(checks -> checks.isDue(isIdle() && !isInTrouble)).isPresent();
    }

    /** Checks for alerts, and wakes the dispatchers if that finds due emails. */
    public void checkAlerts() {
        if (alerts.map(AlertChecks::check).orElse(false)) {
            onDueEmail();
        }
    }

    private boolean any(Function<Worker, BooleanSupplier> condition) {
        return workers.stream().map(condition).anyMatch(BooleanSupplier::getAsBoolean);
    }
}
