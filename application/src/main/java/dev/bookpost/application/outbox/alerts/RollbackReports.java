package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports the emails that are dead as {@code ROLLED_BACK}, at most once a day. It learns of them from what {@link ProblemReports} reads
 * anyway, so it runs no query while there are none. All times are the database's.
 */
@NullMarked
final class RollbackReports {

    private static final Duration INTERVAL = Duration.ofDays(1);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);
    private static final String REPORT = "rollbacks";
    private static final String UP_TO = "rollbacks:up-to";

    private final AlertLog alertLog;

    /** Where the very first report begins, once there is something to report. */
    private @Nullable Instant firstSince;

    /** An earlier process may have stopped while it waited for the day to end. */
    private boolean mayHaveUnreported = true;

    RollbackReports(AlertLog alertLog) {
        this.alertLog = alertLog;
    }

    /** Takes the rollbacks that a check has found after some time. */
    void note(List<Instant> rollbacks, Instant after) {
        if (rollbacks.stream().anyMatch(alertLog.time(UP_TO)::isBefore)) {
            mayHaveUnreported = true;
            firstSince = firstSince == null ? after : firstSince;
        }
    }

    /** Reports the rollbacks up to this time if that is due, and returns how long it is until it will be. */
    Optional<Duration> check(OutboxStore store, Instant upTo) {
        Instant lastReport = alertLog.time(UP_TO);
        Instant since = alertLog.value(UP_TO) == 0 ? firstSince : lastReport;
        if (!mayHaveUnreported || since == null) {
            return Optional.empty();
        }
        Duration wait = Duration.between(upTo, lastReport.plus(INTERVAL));
        if (wait.isPositive()) {
            return Optional.of(wait);
        }
        long emails = store.readProblems(problems -> problems.deadAfter(since)).stream()
                .filter(death -> !death.isLoss() && !death.at().isAfter(upTo))
                .count();
        if (emails > 0) {
            if (!alertLog.postAtMostEvery(
                    INTERVAL, REPORT, new ReportText().rolledBack((int) emails).sentence(since))) {
                return Optional.of(RETRY_AFTER);
            }
            alertLog.set(UP_TO, upTo);
        }
        mayHaveUnreported = false;
        return Optional.empty();
    }
}
