package dev.bookpost.application.outbox.alerts;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Tells the operator, at most daily, that one process keeps failing while others send its emails. */
@NullMarked
final class FailingProcessAlert {
    /** A process shows a single failure for up to 320 seconds, so one that is seen after this long has been repeated. */
    private static final Duration REPEATED_AFTER = Duration.ofMinutes(6);

    private static final Duration FORGOTTEN_AFTER = Duration.ofHours(2);

    private final AlertLog alertLog;
    private Instant firstSeen = Instant.EPOCH;

    FailingProcessAlert(AlertLog alertLog) {
        this.alertLog = alertLog;
    }

    void onFailure(String cause, Instant now) {
        if (now.isAfter(firstSeen.plus(FORGOTTEN_AFTER))) {
            firstSeen = now;
        } else if (now.isAfter(firstSeen.plus(REPEATED_AFTER))) {
            alertLog.postAtMostEvery(
                    Duration.ofDays(1),
                    "failing-process",
                    "One process cannot send emails: " + cause + ". Other processes are sending them."
                            + " To find it, search your logs for \"The sending state is now\".");
        }
    }

    /** Forgets the failures so far, because they have turned out to concern every process. */
    void reset() {
        firstSeen = Instant.EPOCH;
    }
}
