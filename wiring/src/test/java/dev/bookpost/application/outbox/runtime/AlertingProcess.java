package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.alerts.AlertChecks;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Gives the simulation the alerts of one process, with the schedule that the runtime uses. */
public final class AlertingProcess {
    private final AlertChecks checks;

    public AlertingProcess(OutboxStore store, AlertChannel webhook, Duration poll, InstantSource clock) {
        checks = new AlertChecks(
                store, () -> false, new AlertPoster(webhook, clock), endExpired(store, mail -> onNews()), poll, clock);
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
