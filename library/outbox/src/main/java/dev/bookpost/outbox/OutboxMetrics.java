package dev.bookpost.outbox;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.runtime.RuntimeHealth;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.metrics.outbox.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/**
 * Publishes the size of the queue, the outcomes of attempts and the time from commit to send to Micrometer. The meters'
 * names start with {@code bookpost}, and are the same as in the Bookpost service. Give it to
 * {@link MailOutboxBuilder#metrics}; the Spring Boot starter does that itself. It needs {@code micrometer-core}.
 */
@NullMarked
public final class OutboxMetrics {

    private final MeterRegistry registry;

    /** Creates metrics that are added to this registry when the outbox is built. */
    public OutboxMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    DispatchObserver observe(RuntimeHealth health, OutboxStore store, InstantSource clock) {
        return new MicrometerMetrics(registry, health, store.bounces(), clock);
    }
}
