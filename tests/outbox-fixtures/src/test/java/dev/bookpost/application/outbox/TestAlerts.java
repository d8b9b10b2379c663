package dev.bookpost.application.outbox;

import dev.bookpost.application.outbox.internal.alerts.AlertPoster;
import dev.bookpost.application.outbox.internal.alerts.OperatorAlerts;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.OutboxStore;
import java.time.InstantSource;

/** Checks for alerts when the test says so, instead of in the background. */
public final class TestAlerts {

    private TestAlerts() {}

    /** Returns the checks of one process, which has not stalled. */
    public static OperatorAlerts of(OutboxStore store, AlertChannel channel, InstantSource clock) {
        return new OperatorAlerts(store, store.alerts(), () -> false, new AlertPoster(channel, clock), clock);
    }
}
