package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.internal.OutboxRuntime;
import dev.bookpost.domain.outbox.OutboxStore;
import dev.bookpost.metrics.outbox.internal.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/** Publishes the outbox's metrics to Micrometer, under the same names as the Bookpost service. */
@NullMarked
public final class OutboxMetrics {

    private final MeterRegistry registry;

    /** Takes the application's registry. */
    public OutboxMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    DispatchObserver observe(OutboxRuntime runtime, OutboxStore store, InstantSource clock) {
        return new MicrometerMetrics(registry, runtime, store.bounces(), clock);
    }
}
