package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.alerts.AlertChecks;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.FloodAlert;
import dev.bookpost.application.outbox.alerts.RestoreAlert;
import dev.bookpost.application.outbox.alerts.WriteAlert;
import dev.bookpost.application.outbox.bounces.ReadBouncesUseCase;
import dev.bookpost.application.outbox.bounces.WatchedMailbox;
import dev.bookpost.application.outbox.events.EventListeners;
import dev.bookpost.application.outbox.origins.OriginClaims;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.application.outbox.writefailures.WriteWatch;
import dev.bookpost.domain.outbox.runtime.Batches;
import dev.bookpost.domain.outbox.runtime.WriteFailure;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Schedules everything that the outbox does periodically, apart from polling for emails. Each task has a period, a condition that must
 * not block, and its work. The condition is what keeps an idle outbox from running statements.
 *
 * <p>To add a task, add a method here and call it from {@code OutboxRuntime.start}. Tasks stop in the reverse order of those calls.
 */
@NullMarked
record PeriodicTasks(Running running, OutboxStore store, WorkTracker work, OutboxOptions options, InstantSource clock) {

    private static final Duration RETENTION_PERIOD = Duration.ofHours(1);
    private static final Duration PARKING_PERIOD = Duration.ofSeconds(2);
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(5);

    /** Parks the later emails of long groups, so that claims do not have to skip them. */
    void parkLongGroups() {
        running.everyUntilShutdown(
                PARKING_PERIOD,
                work::mayNeedParking,
                () -> Batches.repeatWhile(() -> !work.isIdle() && store.parkLongGroups()));
    }

    void logStalls(RuntimeHealth health) {
        running.everyUntilShutdown(CHECK_PERIOD, health::isStallCheckDue, health::checkForStall);
    }

    void alertOnFloods(FloodAlert floods) {
        running.everyUntilShutdown(CHECK_PERIOD, floods::isDue, floods::checkIfDue);
    }

    void applyRetention(Retention retention, boolean sendsEmails) {
        running.everyUntilShutdown(
                Collections.max(List.of(RETENTION_PERIOD, options.dispatching().poll())),
                () -> true,
                () -> retention.apply(sendsEmails, work.mayHaveFreeEvents()));
    }

    void adoptEvents(EventListeners listeners, OriginClaims claims) {
        running.everyUntilShutdown(
                CHECK_PERIOD, () -> work.isAdoptionDue(clock.instant()), () -> listeners.adopt(claims.rule()));
    }

    void readBounces(OutboxAdapters.Mailbox mailbox, AlertChecks alerts) {
        ReadBouncesUseCase read = new ReadBouncesUseCase(
                new WatchedMailbox(mailbox.source(), work::onNews, alerts::onMailboxFailure, clock),
                mailbox.recordBounce(),
                store.mailboxStatus());
        running.everyUntilShutdown(options.bouncePoll(), () -> true, read::run);
    }

    /**
     * The checks pause while the database is read-only, or answers only reads. They could record nothing, and dispatchers can write no
     * heartbeats, so they would report that no dispatcher is running.
     */
    void alertOnProblems(AlertChecks alerts, WriteWatch writes, RuntimeHealth health) {
        running.add(alerts); // closing it makes a last check, while the dispatchers still report their state
        running.every(
                CHECK_PERIOD,
                () -> work.isAlertCheckDue() && !writes.isFailingWith(WriteFailure.Cause.READ_ONLY),
                () -> {
                    if (!writes.isFailingWith(WriteFailure.Cause.WRITES_HANG)
                            || health.stats().isEmpty()) {
                        work.checkAlerts();
                    }
                });
    }

    void alertOnWriteFailures(WriteWatch writes, RuntimeHealth health, AlertPoster poster) {
        WriteAlert alert = new WriteAlert(writes::failure, () -> health.stats().isPresent(), poster, clock);
        running.everyUntilShutdown(CHECK_PERIOD, alert::isDue, alert::check);
    }

    void alertOnRestores(OperatorTransactions transactions, RestoreCheck restores, AlertPoster poster) {
        RestoreAlert alert = new RestoreAlert(transactions, restores::restoredAt, store.alerts(), poster, clock);
        running.every(CHECK_PERIOD, alert::isDue, alert::check);
    }
}
