package dev.bookpost.application.outbox.alerts;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.Impact;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator when sending stops or fails over, and reports the emails that are delayed or lost. Call it every
 * few seconds.
 */
@NullMarked
public final class OperatorAlerts {

    private static final Logger log = LoggerFactory.getLogger(OperatorAlerts.class);

    private final OutboxStore store;
    private final BooleanSupplier isStalled;
    private final InstantSource clock;
    private final Instant startedAt;
    private final AlertPoster poster;
    private final AlertLog alertLog;
    private final StopAlerts stops;
    private final FailoverAlerts failover = new FailoverAlerts();
    private final ProblemReports reports;
    private volatile @Nullable Instant databaseFailingSince;
    private volatile Instant calmUntil = Instant.MIN;
    private volatile Instant reportDueAt = Instant.MAX;
    private boolean databaseAlertSent;
    private boolean stallAlertSent;

    /** Takes where to remember what was announced, and a check of whether this process has stalled. */
    public OperatorAlerts(
            OutboxStore store,
            AlertRepository alerts,
            BooleanSupplier isStalled,
            AlertPoster poster,
            InstantSource clock) {
        this.store = store;
        this.isStalled = isStalled;
        this.clock = clock;
        startedAt = clock.instant();
        this.poster = poster;
        alertLog = new AlertLog(alerts, poster, clock, log);
        stops = new StopAlerts(
                alertLog,
                since -> store.readProblems(problems -> Losses.since(problems, since)),
                stats -> store.readProblems(problems -> Impact.of(stats, problems)),
                startedAt);
        reports = new ProblemReports(alertLog);
    }

    /** Sends the alerts that are due, and returns whether any email is due. An alert that fails is tried again by a later call. */
    public synchronized boolean check() {
        return check(StopAlerts.STABLE_AFTER, false);
    }

    /** Checks once more before the process ends. One that has run only briefly cannot wait to see whether a problem lasts. */
    public synchronized void checkAtExit() {
        check(
                clock.instant().isBefore(startedAt.plus(DelayedEmails.AFTER)) ? Duration.ZERO : StopAlerts.STABLE_AFTER,
                true);
    }

    /** Reports what the last sends have lost, and the unsent emails if no process is left to send them. */
    synchronized void checkAfterLastSend() {
        Instant now = clock.instant();
        OutboxActivity activity = readActivity(now);
        if (activity == null) {
            return;
        }
        alertLog.refresh();
        boolean isExplained = activity.stats().paused() || (stops.isStopped() && stops.isAnnounced());
        if (!isExplained) { // first, because the next process can still make the report
            new ExitAlert(store, alertLog).check(activity, reports.knownDelays());
        }
        checkProblems(activity, now, true);
    }

    /** Whether the last check found no unsent email and nothing to announce. */
    boolean hasNothingLeft() {
        return calmUntil.equals(Instant.MAX);
    }

    /** Runs a further alert's check with this one's log, so that they share the channel's back-off. */
    synchronized void checkAlso(Consumer<AlertLog> other) {
        other.accept(alertLog);
    }

    /** Whether the last check found no due email and nothing to announce by now, so that the next one can wait for news. */
    public boolean isCalm() {
        return clock.instant().isBefore(calmUntil);
    }

    /** Whether the last check could not read the database. */
    public boolean isDatabaseFailing() {
        return databaseFailingSince != null;
    }

    /** Whether a report that the last check had to hold back can now be made. */
    public boolean isReportDue() {
        return !clock.instant().isBefore(reportDueAt);
    }

    private boolean check(Duration stableAfter, boolean isExiting) {
        calmUntil = Instant.MIN;
        Instant now = clock.instant();
        OutboxActivity activity = readActivity(now);
        if (activity == null) {
            return false;
        }
        reportDueAt = Instant.MAX; // if the channel throws, the usual checks follow
        checkThisProcess();
        alertLog.refresh();
        checkStops(activity, now, stableAfter);
        failover.check(store.providers(), activity.sent() > 0, now)
                .forEach(alert -> alertLog.announce(alert.kind(), alert.active(), alert::message));
        WebhookEvidence.announce(alertLog, now);
        checkProblems(activity, now, isExiting);
        calmUntil = endOfCalm(activity, now);
        return activity.stats().due() > 0 && !activity.stats().paused();
    }

    /** Emails that wait for another origin have an alert of their own, and their delay is no stop of this sender. */
    private void checkStops(OutboxActivity activity, Instant now, Duration stableAfter) {
        Duration late = StopAlerts.SENT_RECENTLY;
        if (activity.stats().paused() || activity.oldestWaitingSeconds() < late.toSeconds()) {
            stops.check(activity, List.of(), now, stableAfter);
            return;
        }
        QueueByOrigin queue = store.queueByOrigin();
        OriginAlert.check(queue, alertLog);
        stops.check(
                queue.explainsWaitOf(late) ? activity.withoutDelay() : activity,
                queue.unclaimedFor(Duration.ofSeconds(1)),
                now,
                stableAfter);
    }

    /** Returns null if the database is unavailable. Processes cannot agree on anything then, so each of them reports it. */
    private @Nullable OutboxActivity readActivity(Instant now) {
        OutboxActivity activity;
        try {
            activity = store.activitySince(now.minus(StopAlerts.SENT_RECENTLY));
        } catch (RuntimeException e) {
            Instant since = requireNonNullElse(databaseFailingSince, now);
            databaseFailingSince = since;
            if (!databaseAlertSent && !now.isBefore(since.plus(StopAlerts.STABLE_AFTER))) {
                databaseAlertSent =
                        alertLog.postWithoutStore("Email sending has stopped: the database is unavailable.");
            }
            return null;
        }
        databaseFailingSince = null;
        if (databaseAlertSent) {
            databaseAlertSent = !alertLog.postWithoutStore("The database is available again.");
        }
        return activity;
    }

    private void checkProblems(OutboxActivity activity, Instant now, boolean isExiting) {
        stops.outdatedRecovery()
                .ifPresent(reports::repeatDelaysUnlessReportedSince); // "recovered" must not be the last word
        DelayedEmails delayed = store.delayed();
        if (activity.sent() > 0
                || delayed.count() == 0) { // in an outage, the count dips whenever an email gets its first try
            reports.limitKnownDelays(delayed.count());
        }
        Instant storeTime = store.readProblems(ProblemRepository::now);
        Optional<Duration> wait = reports.check(store, storeTime, delayed, stops.isRecentlyAnnounced(now), isExiting);
        reportDueAt = wait.map(now::plus).orElse(Instant.MAX);
    }

    private Instant endOfCalm(OutboxActivity activity, Instant now) {
        Stats stats = activity.stats();
        boolean hasProblem =
                !stats.paused() && (stops.isStopped() || stats.due() + stats.sending() + stats.published() > 0);
        if (hasProblem || poster.hasFailedLately() || stops.isConfirmingChange() || failover.isConfirmingChange()) {
            return Instant.MIN;
        }
        boolean mayBecomeDelayed = !stats.paused() && activity.waiting() > 0;
        return mayBecomeDelayed ? now.plus(StopAlerts.STABLE_AFTER) : Instant.MAX;
    }

    /** Needs no reservation, because it is about one process, and the database may be refusing writes. */
    private void checkThisProcess() {
        boolean stalled = isStalled.getAsBoolean();
        String message = stalled
                ? "A dispatcher has made no progress for a minute, although emails are waiting. See its log."
                : "The dispatcher is no longer stalled.";
        if (stalled != stallAlertSent && alertLog.postWithoutStore(message)) {
            stallAlertSent = stalled;
        }
    }
}
