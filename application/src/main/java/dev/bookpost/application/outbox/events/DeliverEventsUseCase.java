package dev.bookpost.application.outbox.events;

import dev.bookpost.application.outbox.alerts.DroppedEventsAlert;
import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.events.EventRepository.StoredEvent;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRepository;
import dev.bookpost.domain.outbox.runtime.Batches;
import dev.bookpost.domain.outbox.runtime.LogThrottle;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives one process's stored events to its listeners, with no connection held, and then deletes them. If a listener throws, the event is
 * tried again, less and less often, for a day. Only one thread may call {@link #deliverSome}.
 */
@NullMarked
public final class DeliverEventsUseCase {

    private static final Logger log = LoggerFactory.getLogger(DeliverEventsUseCase.class);
    private static final int PORTION = 50;
    private static final int ROWS_PER_TRANSACTION = 500;
    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);
    private static final Duration LONGEST_DELAY = Duration.ofHours(1);
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(1);

    /** A slow listener's results are written this often, so that a crash repeats few calls. */
    private static final Duration SETTLE_EVERY = Duration.ofMillis(100);

    private final OutboxTransactions transactions;
    private final EventRepository.Holder holder;
    private final Consumer<EmailEvent> listener;
    private final DroppedEventsAlert alert;
    private final InstantSource clock;
    private final LogThrottle failures;

    public DeliverEventsUseCase(
            OutboxTransactions transactions,
            EventRepository.Holder holder,
            Consumer<EmailEvent> listener,
            DroppedEventsAlert alert,
            InstantSource clock) {
        this.transactions = transactions;
        this.holder = holder;
        this.listener = listener;
        this.alert = alert;
        this.clock = clock;
        failures = new LogThrottle(Duration.ofMinutes(1), clock);
    }

    /** Handles a portion of the due events, and returns when to call it again. That is never if nothing is left to do. */
    public Optional<Duration> deliverSome(BooleanSupplier mustStop) {
        Results results = new Results();
        for (StoredEvent stored : transactions.call(outbox -> outbox.events().takeDue(holder, PORTION))) {
            if (mustStop.getAsBoolean()) {
                break;
            }
            results.add(stored, isHandled(stored.event()));
            if (Duration.between(results.since, clock.instant()).compareTo(SETTLE_EVERY) >= 0) {
                results.write();
                results = new Results();
            }
        }
        Optional<Duration> next = results.write();
        boolean hasMoreNow = next.filter(wait -> !wait.isPositive()).isPresent();
        return hasMoreNow
                ? next
                : Stream.concat(next.stream(), alert.post().stream()).min(Duration::compareTo);
    }

    private boolean isHandled(EmailEvent event) {
        try {
            listener.accept(event);
            return true;
        } catch (Throwable e) {
            if (failures.allows()) {
                log.warn(
                        "A listener failed on {}, which will be tried again for a day. This is logged once a minute",
                        event,
                        e);
            }
            return false;
        } finally {
            Thread.interrupted(); // a listener's flag would make the pool refuse a connection
        }
    }

    /** Takes over the free events of the origins that are allowed, and returns whether there were any. */
    public boolean adopt(BiFunction<Set<Origin>, OriginRepository, Set<Origin>> allowedAmong) {
        AtomicBoolean hasAdopted = new AtomicBoolean();
        Batches.repeatWhile(() -> transactions.call(outbox -> {
            Set<Origin> allowed = allowedAmong.apply(outbox.events().originsOfFree(), outbox.origins());
            int adopted = allowed.isEmpty() ? 0 : outbox.events().adopt(allowed, holder, ROWS_PER_TRANSACTION);
            hasAdopted.compareAndSet(false, adopted > 0);
            return adopted == ROWS_PER_TRANSACTION;
        }));
        return hasAdopted.get();
    }

    /** Lets another process, or this one after a restart, take the remaining events without waiting for their leases. */
    public void release() {
        transactions.call(outbox -> {
            outbox.events().release(holder);
            return true;
        });
    }

    /** Posts the alert about dropped events at once, because a stopping process would lose it. */
    void postAlertNow() {
        alert.postNow();
    }

    /** Logs and deletes the events that no process has taken for the retention period. */
    public static void deleteUntaken(OutboxTransactions transactions, Duration retention) {
        Batches.repeatWhile(() -> {
            List<StoredEvent> deleted = transactions.call(outbox -> {
                List<StoredEvent> old = outbox.events().findFree(retention, ROWS_PER_TRANSACTION);
                outbox.events().delete(old.stream().map(StoredEvent::id).toList());
                return old;
            });
            deleted.forEach(
                    stored -> log.warn("Deleted {}, because no process with listeners has taken it", stored.event()));
            return deleted.size() == ROWS_PER_TRANSACTION;
        });
    }

    /** What has become of the events since the last write. */
    private final class Results {

        private final Instant since = clock.instant();
        private final List<UUID> finished = new ArrayList<>();
        private final List<EmailEvent> dropped = new ArrayList<>();
        private final Map<Duration, List<UUID>> retries = new HashMap<>();

        void add(StoredEvent stored, boolean isHandled) {
            Duration failingFor = Objects.requireNonNullElse(stored.failingFor(), Duration.ZERO);
            if (isHandled) {
                finished.add(stored.id());
            } else if (failingFor.compareTo(GIVE_UP_AFTER) >= 0) {
                finished.add(stored.id());
                dropped.add(stored.event());
            } else {
                long seconds =
                        Math.clamp(failingFor.toSeconds() / 2, FIRST_DELAY.toSeconds(), LONGEST_DELAY.toSeconds());
                retries.computeIfAbsent(Duration.ofSeconds(seconds), any -> new ArrayList<>())
                        .add(stored.id());
            }
        }

        /** Returns the time until the next event is due. */
        Optional<Duration> write() {
            Optional<Duration> next = transactions.call(outbox -> {
                EventRepository events = outbox.events();
                events.delete(finished);
                retries.forEach((delay, ids) -> events.postpone(ids, holder, delay));
                return events.timeUntilDue(holder);
            });
            for (EmailEvent event : dropped) {
                log.error("Dropped {}, because a listener has failed on it for a day", event);
                alert.add(event);
            }
            return next;
        }
    }
}
