package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.AlertRepository;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailFlow;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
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

    private static final Duration QUIET_AFTER_DEATH = Duration.ofMinutes(15);
    private static final Duration SENT_RECENTLY = Duration.ofMinutes(1);

    private final Function<Instant, MailDesk.Overview> overviewSince;
    private final AlertRepository alerts;
    private final AlertChannel channel;
    private final InstantSource clock;
    private boolean stopped;
    private Instant changedAt;
    private Instant databaseSeenAt;
    private boolean databaseAlertSent;

    /** Takes a function that reads {@link MailDesk#overview} in a transaction. */
    public AlertOperatorUseCase(
            Function<Instant, MailDesk.Overview> overviewSince,
            AlertRepository alerts,
            AlertChannel channel,
            InstantSource clock) {
        this.overviewSince = overviewSince;
        this.alerts = alerts;
        this.channel = channel;
        this.clock = clock;
        changedAt = clock.instant();
        databaseSeenAt = changedAt;
    }

    /** Sends the alerts that are due. One that cannot be delivered is tried again by a later call. */
    public synchronized void check() {
        Instant now = clock.instant();
        MailDesk.Overview overview;
        try {
            overview = overviewSince.apply(now.minus(SENT_RECENTLY));
        } catch (RuntimeException e) {
            // Processes cannot agree on anything without the database, so each of them reports this.
            if (!databaseAlertSent && now.isAfter(databaseSeenAt.plus(STABLE_AFTER))) {
                databaseAlertSent = post("Email sending has stopped: the database is unavailable.");
            }
            return;
        }
        databaseSeenAt = now;
        if (databaseAlertSent) {
            databaseAlertSent = !post("The database is available again.");
        }
        checkSending(overview, now);
        checkDeaths(overview, now);
    }

    private void checkSending(MailDesk.Overview overview, Instant now) {
        if (overview.stats().paused()) {
            return; // an operator did this, and it hides whether sending would work
        }
        Optional<String> cause = Optional.ofNullable(causeOfStop(overview));
        if (stopped != cause.isPresent()) {
            stopped = cause.isPresent();
            changedAt = now;
        }
        if (now.isBefore(changedAt.plus(STABLE_AFTER))) {
            return;
        }
        if (cause.isPresent()) {
            int queued = overview.waiting();
            announce("stopped", true, "Email sending has stopped: " + cause.get() + ". Queued emails: " + queued + ".");
        } else if (overview.sent() > 0) { // an idle sender has not shown that it works
            announce("stopped", false, "Email sending has recovered.");
        }
    }

    private static @Nullable String causeOfStop(MailDesk.Overview overview) {
        return switch (MailFlow.of(overview)) {
            case FLOWING, PAUSED -> null;
            case NO_DISPATCHER -> "no dispatcher is running";
            case UNREACHABLE -> "the mail server is unreachable";
            case NOT_ENCRYPTED -> "the connection to the mail server cannot be encrypted";
            case PASSWORD_REFUSED -> "the mail server rejects the credentials";
            case SENDER_REFUSED -> "the mail server rejects the sender address";
            case REJECTING -> overview.waiting() > 0 ? "the mail server rejects every email" : null;
            case QUOTA_EXCEEDED -> "the sending quota is used up";
            case KAFKA_UNAVAILABLE -> "Kafka is unavailable";
            case KEY_MISSING -> "some emails were encrypted with another BOOKPOST_SECRET_KEY";
            case KAFKA_BEHIND -> overview.sent() == 0 ? "no consumer is reading from Kafka" : null;
            case THROTTLED, RELAY_SLOW, DATABASE_BEHIND ->
                isStalled(overview) ? "nothing was sent in the last minute" : null;
        };
    }

    private static boolean isStalled(MailDesk.Overview overview) {
        return overview.sent() == 0 && overview.oldestSeconds() > SENT_RECENTLY.toSeconds();
    }

    private void checkDeaths(MailDesk.Overview overview, Instant now) {
        if (overview.dead().stream().anyMatch(group -> group.latest().isAfter(now.minus(QUIET_AFTER_DEATH)))) {
            int dead = overview.stats().dead();
            announce("dead", true, "Some emails failed and will not be retried. Dead emails: " + dead + ".");
        } else {
            announce("dead", false, "Recovered: there are no new dead emails.");
        }
    }

    private void announce(String kind, boolean active, String message) {
        if (alerts.reserve(kind, active) && post(message)) {
            alerts.confirm(kind, active);
        }
    }

    private boolean post(String message) {
        try {
            channel.post(message);
            return true;
        } catch (IOException e) {
            log.warn("Could not deliver an alert, and will retry: {}", e.getMessage());
            return false;
        }
    }
}
