package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.OperatorAlerts;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.InstantSource;

/** Checks for alerts when the test says so, instead of in the background. */
public final class TestAlerts {

    private TestAlerts() {}

    /** Returns the checks of one process, which has not stalled. */
    public static OperatorAlerts of(OutboxStore store, AlertChannel channel, InstantSource clock) {
        return new OperatorAlerts(store, store.alerts(), () -> false, new AlertPoster(channel, clock), clock);
    }
}
