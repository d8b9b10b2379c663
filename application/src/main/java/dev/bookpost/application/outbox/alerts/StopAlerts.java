package dev.bookpost.application.outbox.alerts;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.health.Impact;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.replies.AccountProblem;
import dev.bookpost.domain.outbox.replies.NoServer;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells the operator when sending stops or a pause is forgotten, daily while that lasts, and what was lost when it recovers.
 *
 * <p>A limit on one sender or recipient looks like a stop until someone else's email is accepted. After the recovery from
 * such a stop, a quota or a refusal is not called a stop again for a day, as long as emails from before the recovery are
 * still waiting. The next report counts all delayed emails instead, so "recovered" is corrected within an hour.
 */
@NullMarked
final class StopAlerts {
    /** A change must last this long, so that a restart or a single dropped connection alerts nobody. */
    static final Duration STABLE_AFTER = Duration.ofSeconds(30);

    static final Duration SENT_RECENTLY = Duration.ofMinutes(1);

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    /** The states that a limit on one sender or recipient also causes, until someone else's email is accepted. */
    private static final Set<RelayState> MAY_CONCERN_ONE_PARTY = EnumSet.of(
            RelayState.QUOTA_EXCEEDED, RelayState.SENDER_REFUSED, RelayState.REJECTING, RelayState.THROTTLED);

    private static final String STOPPED = "stopped";
    private static final String PAUSED = "paused";
    private static final String REMINDER = "reminder";
    private static final String STOPPED_AT = "stopped:since";
    private static final String RECOVERED_AT = "stopped:recovered-at";

    private final AlertLog alertLog;
    private final Function<Instant, Losses> lossesAfter;
    private final Function<Stats, Impact> impactOf;
    private final FailingProcessAlert failingProcess;
    private boolean isStopped;
    private boolean isHidingStop;
    private boolean mayConcernOneParty;
    private Instant changedAt;
    private boolean isConfirmingChange;
    private boolean hasSentSinceStop;
    private long lastWaiting;

    StopAlerts(
            AlertLog alertLog, Function<Instant, Losses> lossesAfter, Function<Stats, Impact> impactOf, Instant now) {
        this.alertLog = alertLog;
        this.lossesAfter = lossesAfter;
        this.impactOf = impactOf;
        failingProcess = new FailingProcessAlert(alertLog);
        changedAt = now;
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Whether the last check held back an alert, to see whether its change lasts. */
    boolean isConfirmingChange() {
        return isConfirmingChange;
    }

    /** Whether the operator was last told that sending has stopped. */
    boolean isAnnounced() {
        return alertLog.isActive(STOPPED);
    }

    /** Whether the operator knows of a stop that began within the last hour. */
    boolean isRecentlyAnnounced(Instant now) {
        return alertLog.isActive(STOPPED)
                && now.isBefore(alertLog.time(STOPPED_AT).plus(HOUR));
    }

    /** Returns when the last recovery was announced, if its limit is back and is not called a stop. */
    Optional<Instant> outdatedRecovery() {
        return isHidingStop ? Optional.of(alertLog.time(RECOVERED_AT)) : Optional.empty();
    }

    /** Takes the origins whose due emails nobody claims. */
    void check(OutboxActivity activity, List<WaitingOrigin> unclaimed, Instant now, Duration stableAfter) {
        isConfirmingChange = false;
        if (activity.stats().paused()) { // an operator did this, and it hides whether sending would work
            checkPause(activity, now);
            return;
        }
        alertLog.forget(PAUSED);
        isHidingStop = isSameLimitAgain(activity, now) && causeOfStop(activity) != null;
        String cause = isHidingStop ? null : confirmedCause(activity, now);
        if (isStopped != (cause != null)) {
            isStopped = cause != null;
            changedAt = now;
        }
        noteStart(now);
        noteSends(activity);
        RelayState state = activity.stats().relay().state();
        boolean mayBeStarting = state == RelayState.UNKNOWN || (isStopped && state.isUp());
        if (now.isBefore(changedAt.plus(mayBeStarting ? STABLE_AFTER : stableAfter))) {
            isConfirmingChange = hasSent(activity); // a recovery may be due
        } else if (cause != null) {
            mayConcernOneParty = MAY_CONCERN_ONE_PARTY.contains(state);
            announceStop(explain(cause, activity.stats().relay()) + queued(activity));
        } else if (hasSent(activity) && alertLog.announce(STOPPED, false, () -> recovery(activity, unclaimed))) {
            // Only after a send, because an idle sender has not shown that it works.
            noteRecovery(now);
        }
    }

    /** Returns why sending has stopped, or null if a new email would be sent. */
    private @Nullable String confirmedCause(OutboxActivity activity, Instant now) {
        String cause = causeOfStop(activity);
        if (cause == null) {
            return null;
        }
        Impact impact = impactOf.apply(activity.stats());
        if (isAnnounced()) {
            failingProcess.reset();
        } else if (impact == Impact.ONE_PROCESS
                && !MAY_CONCERN_ONE_PARTY.contains(activity.stats().relay().state())) {
            failingProcess.onFailure(cause, now);
        }
        return impact == Impact.ALL_EMAILS ? cause : null;
    }

    /**
     * If one process sends the whole backlog, another still shows the stop for two minutes, and by then no send is recent. Early
     * in a stop, a recent send may be from before it.
     */
    private void noteSends(OutboxActivity activity) {
        boolean isAfterStop = alertLog.ageOf(STOPPED).plus(STABLE_AFTER).compareTo(SENT_RECENTLY) > 0;
        boolean isUnchanged = activity.waiting() == lastWaiting; // otherwise, the stop may be back
        hasSentSinceStop = isAfterStop && (activity.sent() > 0 || (hasSentSinceStop && isUnchanged));
        lastWaiting = activity.waiting();
    }

    private boolean hasSent(OutboxActivity activity) {
        return activity.sent() > 0 || hasSentSinceStop;
    }

    /** A limit that follows another kind of stop, as when the backlog of an outage uses up the quota, is a new stop. */
    private void noteRecovery(Instant now) {
        alertLog.set(Map.of(RECOVERED_AT, mayConcernOneParty ? AlertLog.asValue(now) : 0L, STOPPED_AT, 0L));
    }

    private void checkPause(OutboxActivity activity, Instant now) {
        Duration length = Duration.between(requireNonNullElse(activity.stats().pausedSince(), now), now);
        if (activity.waiting() == 0 || length.compareTo(HOUR) < 0) {
            return;
        }
        alertLog.announce(PAUSED, true, () -> "Email sending has been paused for over an hour." + queued(activity));
        if (alertLog.ageOf(PAUSED).compareTo(DAY) >= 0) {
            alertLog.postAtMostEvery(DAY, REMINDER, "Email sending is still paused." + queued(activity));
        }
    }

    /** Emails that are refused before and after others were accepted have a problem of their own, which the reports cover. */
    private boolean isSameLimitAgain(OutboxActivity activity, Instant now) {
        Duration sinceRecovery = Duration.between(alertLog.time(RECOVERED_AT), now);
        return MAY_CONCERN_ONE_PARTY.contains(activity.stats().relay().state())
                && sinceRecovery.compareTo(DAY) < 0
                && activity.oldestWaitingSeconds() >= sinceRecovery.toSeconds();
    }

    /** The first emails can die before the failure is recognised as a stop. An earlier release may have announced it. */
    private void noteStart(Instant now) {
        if (!isStopped && !alertLog.isActive(STOPPED)) {
            alertLog.set(STOPPED_AT, Instant.EPOCH);
        } else if (alertLog.value(STOPPED_AT) == 0) {
            alertLog.set(STOPPED_AT, now.minus(SENT_RECENTLY).minus(alertLog.ageOf(STOPPED)));
        }
    }

    /** Returns the cause as the end of a sentence. A known problem with the account says more than the state, and has a remedy. */
    private static String explain(String cause, Relay relay) {
        return AccountProblem.of(relay)
                .map(AccountProblem::describe)
                .map(text -> text.replaceFirst("^The ", "the "))
                .orElse(cause + ".");
    }

    private void announceStop(String cause) {
        alertLog.announce(STOPPED, true, () -> "Email sending has stopped: " + cause);
        if (alertLog.ageOf(STOPPED).compareTo(DAY) >= 0) {
            alertLog.postAtMostEvery(DAY, REMINDER, "Email sending is still stopped: " + cause);
        }
    }

    private String recovery(OutboxActivity activity, List<WaitingOrigin> unclaimed) {
        Instant since = alertLog.time(STOPPED_AT);
        Optional<Losses> losses =
                since.equals(Instant.EPOCH) ? Optional.empty() : Optional.of(lossesAfter.apply(since));
        String news = unclaimed.isEmpty()
                ? "Email sending has recovered."
                : "Only some emails are being sent. The others wait for a sender that is not running: "
                        + unclaimed.getFirst().description() + ".";
        return news
                + losses.map(lost -> " " + new ReportText().lost(lost).sentence(since))
                        .orElse("")
                + (activity.waiting() > 0 ? queued(activity) : "");
    }

    private static String queued(OutboxActivity activity) {
        return " Queued emails: " + activity.waiting() + ".";
    }

    private static @Nullable String causeOfStop(OutboxActivity activity) {
        return switch (activity.stats().relay().state()) {
            case UNKNOWN -> "no dispatcher is running";
            case UNREACHABLE ->
                NoServer.isReportedBy(activity.stats().relay())
                        ? "no mail server is configured"
                        : "the mail server is unreachable";
            case NOT_ENCRYPTED -> "the connection to the mail server cannot be encrypted";
            case PASSWORD_REFUSED -> "the mail server rejects the credentials";
            case SENDER_REFUSED -> "the mail server rejects the sender address";
            case REJECTING -> activity.waiting() > 0 ? "the mail server rejects every email" : null;
            case QUOTA_EXCEEDED -> "the sending quota is used up";
            case KAFKA_UNAVAILABLE -> "Kafka is unavailable";
            case KEY_MISSING -> "some emails were encrypted with a different secret-key";
            case THROTTLED -> causeOfDelay(activity, activity.oldestWaitingSeconds());
            case REACHABLE -> causeOfDelay(activity, activity.stats().oldestDueSeconds());
        };
    }

    private static @Nullable String causeOfDelay(OutboxActivity activity, int waitedSeconds) {
        if (activity.sent() > 0 || waitedSeconds <= SENT_RECENTLY.toSeconds()) {
            return null;
        }
        boolean waitsInKafka =
                activity.stats().published() > 0 && activity.stats().sending() == 0;
        return waitsInKafka ? "no consumer is reading from Kafka" : "nothing was sent in the last minute";
    }
}
