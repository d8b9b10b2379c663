package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.health.AlertRepository;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the console test the alert channel, and see whether any process has failed to deliver an alert. */
@NullMarked
public record AlertChannelCheck(AlertChannel channel, AlertRepository store, InstantSource clock) {
    private static final Logger log = LoggerFactory.getLogger(AlertChannelCheck.class);
    private static final String TEXT = "This is a test alert from the console. No action is needed.";

    /**
     * What became of a test alert.
     *
     * @param answer empty if the channel is the application's own
     */
    public record Result(boolean isDelivered, String answer) {}

    /** Returns when alerts began to fail, unless one has been delivered since. */
    public Optional<Instant> failingSince() {
        return Optional.ofNullable(store.values().get(AlertLog.FAILING_SINCE))
                .filter(micros -> micros != 0)
                .map(micros -> Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
    }

    /** Posts a test alert at once, even while other alerts are backing off. */
    public Result sendTest() {
        Result result = post();
        Instant since = result.isDelivered() ? Instant.EPOCH : failingSince().orElseGet(clock::instant);
        store.setValues(Map.of(AlertLog.FAILING_SINCE, AlertLog.asValue(since)));
        return result;
    }

    private Result post() {
        log.warn("Alert: {}", TEXT);
        try {
            return new Result(true, channel.postForAnswer(TEXT));
        } catch (IOException | RuntimeException e) {
            log.warn("Could not deliver a test alert: {}", channel.redactsErrors() ? e.getMessage() : e.toString());
            return new Result(false, channel.redactsErrors() ? String.valueOf(e.getMessage()) : "");
        }
    }
}
