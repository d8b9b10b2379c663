package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.bounces.ReceiveEventsUseCase;
import dev.bookpost.application.outbox.bounces.RecordEventUseCase;
import dev.bookpost.application.outbox.bounces.WebhookWatch;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Stores what arrives at the webhooks, and tells the alerts of it. */
@NullMarked
record WebhookRecorder(RecordEventUseCase recordEvent, WebhookWatch watch, Runnable onBounce)
        implements ReceiveEventsUseCase.Recorder {

    @Override
    public List<DeliveryEvent> record(String provider, List<DeliveryEvent> events) {
        List<DeliveryEvent> ignored = recordEvent.record(provider, events);
        watch.onEvents(provider);
        if (bouncesAmong(events) > bouncesAmong(ignored)) {
            onBounce.run();
        }
        return ignored;
    }

    private static long bouncesAmong(List<DeliveryEvent> events) {
        return events.stream()
                .filter(event -> event.type().bounce() != BounceType.NONE)
                .count();
    }

    @Override
    public void onRefusal(String provider) {
        watch.onRefusal(provider);
    }
}
