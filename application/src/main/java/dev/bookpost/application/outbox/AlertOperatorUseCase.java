package dev.bookpost.application.outbox;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.AlertRepository;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.OutboxActivity;
import dev.bookpost.domain.outbox.OutboxStore;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator once when sending stops or emails die, and once when that is over. Call it every few seconds. */
@NullMarked
public final class AlertOperatorUseCase {

    private static final Logger log = LoggerFactory.getLogger(AlertOperatorUseCase.class);

    /** A change must last this long, so that a restart or a single dropped connection alerts nobody. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(30);

    static final String STOPPED = "stopped";

    private static final Duration QUIET_AFTER_DEATH = Duration.ofMinutes(15);
    private static final Duration SENT_RECENTLY = Duration.ofMinutes(1);
    private static final Duration REPOST_WITHIN = Duration.ofMinutes(1);

    private final Function<Instant, OutboxActivity> activitySince;
    private final Supplier<List<ProviderStatus>> providers;
    private final Supplier<DelayedEmails> delayed;
    private final Instant startedAt;
    private final FailoverAlerts failover = new FailoverAlerts();
    private final BooleanSupplier isStalled;
    private final AlertRepository alerts;
    private final AlertChannel channel;
    private final InstantSource clock;
    private boolean stopped;
    private Instant changedAt;
    private Instant checkedAt;
    private @Nullable Instant databaseFailingSince;
    private Instant postFailedAt = Instant.EPOCH;
    private boolean isConfirmingChange;
    private volatile Instant calmUntil = Instant.MIN;
    private boolean databaseAlertSent;
    private boolean stallAlertSent;

    /**
     * Takes a function that reads {@link MailDesk#overview} in a transaction.
     *
     * @deprecated This reports neither a failover nor a stalled dispatcher. Use
     *     {@link #AlertOperatorUseCase(OutboxStore, BooleanSupplier, AlertChannel, InstantSource)}.
     */
    @Deprecated(since = "0.5")
    public AlertOperatorUseCase(
            Function<Instant, MailDesk.Overview> overviewSince,
            AlertRepository alerts,
            AlertChannel channel,
            InstantSource clock) {
        this(
                overviewSince.andThen(OutboxActivity::of),
                List::of,
                () -> DelayedEmails.NONE,
                () -> false,
                alerts,
                channel,
                clock);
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
        this(store::activitySince, store::providers, store::delayed, isStalled, alerts, channel, clock);
    }

    private AlertOperatorUseCase(
            Function<Instant, OutboxActivity> activitySince,
            Supplier<List<ProviderStatus>> providers,
            Supplier<DelayedEmails> delayed,
            BooleanSupplier isStalled,
            AlertRepository alerts,
            AlertChannel channel,
            InstantSource clock) {
        this.activitySince = activitySince;
        this.providers = providers;
        this.isStalled = isStalled;
        this.alerts = alerts;
        this.channel = channel;
        this.clock = clock;
        changedAt = clock.instant();
        startedAt = changedAt;
        checkedAt = changedAt;
        this.delayed = delayed;
    }

    /** Sends the alerts that are due. One that cannot be delivered is tried again by a later call. */
    public synchronized void check() {
        check(STABLE_AFTER);
    }

    /** Checks once more before the process ends. One that has run only briefly cannot wait to see whether a problem lasts. */
    public synchronized void checkAtExit() {
        check(clock.instant().isBefore(startedAt.plus(DelayedEmails.AFTER)) ? Duration.ZERO : STABLE_AFTER);
    }

    /** Whether the last check found no due email and nothing to announce by now, so that the next one can wait for news. */
    public boolean isCalm() {
        return clock.instant().isBefore(calmUntil);
    }

    private void check(Duration stableAfter) {
        calmUntil = Instant.MIN;
        Instant now = clock.instant();
        OutboxActivity activity;
        try {
            activity = activitySince.apply(now.minus(SENT_RECENTLY));
        } catch (RuntimeException e) {
            // Processes cannot agree on anything without the database, so each of them reports this.
            databaseFailingSince = requireNonNullElse(databaseFailingSince, now);
            if (!databaseAlertSent && !now.isBefore(databaseFailingSince.plus(STABLE_AFTER))) {
                databaseAlertSent = post("Email sending has stopped: the database is unavailable.");
            }
            return;
        }
        databaseFailingSince = null;
        if (databaseAlertSent) {
            databaseAlertSent = !post("The database is available again.");
        }
        checkThisProcess();
        checkSending(activity, now, stableAfter);

        Instant nextChange = checkDeaths(activity, now);
        failover.check(providers.get(), activity.sent() > 0, now)
                .forEach(alert -> announce(alert.kind(), alert.active(), alert.message()));
        new DelayAlerts(alerts, this::post).check(delayed.get(), activity, stopped && stableAfter.isPositive(), now);
        checkedAt = now;
        calmUntil = endOfCalm(activity, now, nextChange);
    }

    private Instant endOfCalm(OutboxActivity activity, Instant now, Instant nextChange) {
        MailDesk.Stats stats = activity.stats();
        boolean hasProblem = !stats.paused() && (stopped || stats.due() + stats.sending() + stats.published() > 0);
        boolean hasUnsentAlert = now.isBefore(postFailedAt.plus(REPOST_WITHIN));
        if (hasProblem || hasUnsentAlert || isConfirmingChange || failover.isConfirmingChange()) {
            return Instant.MIN;
        }
        boolean mayBecomeDelayed = !stats.paused() && activity.waiting() > 0;
        return mayBecomeDelayed ? now.plus(STABLE_AFTER) : nextChange;
    }

    /** Needs no reservation, because it is about one process, and the database may be refusing writes. */
    private void checkThisProcess() {
        boolean stalled = isStalled.getAsBoolean();
        String message = stalled
                ? "A dispatcher has made no progress for a minute, although emails are waiting. See its log."
                : "The dispatcher is no longer stalled.";
        if (stalled != stallAlertSent && post(message)) {
            stallAlertSent = stalled;
        }
    }

    private void checkSending(OutboxActivity activity, Instant now, Duration stableAfter) {
        isConfirmingChange = false;
        if (activity.stats().paused()) {
            return; // an operator did this, and it hides whether sending would work
        }
        Optional<String> cause = Optional.ofNullable(causeOfStop(activity));
        if (stopped != cause.isPresent()) {
            stopped = cause.isPresent();
            changedAt = now;
        }
        boolean mayBeStarting = activity.stats().relay().state() == RelayState.UNKNOWN
                || (stopped && activity.stats().relay().state().isUp());
        if (now.isBefore(changedAt.plus(mayBeStarting ? STABLE_AFTER : stableAfter))) {
            isConfirmingChange = activity.sent() > 0; // a recovery may be due
            return;
        }
        if (cause.isPresent()) {
            int queued = activity.waiting();
            announce(STOPPED, true, "Email sending has stopped: " + cause.get() + ". Queued emails: " + queued + ".");
        } else if (activity.sent() > 0) { // an idle sender has not shown that it works
            announce(STOPPED, false, "Email sending has recovered.");
        }
    }

    private static @Nullable String causeOfStop(OutboxActivity activity) {
        return switch (activity.stats().relay().state()) {
            case UNKNOWN -> "no dispatcher is running";
            case UNREACHABLE -> "the mail server is unreachable";
            case NOT_ENCRYPTED -> "the connection to the mail server cannot be encrypted";
            case PASSWORD_REFUSED -> "the mail server rejects the credentials";
            case SENDER_REFUSED -> "the mail server rejects the sender address";
            case REJECTING -> activity.waiting() > 0 ? "the mail server rejects every email" : null;
            case QUOTA_EXCEEDED -> "the sending quota is used up";
            case KAFKA_UNAVAILABLE -> "Kafka is unavailable";
            case KEY_MISSING -> "some emails were encrypted with another BOOKPOST_SECRET_KEY";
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

    /** Returns when the alert will be over, if no more emails die. */
    private Instant checkDeaths(OutboxActivity activity, Instant now) {
        Instant lastDeath = activity.lastDeath();
        if (lastDeath != null && (lastDeath.isAfter(now.minus(QUIET_AFTER_DEATH)) || lastDeath.isAfter(checkedAt))) {
            int dead = activity.stats().dead();
            announce("dead", true, "Some emails failed and will not be retried. Dead emails: " + dead + ".");
            return lastDeath.plus(QUIET_AFTER_DEATH);
        }
        announce("dead", false, "Recovered: there are no new dead emails.");
        return Instant.MAX;
    }

    private void announce(String kind, boolean active, String message) {
        if (alerts.reserve(kind, active) && post(message)) {
            alerts.confirm(kind, active);
        }
    }

    private boolean post(String message) {
        Instant earlierFailure = postFailedAt;
        postFailedAt = clock.instant(); // until it has succeeded, because a channel may throw anything
        try {
            channel.post(message);
            postFailedAt = earlierFailure;
            return true;
        } catch (IOException e) {
            log.warn("Could not deliver an alert, and will retry: {}", e.getMessage());
            return false;
        }
    }
}
