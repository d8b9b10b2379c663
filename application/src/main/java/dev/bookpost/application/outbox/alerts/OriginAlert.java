package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.WaitingOrigin;
import dev.bookpost.domain.outbox.origins.QueueByOrigin;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Tells the operator, daily for each origin, about due emails that no running process may claim. */
@NullMarked
final class OriginAlert {

    /** Longer than a restart takes. */
    private static final Duration AFTER = Duration.ofMinutes(5);

    private OriginAlert() {}

    static void check(QueueByOrigin queue, AlertLog alertLog) {
        for (WaitingOrigin origin : queue.unclaimedFor(AFTER)) {
            alertLog.postAtMostEvery(
                    Duration.ofDays(1),
                    "origin:" + origin.id(),
                    "Emails are waiting for a sender that is not running: " + origin.description() + ". Queued emails: "
                            + ReportText.number(origin.emails())
                            + ". Start it again, or hand them over to a running sender on the console's Overview.");
        }
    }
}
