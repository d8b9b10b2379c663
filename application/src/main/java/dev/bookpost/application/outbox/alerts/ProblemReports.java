package dev.bookpost.application.outbox.alerts;

import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.health.CommonReplies;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.LostEmails;
import dev.bookpost.domain.outbox.health.MailboxLoss;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.RepeatedLosses;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Reports every email that becomes delayed or is lost. A report is due when there is something new and the last one
 * is an hour old, or a day if only {@linkplain MailboxLoss routine losses} are new.
 *
 * <p>Take an email that dies at 9:00, and eight that are delayed from 9:10. The first is reported at once, and the others at
 * 10:00: as delayed if they are still waiting, and otherwise as sent late. All times are the database's.
 *
 * <p>A report leaves out dead emails that someone has already resent or discarded, and counts up to 10,000 of each kind. It
 * looks for expired, skipped and late emails among the last 100,000 that finished, and for bounces among the last 100,000
 * bounces and complaints.
 *
 * <p>The very first report looks back 15 minutes.
 */
@NullMarked
final class ProblemReports {
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Duration ROUTINE_INTERVAL = Duration.ofDays(1);
    private static final Duration FIRST_PERIOD = Duration.ofMinutes(15);
    private static final Duration RESERVED_FOR = Duration.ofSeconds(30);

    /** A loss is dated before its transaction commits. A report that ended at the present could miss it for good. */
    private static final Duration TIME_TO_COMMIT = Duration.ofSeconds(5);

    private static final String REPORT = "report";
    private static final String MADE_AT = "report:made-at";
    private static final String LOSSES_UP_TO = "report:losses-up-to";

    /** How many reported emails can still be delayed. Any more are new, even with old marks, as when greylisting never ends. */
    private static final String KNOWN_DELAYS = "report:known-delays";

    /** When a process first saw an unreported delay, which may be over by the next report. */
    private static final String DELAY_SEEN_AT = "report:delay-seen-at";

    /** The most unreported delays that a check has seen at once. */
    private static final String MOST_NEW_DELAYS = "report:most-new-delays";

    private final AlertLog alertLog;
    private final RollbackReports rollbacks;

    // With these, a check reads only the losses since the check before it.
    private Instant seenUpTo = Instant.EPOCH;
    private Instant lastLoss = Instant.EPOCH;
    private Instant lastRoutineLoss = Instant.EPOCH;
    private final Set<MailboxLoss> unreportedMailboxLosses = new HashSet<>();
    private final RepeatedLosses repeatedLosses = new RepeatedLosses();

    /** Whether a due report waits for one more check, so that a burst of losses is not split between two reports. */
    private boolean isGathering;

    private record Report(ReportText text, Losses losses, boolean isRoutine) {}

    ProblemReports(AlertLog alertLog) {
        this.alertLog = alertLog;
        rollbacks = new RollbackReports(alertLog);
    }

    /**
     * Makes the report if it is due, and returns how long it is until one will be.
     *
     * @param isDelayExplained whether the operator has just been told that sending has stopped
     * @param isExiting whether this process is ending, and cannot come back for the losses of the last seconds
     */
    Optional<Duration> check(
            OutboxStore store, Instant now, DelayedEmails delayed, boolean isDelayExplained, boolean isExiting) {
        Instant upTo = isExiting ? now : now.minus(TIME_TO_COMMIT);
        startIfNew(now);
        boolean hasVeryRecentLoss = store.readProblems(all -> noteLosses(all, upTo));
        if (!isDelayExplained) {
            noteDelays(store, delayed, now);
        }
        Optional<Duration> wait = timeUntilDue(now, hasSeenDelay());
        boolean isDue = wait.filter(time -> !time.isPositive()).isPresent();
        isGathering = isDue && hasVeryRecentLoss && !isGathering && !isExiting;
        if (isDue && !isGathering) {
            wait = report(store, delayed, now, upTo);
        }
        Optional<Duration> shortest = Stream.concat(wait.stream(), rollbacks.check(store, upTo).stream())
                .min(Comparator.naturalOrder());
        return hasVeryRecentLoss ? Optional.of(TIME_TO_COMMIT) : shortest;
    }

    /** It also starts again if the database's clock was set back, which would otherwise silence the reports. */
    private void startIfNew(Instant now) {
        if (alertLog.value(LOSSES_UP_TO) == 0 || alertLog.time(MADE_AT).isAfter(now.plus(TIME_TO_COMMIT))) {
            alertLog.set(Map.of(LOSSES_UP_TO, AlertLog.asValue(now.minus(FIRST_PERIOD)), MADE_AT, 0L));
            seenUpTo = Instant.EPOCH;
        }
    }

    /** Returns whether there are losses after that time too. */
    private boolean noteLosses(ProblemRepository all, Instant upTo) {
        Instant after = latest(seenUpTo, alertLog.time(LOSSES_UP_TO));
        LostEmails found = LostEmails.after(all, after);
        LostEmails committed = found.upTo(upTo);
        lastLoss = latest(lastLoss, committed.latestSerious().orElse(Instant.EPOCH));
        noteMailboxLosses(all, committed.mailboxLosses());
        rollbacks.note(committed.rollbacks(), after);
        seenUpTo = upTo.minus(Duration.ofMinutes(1)); // a slow transaction must still make a report due
        return Stream.concat(found.latest().stream(), found.rollbacks().stream())
                .anyMatch(upTo::isBefore);
    }

    private void noteMailboxLosses(ProblemRepository all, List<MailboxLoss> found) {
        Instant reportedUpTo = alertLog.time(LOSSES_UP_TO);
        lastRoutineLoss = found.stream().map(MailboxLoss::at).reduce(lastRoutineLoss, ProblemReports::latest);
        unreportedMailboxLosses.removeIf(loss -> !loss.at().isAfter(reportedUpTo));
        if (unreportedMailboxLosses.size() > Overview.MOST_COUNTED) {
            unreportedMailboxLosses.clear(); // limits memory. Losses that go on are soon recognised again
        }
        if (unreportedMailboxLosses.addAll(found)
                && (MailboxLoss.areWidespread(unreportedMailboxLosses, all)
                        || repeatedLosses.includeAny(found, all, all::undeliveredAfter))) {
            lastLoss = latest(lastLoss, lastRoutineLoss);
        }
    }

    /** Makes the next report count every delayed email again, if none was made since this time. */
    void repeatDelaysUnlessReportedSince(Instant time) {
        if (alertLog.time(MADE_AT).isBefore(time)) {
            limitKnownDelays(0);
        }
    }

    /** Returns how many emails were reported as delayed, and may still be. */
    long knownDelays() {
        return alertLog.value(KNOWN_DELAYS);
    }

    /** Forgets reported delays that are over, so that they hide no new ones. */
    void limitKnownDelays(long most) {
        if (alertLog.value(KNOWN_DELAYS) > most) {
            alertLog.set(Map.of(KNOWN_DELAYS, most));
        }
    }

    private void noteDelays(OutboxStore store, DelayedEmails delayed, Instant now) {
        long unreported = delayed.count() == 0
                ? 0
                : store.readProblems(all -> newDelays(all, delayed)).count();
        if (unreported > alertLog.value(MOST_NEW_DELAYS)) {
            long seenAt = hasSeenDelay() ? alertLog.value(DELAY_SEEN_AT) : AlertLog.asValue(now);
            alertLog.set(Map.of(DELAY_SEEN_AT, seenAt, MOST_NEW_DELAYS, unreported));
        }
    }

    private boolean hasSeenDelay() {
        return alertLog.value(DELAY_SEEN_AT) != 0;
    }

    private DelayedEmails newDelays(ProblemRepository all, DelayedEmails delayed) {
        DelayedEmails recent = all.delayedAfter(alertLog.time(MADE_AT));
        int increase = delayed.count() - (int) alertLog.value(KNOWN_DELAYS);
        return increase > recent.count() ? new DelayedEmails(increase, delayed.causes()) : recent;
    }

    private Optional<Duration> timeUntilDue(Instant now, boolean hasDelay) {
        Instant reportedUpTo = alertLog.time(LOSSES_UP_TO);
        Duration sinceLast = Duration.between(alertLog.time(MADE_AT), now);
        if (hasDelay || lastLoss.isAfter(reportedUpTo)) {
            return Optional.of(INTERVAL.minus(sinceLast));
        }
        return lastRoutineLoss.isAfter(reportedUpTo)
                ? Optional.of(ROUTINE_INTERVAL.minus(sinceLast))
                : Optional.empty();
    }

    /** Returns when to look again, if another process may be reporting. A failed post is repeated by the usual checks. */
    private Optional<Duration> report(OutboxStore store, DelayedEmails delayed, Instant now, Instant upTo) {
        Instant last = alertLog.time(MADE_AT);
        if (!alertLog.reserve(REPORT)) {
            return Optional.of(RESERVED_FOR);
        }
        alertLog.refresh();
        if (!alertLog.time(MADE_AT).equals(last)) {
            return Optional.of(RESERVED_FOR);
        }
        Instant since = alertLog.time(LOSSES_UP_TO);
        Report report = store.readProblems(all -> compose(all, delayed, since, upTo));
        if (report.text().isEmpty() || (report.isRoutine() && now.isBefore(last.plus(ROUTINE_INTERVAL)))) {
            // An operator has already resent or discarded the emails that made it due.
            lastLoss = Instant.EPOCH;
            lastRoutineLoss = report.losses().latest();
            alertLog.set(Map.of(DELAY_SEEN_AT, 0L, MOST_NEW_DELAYS, 0L));
            alertLog.release(REPORT);
            return timeUntilDue(now, false);
        }
        if (alertLog.post(report.text().sentence(since))) {
            remember(now, latest(report.losses().latest(), now.minus(TIME_TO_COMMIT)), delayed);
        }
        return Optional.empty();
    }

    private void remember(Instant now, Instant lossesUpTo, DelayedEmails delayed) {
        alertLog.set(Map.of(
                MADE_AT,
                AlertLog.asValue(now),
                LOSSES_UP_TO,
                AlertLog.asValue(lossesUpTo),
                KNOWN_DELAYS,
                (long) delayed.count(),
                DELAY_SEEN_AT,
                0L,
                MOST_NEW_DELAYS,
                0L));
    }

    private Report compose(ProblemRepository all, DelayedEmails delayed, Instant since, Instant upTo) {
        DelayedEmails current = newDelays(all, delayed);
        UndeliveredList undelivered = all.undeliveredAfter(since);
        // Only the check for repeated losses looks further back, and so needs a read of its own.
        Function<Instant, UndeliveredList> undeliveredAfter =
                time -> time.equals(since) ? undelivered : all.undeliveredAfter(time);
        Losses losses = Losses.between(all, since, upTo, undeliveredAfter);
        List<UUID> late = hasSeenDelay()
                ? sentLate(all, current.count() + (losses.isRoutine() ? 0 : losses.deadOrExpired()))
                : List.of();
        ReportText text =
                new ReportText().delayed(current).sentLate(late.size(), CommonReplies.commonest(late, all::logsOf));
        boolean isRoutine = text.isEmpty() && losses.isRoutine();
        text.lost(losses);
        if (!losses.undelivered().isEmpty()) {
            text.resendable(all.deadlinesOfKept(
                    undelivered.emails().stream().map(UndeliveredEmail::id).toList()));
        }
        return new Report(text, losses, isRoutine);
    }

    /**
     * Returns the late emails that no report has counted. Those that were waiting at the last report probably were in it, so they
     * count only as far as checks have seen more new delays than this report accounts for.
     */
    private List<UUID> sentLate(ProblemRepository all, int otherwiseReported) {
        Instant seenAt = alertLog.time(DELAY_SEEN_AT);
        List<UUID> recent = all.sentLate(alertLog.time(MADE_AT).minus(DelayedEmails.AFTER), seenAt);
        long over = alertLog.value(MOST_NEW_DELAYS) - otherwiseReported;
        return over <= recent.size()
                ? recent
                : all.sentLate(Instant.EPOCH, seenAt).stream().limit(over).toList();
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
