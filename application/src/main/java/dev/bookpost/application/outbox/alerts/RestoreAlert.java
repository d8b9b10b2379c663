package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.restore.DetectedRestore;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator once about each restore. The process that records one may have no alert channel, or may not be sending, so any
 * process with a channel does this when it learns of it. A sender without a channel only logs the alert. It stores that under another name, so
 * that a restart does not log it again, and a process with a channel still posts it.
 */
@NullMarked
public final class RestoreAlert {

    /** A channel that is added later has no use for an old restore, unless its emails are still waiting. */
    private static final Duration IS_NEWS_FOR = Duration.ofDays(1);

    private final OperatorTransactions transactions;
    private final Supplier<Optional<Instant>> restoredAt;
    private final String kind;
    private final String announced;
    private final AlertLog alertLog;
    private final InstantSource clock;
    private volatile Optional<Instant> handled = Optional.empty();

    /** Takes what this process knows of the latest restore without asking the database. */
    public RestoreAlert(
            OperatorTransactions transactions,
            Supplier<Optional<Instant>> restoredAt,
            AlertRepository alerts,
            AlertPoster poster,
            InstantSource clock) {
        this.transactions = transactions;
        this.restoredAt = restoredAt;
        this.clock = clock;
        kind = poster.hasChannel() ? "restored" : "restore-logged";
        announced = kind + ":announced";
        alertLog = new AlertLog(alerts, poster, clock, LoggerFactory.getLogger(RestoreAlert.class));
    }

    /** Whether there is a restore that may not have been announced. It does not block. */
    public boolean isDue() {
        return !restoredAt.get().equals(handled);
    }

    /** Posts the alert, unless some process has. If it is not delivered, it stays due. */
    public void check() {
        Optional<Instant> known = restoredAt.get();
        alertLog.refresh();
        boolean isHandled = transactions
                .manage(repository -> read(repository.restores()))
                .filter(this::isNews)
                .map(this::announce)
                .orElse(true);
        if (isHandled) {
            handled = known;
        }
    }

    private record Restore(Instant restoredAt, int setAside, int stillQueued) {}

    private static Optional<Restore> read(RestoreRepository restores) {
        return restores.setAside()
                .map(latest -> new Restore(latest.restoredAt(), latest.emails(), restores.countStillQueued()));
    }

    private boolean isNews(Restore restore) {
        return alertLog.value(announced) != AlertLog.asValue(restore.restoredAt())
                && (restore.setAside() + restore.stillQueued() > 0
                        || restore.restoredAt().plus(IS_NEWS_FOR).isAfter(clock.instant()));
    }

    private boolean announce(Restore restore) {
        String message = "The database was restored from a backup. "
                + DetectedRestore.advice(
                        ReportText.number(restore.setAside()), ReportText.number(restore.stillQueued()));
        boolean isPosted = alertLog.reserve(kind) && alertLog.post(message);
        if (isPosted) {
            alertLog.set(announced, restore.restoredAt());
        }
        return isPosted;
    }
}
