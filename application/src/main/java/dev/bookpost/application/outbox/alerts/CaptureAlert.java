package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.capture.CaptureRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator, at most hourly, that emails were captured although this process sends all of them. That happens when a
 * developer's process uses the production database. It looks for the captured emails, because that process may be gone by now.
 */
@NullMarked
final class CaptureAlert {
    private static final Logger log = LoggerFactory.getLogger(CaptureAlert.class);

    private static final String KIND = "captured";
    private static final String REPORTED_UP_TO = "captured:up-to";

    private final CaptureRepository captures;
    private final InstantSource clock;
    private final Instant startedAt;

    CaptureAlert(CaptureRepository captures, InstantSource clock) {
        this.captures = captures;
        this.clock = clock;
        startedAt = clock.instant();
    }

    void check(AlertLog alertLog) {
        try {
            if (captures.countSince(startedAt) > 0) {
                announce(alertLog);
            }
        } catch (RuntimeException e) {
            log.debug("Could not count the captured emails", e); // the database's outages have an alert of their own
        }
    }

    private void announce(AlertLog alertLog) {
        Instant now = clock.instant();
        Instant reported = alertLog.time(REPORTED_UP_TO);
        int emails = captures.countSince(reported.isAfter(startedAt) ? reported : startedAt);
        String message =
                "Another process that uses this outbox is capturing emails instead of sending them. Look for one with "
                        + "capture:// or an allow-list, such as a developer's. Emails that nobody received: "
                        + emails + ".";
        if (emails > 0 && alertLog.postAtMostEvery(Duration.ofHours(1), KIND, message)) {
            alertLog.set(REPORTED_UP_TO, now);
        }
    }
}
