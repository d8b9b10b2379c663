package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.health.AlertRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Posts alerts, and remembers in the store what the operator has been told, so that no other process repeats it. */
@NullMarked
final class AlertLog {
    /** When alerts began to go undelivered, for the console. It is zero while the channel works. */
    static final String FAILING_SINCE = "channel:failing-since";

    private final AlertRepository store;
    private final AlertPoster poster;
    private final InstantSource clock;
    private final Logger log;

    /** This is the only copy if the store keeps no values. */
    private final Map<String, Long> values = new HashMap<>();

    private Map<String, AlertRepository.State> states = new HashMap<>();

    /** What {@link #FAILING_SINCE} should become, after a post that could not rely on the store. */
    private @Nullable Instant unsavedFailingSince;

    AlertLog(AlertRepository store, AlertPoster poster, InstantSource clock, Logger log) {
        this.log = log;
        this.store = store;
        this.poster = poster;
        this.clock = clock;
    }

    /** Reads what other processes have announced meanwhile. */
    void refresh() {
        states = new HashMap<>(store.states());
        boolean wasFailing = value(FAILING_SINCE) != 0;
        values.putAll(store.values());
        if (wasFailing && value(FAILING_SINCE) == 0) { // a test alert, or another process's, has been delivered
            poster.endBackOff();
        }
        Instant unsaved = unsavedFailingSince;
        if (unsaved != null) {
            try {
                saveFailingSince(unsaved);
            } catch (RuntimeException e) { // the database may be refusing writes
                log.debug("Could not record whether alerts are being delivered", e);
            }
        }
    }

    boolean isActive(String kind) {
        AlertRepository.State state = states.get(kind);
        return state != null && state.active();
    }

    /** Returns how long ago an alert was announced, or zero if it is not active. */
    Duration ageOf(String kind) {
        AlertRepository.State state = states.get(kind);
        return state != null && state.active() ? state.age() : Duration.ZERO;
    }

    /** Returns zero if the value was never set. */
    long value(String name) {
        return values.getOrDefault(name, 0L);
    }

    /** Returns the epoch if the time was never set. */
    Instant time(String name) {
        return Instant.EPOCH.plus(value(name), ChronoUnit.MICROS);
    }

    static long asValue(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time.plusNanos(999)); // rounded up, so that it covers the time
    }

    void set(String name, Instant time) {
        if (value(name) != asValue(time)) {
            set(Map.of(name, asValue(time)));
        }
    }

    void set(Map<String, Long> changed) {
        store.setValues(changed);
        values.putAll(changed);
    }

    /** Says that an alert is now active or over, unless the operator knows that. Returns whether it did. */
    boolean announce(String kind, boolean active, Supplier<String> message) {
        boolean isKnown = states.containsKey(kind) && isActive(kind) == active;
        if (isKnown || !store.reserve(kind, active) || !post(message.get())) {
            return false;
        }
        store.confirm(kind, active);
        states.put(kind, new AlertRepository.State(active, Duration.ZERO));
        return true;
    }

    /** Ends an alert without a message. */
    void forget(String kind) {
        if (isActive(kind)) {
            store.confirm(kind, false);
        }
    }

    /** Posts the message, unless one of this kind was posted within the interval. Returns whether it did. */
    boolean postAtMostEvery(Duration interval, String kind, String message) {
        boolean isPosted = reserve(kind) && post(message);
        if (isPosted) {
            store.silence(kind, interval);
        }
        return isPosted;
    }

    /** Keeps other processes from posting this kind of message for a short time. Returns false if one of them may be. */
    boolean reserve(String kind) {
        return store.reserve(kind, true);
    }

    void release(String kind) {
        store.silence(kind, Duration.ZERO);
    }

    /** Returns whether the message was delivered. */
    boolean post(String message) {
        try {
            return postWithoutStore(message);
        } finally {
            Optional.ofNullable(unsavedFailingSince).ifPresent(this::saveFailingSince);
        }
    }

    /** Posts while the database may be unavailable. The console learns the result at the next {@link #refresh}. */
    boolean postWithoutStore(String message) {
        boolean isDelivered = false;
        try {
            isDelivered = poster.post(message, log);
            return isDelivered;
        } finally {
            // A shutdown is not the channel's failure.
            if (poster.hasChannel() && !Thread.currentThread().isInterrupted()) {
                noteDelivery(isDelivered);
            }
        }
    }

    private void noteDelivery(boolean isDelivered) {
        if (isDelivered) {
            unsavedFailingSince = Instant.EPOCH;
        } else if (unsavedFailingSince == null || unsavedFailingSince.equals(Instant.EPOCH)) {
            unsavedFailingSince = clock.instant();
        }
    }

    private void saveFailingSince(Instant time) {
        if (time.equals(Instant.EPOCH) || value(FAILING_SINCE) == 0) {
            set(FAILING_SINCE, time);
        }
        unsavedFailingSince = null;
    }
}
