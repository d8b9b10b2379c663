package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.health.AlertRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The state of alerts as the databases keep it, including the 30 seconds for which a reservation lasts. */
final class SimulatedAlerts implements AlertRepository {
    private record Row(boolean active, Instant until) {}

    private final Map<String, Row> rows = new HashMap<>();
    private final Map<String, Long> values = new HashMap<>();
    private final InstantSource clock;

    SimulatedAlerts(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public boolean reserve(String kind, boolean active) {
        Row row = rows.computeIfAbsent(kind, any -> new Row(false, Instant.EPOCH));
        boolean isFree = row.active() != active && !row.until().isAfter(clock.instant());
        if (isFree) {
            silence(kind, Duration.ofSeconds(30));
        }
        return isFree;
    }

    @Override
    public void confirm(String kind, boolean active) {
        rows.replace(kind, new Row(active, clock.instant()));
    }

    @Override
    public void silence(String kind, Duration time) {
        rows.computeIfPresent(
                kind, (any, row) -> new Row(row.active(), clock.instant().plus(time)));
    }

    @Override
    public Map<String, State> states() {
        return rows.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        row -> new State(
                                row.getValue().active(),
                                Duration.between(row.getValue().until(), clock.instant()))));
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
