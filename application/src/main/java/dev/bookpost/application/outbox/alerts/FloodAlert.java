package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.BusyRecipient;
import dev.bookpost.domain.outbox.rules.RecipientLimit;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator, at most once a day, that one address is getting very many emails. An idle outbox is not checked.
 *
 * <p>The check reads the newest 10,000 emails, so it can miss a slow loop in an outbox that sends more than that in a day.
 */
@NullMarked
public final class FloodAlert {
    private static final Logger log = LoggerFactory.getLogger(FloodAlert.class);

    private static final int USUAL_MOST = 100;
    private static final Duration CHECK_EVERY = Duration.ofMinutes(1);

    private final BiFunction<Integer, Duration, List<BusyRecipient>> busyRecipients;
    private final RecipientLimit limit;
    private final AlertPoster poster;
    private final AlertLog alertLog;
    private final String kind;
    private final InstantSource clock;
    private volatile boolean hasNewEmails;
    private volatile Instant nextCheck = Instant.MIN;

    /** Takes a function that calls {@link OperatorRepository#busyRecipients}. */
    public FloodAlert(
            BiFunction<Integer, Duration, List<BusyRecipient>> busyRecipients,
            RecipientLimit limit,
            AlertRepository alerts,
            AlertPoster poster,
            InstantSource clock) {
        this.busyRecipients = busyRecipients;
        this.limit = limit;
        this.poster = poster;
        alertLog = new AlertLog(alerts, poster, clock, log);
        kind = poster.hasChannel() ? "flood" : "flood-logged"; // a log line must not silence another process's webhook
        this.clock = clock;
    }

    /** Notes that a dispatcher has written an email, so that there is something to check. */
    public void onWritten() {
        hasNewEmails = true;
    }

    /** Whether there are new emails, and the last check was a minute ago. It does not block. */
    public boolean isDue() {
        return hasNewEmails && !clock.instant().isBefore(nextCheck);
    }

    /** Checks at most once a minute. Call it every few seconds. */
    public synchronized void checkIfDue() {
        if (isDue()) {
            check();
        }
    }

    /** Checks now, unless this process has claimed nothing since the last check. One that fails is repeated later. */
    public synchronized void check() {
        if (!hasNewEmails) {
            return;
        }
        hasNewEmails = false;
        nextCheck = clock.instant().plus(CHECK_EVERY);
        try {
            BusyRecipient busiest = busyRecipients.apply(USUAL_MOST, RecipientLimit.PERIOD).stream()
                    .filter(busy -> !limit.exempts(busy.address()))
                    .max(Comparator.comparingInt(BusyRecipient::emails))
                    .orElse(null);
            if (busiest != null) {
                alertLog.refresh();
                if (!alertLog.postAtMostEvery(RecipientLimit.PERIOD, kind, describe(busiest))
                        && poster.hasFailedLately()) {
                    hasNewEmails = true;
                }
            }
        } catch (RuntimeException e) {
            hasNewEmails = true;
            log.debug("Could not count the emails per recipient", e); // the dispatcher reports the database's outages
        }
    }

    private String describe(BusyRecipient busy) {
        Integer max = limit.max();
        String advice = max != null && busy.emails() > max
                ? "Those over max-per-recipient (" + max + ") become dead, and you can resend or discard them."
                : "If that is a bug, pause sending and discard them.";
        return busy.emails() + " emails were queued for one address in 24 hours, such as email " + busy.emailId() + ". "
                + advice + " If so many are expected, add the address to unlimited-recipients.";
    }
}
