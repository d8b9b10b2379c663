package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.health.AlertRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator, at most daily, about the events on which a listener has failed for a day. It is thread-safe. */
@NullMarked
public final class DroppedEventsAlert {

    private static final Logger log = LoggerFactory.getLogger(DroppedEventsAlert.class);

    /** The events of one incident are dropped over a few minutes, and belong in one alert. */
    private static final Duration COLLECT_FOR = Duration.ofMinutes(5);

    private static final Duration TRY_EVERY = Duration.ofHours(1);

    private final AlertLog alertLog;
    private final String kind;
    private final InstantSource clock;
    private @Nullable EmailEvent first;
    private int count;
    private Instant dueAt = Instant.MIN;

    public DroppedEventsAlert(AlertRepository alerts, AlertPoster poster, InstantSource clock) {
        this.clock = clock;
        alertLog = new AlertLog(alerts, poster, clock, log);
        kind = poster.hasChannel()
                ? "events"
                : "events-logged"; // a log line must not silence another process's webhook
    }

    public synchronized void add(EmailEvent event) {
        if (first == null) {
            first = event;
            dueAt = clock.instant().plus(COLLECT_FOR);
        }
        count++;
    }

    /** Posts the alert if its time has come, and returns when to call this again. */
    public synchronized Optional<Duration> post() {
        if (!clock.instant().isBefore(dueAt)) {
            postNow();
        }
        return first == null ? Optional.empty() : Optional.of(Duration.between(clock.instant(), dueAt));
    }

    /** Posts the alert, if there is one, without waiting for more events. */
    public synchronized void postNow() {
        if (first != null) {
            dueAt = clock.instant().plus(TRY_EVERY);
            alertLog.refresh();
            if (alertLog.postAtMostEvery(Duration.ofDays(1), kind, describe(first))) {
                first = null;
                count = 0;
            }
        }
    }

    private String describe(EmailEvent example) {
        String what = count == 1 ? example.toString() : ReportText.number(count) + " events, such as " + example;
        return "A listener has failed for a day, so your application has missed " + what
                + ". The log has the listener's error, and names each email.";
    }
}
