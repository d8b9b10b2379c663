package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a process checks for alerts: within seconds after news, and then until things are calm. An idle outbox is
 * checked only rarely, for what other processes have done. Without a channel, alerts are logged, and only trouble counts as
 * news, so that a healthy outbox does not pay for them.
 *
 * <p>An idle process with a channel checks every ten minutes, or at each poll if that is rarer. At shutdown, a slow
 * database or channel can hold up the last checks by 15 seconds in all. A process that crashes just after posting an
 * alert can cause that alert to be repeated.
 */
@NullMarked
public final class AlertChecks implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AlertChecks.class);

    /** Long enough for a delay to show, and for an alert to be announced as over. */
    private static final Duration WATCH_FOR = Duration.ofMinutes(20);
    /** A pause, or another process's problem, shows in no email's result here. */
    private static final Duration WITHOUT_NEWS_EVERY = Duration.ofMinutes(10);

    private static final Duration TIME_AT_EXIT = Duration.ofSeconds(5);

    /** Longer, because no later check can make up for it. */
    private static final Duration TIME_AFTER_LAST_SEND = Duration.ofSeconds(10);

    private final OperatorAlerts alerts;
    private final Runnable endExpired;
    private final boolean hasChannel;
    private final Duration poll;
    private final InstantSource clock;
    private volatile boolean isCheckRequested;
    private volatile boolean mayLeaveEmails;
    private volatile Instant watchUntil = Instant.EPOCH;
    private volatile Instant checkedAt;

    /** Takes a task that ends expired emails. */
    public AlertChecks(
            OutboxStore store,
            BooleanSupplier isStalled,
            AlertPoster poster,
            Runnable endExpired,
            Duration poll,
            InstantSource clock) {
        this.endExpired = endExpired;
        this.clock = clock;
        this.poll = poll;
        hasChannel = poster.hasChannel();
        checkedAt = clock.instant();
        if (hasChannel) {
            onNews(); // an earlier process may have left something to report
        }
        AlertRepository alertStates = hasChannel ? store.alerts() : new MemoryAlerts(clock);

        // A stall is logged anyway.
        alerts = new OperatorAlerts(store, alertStates, hasChannel ? isStalled : () -> false, poster, clock);
    }

    /** Takes each email that a dispatcher has written. */
    public void onWritten(Mail mail) {
        MailState state = mail.progress().state();
        if (hasChannel
                || state == MailState.DEAD
                || state == MailState.EXPIRED
                || state == MailState.DISCARDED
                || (state == MailState.PENDING && !mail.log().isEmpty())) {
            onNews();
        }
    }

    /** Makes the next check due, because this process has seen something that may need an alert. */
    public void onNews() {
        watchUntil = clock.instant().plus(WATCH_FOR);
        isCheckRequested = true;
    }

    /** Ask it every few seconds. It does not block. */
    public boolean isDue(boolean isIdle) {
        Instant now = clock.instant();
        if (isCheckRequested || alerts.isReportDue() || (!alerts.isCalm() && now.isBefore(watchUntil))) {
            return true;
        }
        Duration elapsed = Duration.between(checkedAt, now).abs(); // the clock may have been set back
        if (elapsed.compareTo(poll) < 0 || (isIdle && !hasChannel)) {
            return false;
        }
        if (hasChannel && (!isIdle || !alerts.isCalm())) {
            return true;
        }
        return elapsed.compareTo(WITHOUT_NEWS_EVERY) >= 0;
    }

    /** Runs a check, and returns whether it has found due emails. */
    public boolean check() {
        isCheckRequested = false;
        checkedAt = clock.instant();
        if (!alerts.isDatabaseFailing()) { // or each check would wait for it twice
            endExpired.run();
        }
        return alerts.check();
    }

    /** Reports, at most daily, that the bounce mailbox cannot be read. */
    public void onMailboxFailure(String error) {
        String message = "The bounce mailbox cannot be read, so bounces are not being reported. "
                + new Reply(0, error).redacted();
        alerts.checkAlso(alertLog -> alertLog.postAtMostEvery(Duration.ofDays(1), "bounce-mailbox", message));
    }

    /** Checks at shutdown, while the dispatchers still report their state. */
    @Override
    public void close() {
        if (!hasChannel && !clock.instant().isBefore(watchUntil)) {
            return;
        }
        boolean wasDatabaseFailing = alerts.isDatabaseFailing();
        boolean hasFinished = runAtExit(TIME_AT_EXIT, () -> {
            endExpired.run();
            alerts.checkAtExit();
        });
        mayLeaveEmails = hasFinished ? !alerts.hasNothingLeft() : !wasDatabaseFailing;
    }

    /** Checks once more after the dispatchers have stopped, unless {@link #close} found nothing to send or was kept waiting by a known outage. */
    public void afterLastSend() {
        if (mayLeaveEmails) {
            runAtExit(TIME_AFTER_LAST_SEND, alerts::checkAfterLastSend);
        }
    }

    /** Returns whether the check has finished. The store has no time limit of its own, so the check runs on another thread. */
    private static boolean runAtExit(Duration limit, Runnable check) {
        FutureTask<Boolean> task = new FutureTask<>(check, true);
        Thread.ofPlatform().daemon().name("outbox-alerts").start(task);
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            log.warn("Could not check for alerts at shutdown", e.getCause());
        } catch (TimeoutException e) {
            log.warn("A check for alerts at shutdown did not finish within {} seconds", limit.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            task.cancel(true);
        }
        return false;
    }
}
