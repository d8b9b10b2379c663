package dev.bookpost.application.outbox.internal;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.internal.alerts.AlertChecks;
import dev.bookpost.application.outbox.internal.alerts.AlertPoster;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.OutboxStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Gives the simulation the alerts of one process, with the schedule that the runtime uses. */
public final class AlertingProcess {
    private final AlertChecks checks;

    public AlertingProcess(OutboxStore store, AlertChannel webhook, Duration poll, InstantSource clock) {
        checks = new AlertChecks(
                store,
                () -> false,
                false,
                new AlertPoster(webhook, clock),
                endExpired(store, mail -> onNews()),
                poll,
                clock);
    }

    /** Returns the runtime's task that ends expired emails. */
    public static Runnable endExpired(OutboxStore store, Consumer<Mail> onWritten) {
        return new ExpiredEmails(store, new WrittenEmails(onWritten, new DispatchObserver() {}))::end;
    }

    public void onNews() {
        checks.onNews();
    }

    public boolean isDue(boolean isIdle) {
        return checks.isDue(isIdle);
    }

    public void check() {
        checks.check();
    }

    public void exit() {
        checks.close();
    }
}
