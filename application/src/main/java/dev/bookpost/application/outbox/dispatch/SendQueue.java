package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.pacing.Pacer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each claimed email may start. It keeps to the pace and the connection limit, and stops slow recipients
 * from blocking others: a slow send is replaced by an extra connection, which its own domain may not use.
 */
@NullMarked
final class SendQueue {

    private static final long SLOW_AFTER = TimeUnit.SECONDS.toNanos(2);

    /** Longer than any gateway may wait for a reply. A gateway that hangs then loses its lease. */
    private static final long MAX_SEND_TIME = TimeUnit.MINUTES.toNanos(11);

    private static final int EXTRA_CONNECTIONS_PER_WORKER = 2;

    /** Workers that finish a whole batch in this time would run out of emails while the dispatcher settles. */
    private static final long FAST_BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long IDLE_WORKER_LIFETIME = TimeUnit.SECONDS.toNanos(30);

    private record Send(Thread worker, long startedAt) {}

    private final DispatcherSettings settings;
    private final Pacer pacer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<ClaimedEmail> waiting = new ArrayDeque<>();
    private final Map<ClaimedEmail, Send> sends = new HashMap<>();
    private final Deque<Long> latestStarts = new ArrayDeque<>();
    private final LongSupplier clock;
    private BooleanSupplier workerStarter = () -> false;
    private int workers;
    private boolean closed;

    /** Takes a monotonic clock in nanoseconds. */
    SendQueue(DispatcherSettings settings, Pacer pacer, LongSupplier clock) {
        this.settings = settings;
        this.pacer = pacer;
        this.clock = clock;
    }

    int maxConnections() {
        return settings.senders() * (1 + EXTRA_CONNECTIONS_PER_WORKER);
    }

    /**
     * Takes what starts a thread that calls {@link #take}, and returns whether it could. One worker always exists, so that
     * sending goes on if the host has no threads left. The others exist only while they are needed.
     */
    void startWorkers(BooleanSupplier starter) {
        locked(() -> {
            workerStarter = starter;
            return startWorker();
        });
    }

    private boolean startWorker() {
        boolean hasStarted = workerStarter.getAsBoolean();
        workers += hasStarted ? 1 : 0;
        return hasStarted;
    }

    void add(List<ClaimedEmail> emails) {
        locked(() -> {
            waiting.addAll(emails);
            return wakeWorker();
        });
    }

    /** Adds an email that goes before all others. */
    void addFirst(ClaimedEmail email) {
        locked(() -> {
            waiting.addFirst(email);
            return wakeWorker();
        });
    }

    /** Whether no email is waiting to start. */
    boolean isEmpty() {
        return locked(waiting::isEmpty);
    }

    /** Frees the connection of an email that was taken. Its worker is expected to take the next one. */
    void finish(ClaimedEmail email) {
        locked(() -> sends.remove(email));
    }

    /**
     * Blocks until an email may start, or returns null once the queue is closed or the worker is not needed. The calling thread's previous send
     * ends here at the latest. Otherwise an error before {@link #finish} would keep its connection and its lease.
     */
    @Nullable
    ClaimedEmail take() throws InterruptedException {
        lock.lock();
        try {
            sends.values().removeIf(send -> send.worker().equals(Thread.currentThread()));
            long idleSince = clock.getAsLong();
            while (!closed) {
                ClaimedEmail next = poll();
                if (next != null) {
                    wakeWorker();
                    return next;
                }
                if (workers > 1 && waiting.isEmpty() && clock.getAsLong() - idleSince >= IDLE_WORKER_LIFETIME) {
                    workers--;
                    return null;
                }
                changed.awaitNanos(Math.min(nanosUntilTurn(), IDLE_WORKER_LIFETIME));
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    /** Returns an email that may start now, or null. */
    @Nullable
    ClaimedEmail poll() {
        return locked(() -> {
                    ClaimedEmail next = nextToStart();
                    if (next != null && pacer.tryAcquire() == 0) {
                        start(next);
                        return Optional.of(next);
                    }
                    if (next != null && waiting.size() >= Math.min(settings.batch(), pacer.rate())) {
                        pacer.onBacklog();
                    }
                    return Optional.<ClaimedEmail>empty();
                })
                .orElse(null);
    }

    /** Returns how long the pace keeps the next email waiting, which is forever if none could start. */
    long nanosUntilTurn() {
        return locked(() -> nextToStart() == null ? Long.MAX_VALUE : pacer.nanosUntilTurn());
    }

    private void start(ClaimedEmail email) {
        long now = clock.getAsLong();
        waiting.remove(email);
        pacer.limitInFlight(sends.size());
        sends.put(email, new Send(Thread.currentThread(), now));
        latestStarts.addLast(now);
        if (latestStarts.size() > startsToCompare()) {
            latestStarts.removeFirst();
        }
    }

    private boolean wakeWorker() {
        boolean hasWork = nextToStart() != null;
        if (hasWork) {
            changed.signal();
            if (workers <= sends.size() && workers < maxConnections() && !closed) {
                startWorker();
            }
        }
        return hasWork;
    }

    private @Nullable ClaimedEmail nextToStart() {
        int slow = countSlow();
        if (sends.size() >= Math.min(settings.senders() + slow, pacer.connectionLimit())) {
            return null;
        }
        if (slow == 0) {
            return waiting.peekFirst();
        }
        Set<String> busy = busyDomains();
        return waiting.stream()
                .filter(email -> !busy.contains(email.mail().recipientDomain()))
                .findFirst()
                .orElse(null);
    }

    private int countSlow() {
        long now = clock.getAsLong();
        int slow = 0;
        for (Send send : sends.values()) {
            if (now - send.startedAt() > SLOW_AFTER) {
                slow++;
            }
        }
        return slow;
    }

    int slowSends() {
        return locked(this::countSlow);
    }

    /** Returns the domains that have a slow send in flight and already use their share of the connections. */
    Set<String> busyDomains() {
        return locked(() -> {
            int share = Math.clamp(pacer.connectionLimit() - 1L, 1, settings.senders());
            Map<String, Integer> connections = new HashMap<>();
            Set<String> slow = new HashSet<>();
            sends.forEach((email, send) -> {
                String domain = email.mail().recipientDomain();
                connections.merge(domain, 1, Integer::sum);
                if (clock.getAsLong() - send.startedAt() > SLOW_AFTER) {
                    slow.add(domain);
                }
            });
            slow.removeIf(domain -> connections.getOrDefault(domain, 0) < share);
            return slow;
        });
    }

    /** Returns the emails in flight whose leases should be kept alive. */
    List<ClaimedEmail> inFlight() {
        return locked(() -> sends.entrySet().stream()
                .filter(entry -> clock.getAsLong() - entry.getValue().startedAt() < MAX_SEND_TIME)
                .map(Map.Entry::getKey)
                .toList());
    }

    /** Returns how many emails to claim. A slow pace allows only a second's worth, so urgent emails can overtake. */
    int room() {
        return locked(() -> {
            double perSecond = Math.ceil(pacer.rate());
            if (perSecond >= 2 * settings.batch()) {
                return waiting.size() <= refillThreshold() ? settings.batch() : 0;
            }
            return Math.clamp((long) perSecond - waiting.size(), 0, settings.batch());
        });
    }

    /** Returns how many emails should be waiting. More than needed would delay urgent emails and other processes. */
    private int refillThreshold() {
        return isFast() ? 2 * settings.batch() : settings.batch();
    }

    /** Whether the workers work so fast that the dispatcher can barely keep them supplied. */
    boolean isFast() {
        return locked(() -> latestStarts.size() == startsToCompare()
                && clock.getAsLong() - latestStarts.getFirst() < FAST_BATCH_NANOS);
    }

    /** Returns how many starts prove that a batch has finished, even if all workers started together. */
    private int startsToCompare() {
        return settings.batch() + settings.senders();
    }

    /** Removes the emails that would wait for more than two seconds because the pace has dropped. */
    List<ClaimedEmail> removeExcess() {
        return locked(() -> {
            List<ClaimedEmail> excess = new ArrayList<>();
            while (waiting.size() > Math.ceil(2 * pacer.rate()) + 1) {
                excess.add(waiting.removeLast());
            }
            return excess;
        });
    }

    /** Removes matching emails that have not started. */
    List<ClaimedEmail> removeIf(Predicate<ClaimedEmail> condition) {
        return locked(() -> {
            List<ClaimedEmail> removed = waiting.stream().filter(condition).toList();
            waiting.removeAll(removed);
            return removed;
        });
    }

    /** Looks again for an email to start. Call it regularly, because sends become slow by time alone. */
    void recheck() {
        locked(this::wakeWorker);
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
