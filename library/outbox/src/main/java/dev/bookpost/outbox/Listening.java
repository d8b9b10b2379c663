package dev.bookpost.outbox;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.events.EventListeners;
import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.WrittenEmails;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects an outbox to the application's listeners. Without any, it adds nothing, and no event is stored. */
@NullMarked
final class Listening {

    private static final Duration LEAST_TIME_AT_CLOSE = Duration.ofSeconds(2);

    private final OutboxStore store;
    final @Nullable EventListeners listeners;

    /** When the timeout of the last drain ends, by {@link System#nanoTime}. */
    private volatile long drainEnd = System.nanoTime();

    Listening(OutboxOptions options, OutboxDatabase.Opened database, LibraryWiring wiring) {
        store = database.store();
        listeners = wiring.listeners().isEmpty()
                ? null
                : new EventListeners(
                        store,
                        wiring.listeners(),
                        options.rules().leaseLength(),
                        database.origin(),
                        wiring.alerts(),
                        wiring.clock());
    }

    RecordBounceUseCase recordBounce() {
        return new RecordBounceUseCase(store.bounces(), listeners == null ? store.bounces()::add : listeners::record);
    }

    DispatchObserver before(DispatchObserver next) {
        return listeners == null ? next : new WrittenEmails(listeners::onWritten, next);
    }

    void onDelivered(List<UUID> ids) {
        if (listeners != null) {
            listeners.onDelivered(ids);
        }
    }

    FailureEvents failures() {
        return listeners == null ? FailureEvents.NONE : listeners;
    }

    /** Runs the wait for the emails, and gives the listeners the rest of the timeout. */
    void drain(Duration timeout, Runnable awaitEmails) {
        drainEnd = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
        awaitEmails.run();
        if (listeners != null) {
            listeners.await(restOfDrain());
        }
    }

    void stop() {
        if (listeners != null) {
            listeners.stop(Collections.max(List.of(restOfDrain(), LEAST_TIME_AT_CLOSE)));
        }
    }

    private Duration restOfDrain() {
        return Duration.ofNanos(drainEnd - System.nanoTime());
    }
}
