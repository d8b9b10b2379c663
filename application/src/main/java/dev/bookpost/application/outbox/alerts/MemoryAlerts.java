package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.health.AlertRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Remembers the alerts that one process has only logged. In the store, they would silence another process's webhook. */
@NullMarked
public final class MemoryAlerts implements AlertRepository {
    private record Change(boolean active, Instant at) {}

    private final Map<String, Change> changes = new ConcurrentHashMap<>();
    private final Map<String, Long> values = new ConcurrentHashMap<>();
    private final InstantSource clock;

    public MemoryAlerts(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public boolean reserve(String kind, boolean active) {
        Change latest = changes.getOrDefault(kind, new Change(false, Instant.EPOCH));
        return latest.active() != active && !latest.at().isAfter(clock.instant());
    }

    @Override
    public void confirm(String kind, boolean active) {
        changes.put(kind, new Change(active, clock.instant()));
    }

    @Override
    public Map<String, State> states() {
        Map<String, State> states = new HashMap<>();
        changes.forEach((kind, change) ->
                states.put(kind, new State(change.active(), Duration.between(change.at(), clock.instant()))));
        return states;
    }

    @Override
    public void silence(String kind, Duration time) {
        changes.put(kind, new Change(false, clock.instant().plus(time)));
    }

    @Override
    public Map<String, Long> values() {
        return Map.copyOf(values);
    }

    @Override
    public void setValues(Map<String, Long> changed) {
        values.putAll(changed);
    }
}
