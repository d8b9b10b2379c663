package dev.bookpost.application.studio.events;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.events.WebhookRepository;
import dev.bookpost.domain.studio.events.WebhookRepository.Alert;
import dev.bookpost.domain.studio.events.WebhookRepository.State;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators how the event webhook is doing, on its settings page and in alerts. */
@NullMarked
public record WebhookMonitor(EventFeed feed) {
    private static final Logger log = LoggerFactory.getLogger(WebhookMonitor.class);

    /** How long other processes leave an alert to the one that is posting it. */
    private static final Duration RESERVED_FOR = Duration.ofMinutes(1);

    /** The webhook's state, and how many events it has yet to accept. */
    public record Status(State state, int backlog) {}

    /** Returns nothing if no process has ever had a webhook. */
    public Optional<Status> status(Member operator) {
        Access.toChange(operator);
        return read();
    }

    /** Returns the age of the oldest event that the receiver has not accepted, or zero if there is none. */
    public long oldestSeconds() {
        feed.numberAll();
        return feed.call(events -> events.webhook()
                        .find()
                        .flatMap(state -> events.from(state.cursor().position() + 1, 1).stream()
                                .findFirst()))
                .map(oldest -> Math.max(
                        0,
                        Duration.between(
                                        oldest.event().occurredAt(),
                                        feed.clock().instant())
                                .toSeconds()))
                .orElse(0L);
    }

    public void retryNow(Member operator) {
        Access.toChange(operator);
        feed.updateWebhook(WebhookRepository::retryNow);
    }

    /** Logs and posts the alerts that are due. Of several processes, only one does. */
    public void postDueAlerts(AlertPoster poster) {
        Instant now = feed.clock().instant();
        for (Alert alert : Alert.values()) {
            if (feed.call(events -> events.webhook().claimAlert(alert, now, now.plus(RESERVED_FOR)))
                    && poster.post(describe(alert), log)) {
                feed.updateWebhook(webhook -> webhook.schedule(alert, null));
            }
        }
    }

    private String describe(Alert alert) {
        if (alert == Alert.GAP) {
            return "The event webhook may have missed changes, because events expired or the database was restored."
                    + " Its receiver gets studio.updated, and must list all bookings again.";
        }
        Status status = read().orElseThrow();
        String result = requireNonNull(status.state().lastAttempt()).result().describe(new Texts(Locale.ENGLISH));
        return "The event webhook has been failing for over ten minutes (" + result + "). Events waiting: "
                + status.backlog() + ". They are kept for 30 days. Check the receiver, and see the page API access.";
    }

    private Optional<Status> read() {
        return feed.call(events -> events.webhook()
                .find()
                .map(state -> new Status(state, events.countAfter(state.cursor().position()))));
    }
}
