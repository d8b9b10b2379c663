package dev.bookpost.metrics.outbox;

import dev.bookpost.application.outbox.runtime.RuntimeHealth;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that the gauges need from the database. A part that cannot be read is empty, and the others still show. */
@NullMarked
record GaugeValues(
        Stats stats,
        Optional<DelayedEmails> delayed,
        List<ProviderStatus> providers,
        Map<BounceType, Integer> bounces,
        boolean isStalled) {
    static final List<BounceType> BOUNCE_TYPES = List.of(BounceType.HARD, BounceType.SOFT, BounceType.COMPLAINT);

    private static final Logger log = LoggerFactory.getLogger(GaugeValues.class);

    /** Throws if the statistics cannot be read, so that an outage costs one wait for a connection. {@link RuntimeHealth} logs why. */
    static GaugeValues read(RuntimeHealth health, BounceRepository bounces) {
        return new GaugeValues(
                health.stats().orElseThrow(), health.delayed(), health.providers(), count(bounces), health.isStalled());
    }

    private static Map<BounceType, Integer> count(BounceRepository bounces) {
        Map<BounceType, Integer> counts = new EnumMap<>(BounceType.class);
        try {
            BOUNCE_TYPES.forEach(type -> counts.put(type, bounces.count(type)));
        } catch (RuntimeException e) {
            log.debug("Could not count the bounces", e);
        }
        return counts;
    }
}
