package dev.bookpost.application.outbox;

import dev.bookpost.application.outbox.internal.alerts.AlertPoster;
import dev.bookpost.application.outbox.internal.alerts.OperatorAlerts;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.AlertRepository;
import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.OutboxStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the operator when sending stops or fails over, and reports the emails that are delayed, dead or expired. Call it every
 * few seconds.
 */
@NullMarked
public final class AlertOperatorUseCase {

    private final OperatorAlerts delegate;

    /**
     * Takes a function that reads {@link OperatorRepository#overview} in a transaction.
     *
     * @deprecated This reports neither a failover nor a stalled dispatcher. Use
     *     {@link #AlertOperatorUseCase(OutboxStore, BooleanSupplier, AlertChannel, InstantSource)}.
     */
    @Deprecated(since = "0.5")
    public AlertOperatorUseCase(
            Function<Instant, OperatorRepository.Overview> overviewSince,
            AlertRepository alerts,
            AlertChannel channel,
            InstantSource clock) {
        delegate = new OperatorAlerts(overviewSince, alerts, new AlertPoster(channel, clock), clock);
    }

    /** Takes the store, and a check of whether this process has stopped sending for no known reason. */
    public AlertOperatorUseCase(
            OutboxStore store, BooleanSupplier isStalled, AlertChannel channel, InstantSource clock) {
        this(store, store.alerts(), isStalled, channel, clock);
    }

    /** Remembers what was announced somewhere other than in the store. */
    public AlertOperatorUseCase(
            OutboxStore store,
            AlertRepository alerts,
            BooleanSupplier isStalled,
            AlertChannel channel,
            InstantSource clock) {
        delegate = new OperatorAlerts(store, alerts, isStalled, new AlertPoster(channel, clock), clock);
    }

    /** Sends the alerts that are due. One that cannot be delivered is tried again by a later call. */
    public synchronized void check() {
        delegate.check();
    }

    /** Checks once more before the process ends. One that has run only briefly cannot wait to see whether a problem lasts. */
    public synchronized void checkAtExit() {
        delegate.checkAtExit();
    }

    /** Whether the last check found no due email and nothing to announce by now, so that the next one can wait for news. */
    public boolean isCalm() {
        return delegate.isCalm();
    }

    /** Whether the last check could not read the database. */
    public boolean isDatabaseFailing() {
        return delegate.isDatabaseFailing();
    }

    /** Whether a report that the last check had to hold back can now be made. */
    public boolean isReportDue() {
        return delegate.isReportDue();
    }
}
