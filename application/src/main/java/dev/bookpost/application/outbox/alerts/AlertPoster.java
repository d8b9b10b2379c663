package dev.bookpost.application.outbox.alerts;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.health.AlertText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The one way to post an alert. It logs the text, makes it safe for a chat, and backs off while the channel fails.
 * The outbox's alerts share one poster, from any thread.
 *
 * <p>After a refusal or a missing answer, it waits for as long as the channel has been failing, from one to 30 minutes. If the channel
 * is only unavailable, a retry costs nothing and alerts should follow its return quickly, so those waits begin after an hour.
 */
@NullMarked
public final class AlertPoster {
    private static final Duration SHORTEST_WAIT = Duration.ofMinutes(1);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(30);
    private static final Duration QUICK_RETRIES_FOR = Duration.ofHours(1);
    private static final Duration REPOST_WITHIN = Duration.ofMinutes(1);
    private static final int MOST_REMEMBERED = 100;

    private final @Nullable AlertChannel channel;
    private final InstantSource clock;

    /** The texts that have been logged but not delivered, so that retries do not log them again. */
    private final Set<String> logged = new HashSet<>();

    private @Nullable Instant failingSince;
    private volatile Instant nextTry = Instant.MIN;
    private volatile Instant undeliveredAt = Instant.EPOCH;

    /** Without a channel, logging an alert delivers it. */
    public AlertPoster(@Nullable AlertChannel channel, InstantSource clock) {
        this.channel = channel;
        this.clock = clock;
    }

    /** Returns whether the message was delivered. If not, the caller offers it again later. */
    public synchronized boolean post(String message, Logger log) {
        if (logged.size() >= MOST_REMEMBERED) {
            logged.clear();
        }
        if (logged.add(message)) {
            log.warn("Alert: {}", message);
        }
        Instant earlier = undeliveredAt;
        undeliveredAt = clock.instant(); // until it has succeeded, because a channel may throw anything
        if (channel != null && (isBackingOff() || !send(channel, message, log))) {
            return false;
        }
        undeliveredAt = earlier;
        logged.remove(message);
        return true;
    }

    /** Lets the next alert try the channel at once. */
    void endBackOff() {
        nextTry = Instant.MIN;
    }

    public boolean hasChannel() {
        return channel != null;
    }

    /** Whether an alert is probably waiting to be offered again. */
    boolean hasFailedLately() {
        return clock.instant().isBefore(undeliveredAt.plus(REPOST_WITHIN));
    }

    private boolean isBackingOff() {
        Instant now = clock.instant();
        return now.isBefore(nextTry) && !now.plus(LONGEST_WAIT).isBefore(nextTry); // unless the clock was set back
    }

    private boolean send(AlertChannel target, String message, Logger log) {
        try {
            target.post(AlertText.inert(message));
            failingSince = null;
            return true;
        } catch (IOException e) {
            log.warn("Could not deliver an alert, and will retry: {}", e.getMessage());
            backOff(e);
            return false;
        } catch (RuntimeException e) {
            backOff(e);
            throw e;
        }
    }

    private void backOff(Exception failure) {
        Instant now = clock.instant();
        failingSince = requireNonNullElse(failingSince, now);
        Duration failingFor = Duration.between(failingSince, now);
        Duration wait = failure instanceof SlowRetryException
                ? failingFor.plus(SHORTEST_WAIT)
                : failingFor.minus(QUICK_RETRIES_FOR);
        nextTry = now.plus(Collections.min(List.of(wait, LONGEST_WAIT)));
    }
}
