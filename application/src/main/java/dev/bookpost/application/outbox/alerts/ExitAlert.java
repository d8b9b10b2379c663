package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.FailureStart;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.UnknownDomains;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the operator that the last sending process has left emails that are due or waiting for a retry. Scheduled emails, those behind
 * them in a group, a mistyped domain, and delays that were already reported do not cause it.
 * Any report from another dispatcher that has not expired counts as a running process.
 */
@NullMarked
record ExitAlert(OutboxStore store, AlertLog alertLog) {
    /** It is separate from the reports' hour, because no process remains to post this alert when that hour ends. */
    private static final Duration INTERVAL = Duration.ofHours(1);

    /** Call it after this process's dispatchers have stopped. */
    void check(OutboxActivity activity, long reportedDelays) {
        Stats stats = activity.stats();
        if (stats.relay().state() != RelayState.UNKNOWN) {
            return; // another process is running
        }
        int due = stats.due() + stats.published();
        if (isAnyReady(stats)) {
            post(
                    Math.max(due, activity.waiting()),
                    "If this is a batch job, raise shutdown-wait or the timeout of drain().");
        } else if (activity.waiting() - due > reportedDelays + routineDelays()) {
            post(
                    activity.waiting(),
                    "A temporary failure has deferred them. If this is only a restart, no action is needed.");
        }
    }

    private long routineDelays() {
        return UnknownDomains.countRoutine(
                store.readProblems(ProblemRepository::failureStarts).stream().map(FailureStart::cause));
    }

    /** The count of due emails includes those that wait behind their group. The age leaves them out, but is in whole seconds. */
    private boolean isAnyReady(Stats stats) {
        return stats.published() > 0
                || (stats.due() > 0
                        && (stats.oldestDueSeconds() > 0
                                || !store.call(outbox -> outbox.lockDue(1)).isEmpty()));
    }

    private void post(int emails, String advice) {
        alertLog.postAtMostEvery(
                INTERVAL,
                "left-at-exit",
                "The last sending process has exited. Unsent emails: " + ReportText.number(emails)
                        + ". They stay queued until a process starts. " + advice);
    }
}
