package dev.bookpost.application.outbox.internal;

import dev.bookpost.application.outbox.AlertOperatorUseCase;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a process checks for alerts. With a channel, it always does. Without one, alerts are logged, and the checks run
 * only while there are signs of trouble, so that a healthy outbox does not pay for them.
 */
@NullMarked
final class AlertChecks implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AlertOperatorUseCase.class);
    /** Long enough for every alert to be announced as over. */
    private static final Duration WATCH_FOR = Duration.ofMinutes(20);
    /** A pause, or a database that cannot be read, shows in no email's result. */
    private static final Duration WHILE_BUSY_EVERY = Duration.ofMinutes(5);

    private static final Duration TIME_AT_EXIT = Duration.ofSeconds(5);

    private final AlertOperatorUseCase alerts;
    private final boolean hasChannel;
    private final InstantSource clock;
    private volatile Instant watchUntil = Instant.EPOCH;
    private Instant checkedAt;

    AlertChecks(OutboxStore store, BooleanSupplier isStalled, @Nullable AlertChannel channel, InstantSource clock) {
        this.clock = clock;
        hasChannel = channel != null;
        checkedAt = clock.instant();
        alerts = channel == null // a stall is logged anyway
                ? new AlertOperatorUseCase(
                        store, new MemoryAlerts(clock), () -> false, message -> log.warn("Alert: {}", message), clock)
                : new AlertOperatorUseCase(store, isStalled, channel, clock);
    }

    /** Takes each email that a dispatcher has written. */
    void onWritten(Mail mail) {
        MailState state = mail.progress().state();
        if (state == MailState.DEAD
                || (state == MailState.PENDING && !mail.log().isEmpty())) {
            watchUntil = clock.instant().plus(WATCH_FOR);
        }
    }

    /** Checks if there is a reason to. Call it every few seconds, from one thread. */
    void run(boolean isIdle) {
        if (isWatching() || (!isIdle && clock.instant().isAfter(checkedAt.plus(WHILE_BUSY_EVERY)))) {
            checkedAt = clock.instant();
            alerts.check();
        }
    }

    private boolean isWatching() {
        return hasChannel || clock.instant().isBefore(watchUntil);
    }

    /** Checks a last time. The store has no time limit of its own, so that runs on another thread. */
    @Override
    public void close() {
        if (!isWatching()) {
            return;
        }
        Thread last = Thread.ofPlatform()
                .daemon()
                .name("outbox-alerts")
                .uncaughtExceptionHandler((thread, e) -> log.warn("Could not check for alerts at shutdown", e))
                .start(alerts::checkAtExit);
        try {
            last.join(TIME_AT_EXIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            last.interrupt();
        }
    }
}
