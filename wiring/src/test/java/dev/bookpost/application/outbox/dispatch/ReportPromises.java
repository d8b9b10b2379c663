package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.dispatch.Simulation.Alert;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the text that a webhook has received with what happened to the emails. */
final class ReportPromises {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration DELAYED_AFTER = Duration.ofMinutes(2);

    /** A check every five seconds, and half a minute until a failed post is repeated. */
    private static final int TICKS_OF_GRACE = 9;

    /** A report leaves out the last seconds, whose transactions may not have committed. */
    private static final Duration UNCOMMITTED = Duration.ofSeconds(6);

    private static final String DEAD = "(?:is|are) dead";
    private static final String EXPIRED = "(?:has|have) expired";
    private static final String DELAYED = "(?:is|are) delayed";
    private static final String LATE = "(?:was|were) sent late";

    private final Simulation simulation;
    private final SimulatedWebhook webhook;
    private final List<Alert> reports;
    private final List<String> violations = new ArrayList<>();

    ReportPromises(Simulation simulation, SimulatedWebhook webhook) {
        this.simulation = simulation;
        this.webhook = webhook;
        reports = webhook.received.stream()
                .filter(alert -> alert.text().startsWith("Since"))
                .toList();
    }

    List<String> violations() {
        checkFrequency();
        checkLosses(MailState.DEAD, DEAD);
        checkLosses(MailState.EXPIRED, EXPIRED);
        emails().forEach(this::checkIsReportedIfLost);
        violations.addAll(webhook.headlines.violations);
        reports.forEach(this::checkDelays);
        emails().forEach(this::checkIsReportedIfDelayed);
        webhook.received.stream()
                .filter(alert -> alert.text().contains("has recovered"))
                .forEach(this::checkRecovery);
        require(webhook.received.stream().noneMatch(alert -> alert.text().contains("@")), "An alert has an address");
        return violations.stream().limit(3).toList();
    }

    private void require(boolean holds, String format, Object... arguments) {
        if (!holds) {
            violations.add(format.formatted(arguments));
        }
    }

    private Stream<SimulatedEmail> emails() {
        return simulation.emails.stream().filter(email -> email.stored != null);
    }

    private long count(Predicate<SimulatedEmail> which) {
        return emails().filter(which).count();
    }

    private long ended(MailState state, Duration from, Duration to) {
        return count(email ->
                email.state() == state && email.endedAt.compareTo(from) >= 0 && email.endedAt.compareTo(to) <= 0);
    }

    private static int numberIn(Alert alert, String verb) {
        return Pattern.compile("([\\d,]+) emails? " + verb)
                .matcher(alert.text())
                .results()
                .mapToInt(number -> Integer.parseInt(number.group(1).replace(",", "")))
                .sum();
    }

    /** Returns when a report must have come, or null if the run ended before that. */
    private Duration deadline(Duration time) {
        return webhook.reachableAt.tailSet(time).stream()
                .skip(TICKS_OF_GRACE)
                .findFirst()
                .orElse(null);
    }

    private void checkFrequency() {
        for (int i = 1; i < reports.size(); i++) {
            Alert report = reports.get(i);
            Duration gap = report.at().minus(reports.get(i - 1).at());
            boolean isRoutine = report.text().matches("Since[^,]*, \\d+ \\w+ \\w+ dead \\(no such address[^)]*\\)\\.");
            require(gap.compareTo(isRoutine ? DAY : HOUR) >= 0, "Too soon: %s", report);
        }
    }

    /** Each loss is counted exactly once. */
    private void checkLosses(MailState state, String verb) {
        int reported = 0;
        for (Alert report : reports) {
            reported += numberIn(report, verb);
            require(reported <= ended(state, Duration.ZERO, report.at()), "Too many are %s in %s", state, report);
            require(
                    reported >= ended(state, Duration.ZERO, report.at().minus(UNCOMMITTED)),
                    "Too few are %s in %s",
                    state,
                    report);
        }
    }

    /** The time limit of an expired email starts when its lifetime ends, not when the outbox notices that. */
    private void checkIsReportedIfLost(SimulatedEmail email) {
        boolean isDead = email.state() == MailState.DEAD;
        boolean isMistyped = isDead && email.stored.progress().reason() == Reason.NO_SUCH_ADDRESS;
        email.lostAt()
                .map(time -> deadline(time.plus(isMistyped ? DAY : HOUR).plus(isDead ? Duration.ZERO : webhook.poll)))
                .ifPresent(deadline -> require(
                        email.endedAt != null
                                && isBetween(
                                        report -> numberIn(report, isDead ? DEAD : EXPIRED) > 0,
                                        email.endedAt,
                                        deadline),
                        "Not reported in time: %s",
                        email));
    }

    private boolean isBetween(Predicate<Alert> which, Duration from, Duration to) {
        return reports.stream()
                .anyMatch(report ->
                        report.at().compareTo(from) >= 0 && report.at().compareTo(to) <= 0 && which.test(report));
    }

    static boolean waitedAt(SimulatedEmail email, Duration time) {
        return email.enqueuedAt.plus(DELAYED_AFTER).compareTo(time) <= 0
                && (email.endedAt == null || email.endedAt.compareTo(time) >= 0);
    }

    private void checkDelays(Alert report) {
        Duration since = sinceOf(report);
        require(
                numberIn(report, DELAYED) <= count(email -> waitedAt(email, report.at())),
                "Too many are delayed in %s",
                report);
        require(
                numberIn(report, LATE)
                        <= count(email -> email.state() == MailState.SENT
                                && waitedAt(email, email.endedAt)
                                && email.endedAt.compareTo(since) >= 0),
                "Too many were late in %s",
                report);
    }

    /** An email can be held, and so delayed, long before its first try. */
    private boolean wasReportedWhileHeld(SimulatedEmail email, Duration firstTry) {
        return email.stored.log().stream()
                .filter(Attempt::recordsNoAttempt)
                .map(note -> Simulation.timeOf(note.at()).plus(DELAYED_AFTER))
                .anyMatch(delayedAt -> isBetween(report -> numberIn(report, DELAYED) > 0, delayedAt, firstTry));
    }

    /** An email is delayed if it still waits three minutes after a failure. The alert about a stop speaks for its emails. */
    private void checkIsReportedIfDelayed(SimulatedEmail email) {
        SimulatedEmail.Try failure = email.tries.stream()
                .filter(ReportPromises::isNoMatterOfPace)
                .findFirst()
                .orElse(null);
        if (failure == null || email.stored.progress().attempts() > 0 || hasRoutineTypo(email, simulation)) {
            return; // such an email is reported when it dies
        }
        Duration delayedAt = failure.at().plus(DELAYED_AFTER);
        Duration seenAt = deadline(delayedAt.plusMinutes(1));
        Duration deadline = deadline(delayedAt.plus(HOUR).plusMinutes(1));
        if (deadline != null
                && waitedAt(email, seenAt)
                && !wasStoppedBetween(failure.at(), email.endedAt == null ? Duration.ZERO : email.endedAt)) {
            require(
                    isBetween(report -> true, failure.at(), deadline) || wasReportedWhileHeld(email, failure.at()),
                    "A delay was not reported in time: %s",
                    email);
        }
    }

    /** One or two emails to a mistyped domain do not count as delayed. */
    static boolean hasRoutineTypo(SimulatedEmail email, Simulation simulation) {
        return hasUnknownDomain(email)
                && simulation.emails.stream()
                                .filter(ReportPromises::hasUnknownDomain)
                                .count()
                        <= 2;
    }

    private static boolean hasUnknownDomain(SimulatedEmail email) {
        return !email.tries.isEmpty()
                && email.tries.getLast().outcome() instanceof SendOutcome.Rejected rejected
                && rejected.reply().text().startsWith("450 4.1.2");
    }

    static boolean isNoMatterOfPace(SimulatedEmail.Try attempt) {
        return attempt.outcome() instanceof SendOutcome.Unreachable
                || (attempt.outcome() instanceof SendOutcome.Rejected rejected
                        && !rejected.cause().name().matches("GREYLISTING|RATE_LIMIT|CONNECTION_LIMIT"));
    }

    private boolean wasStoppedBetween(Duration from, Duration to) {
        boolean isStopped = false;
        for (Alert alert : webhook.received) {
            if (alert.at().compareTo(to) <= 0 && alert.text().contains("has stopped")) {
                isStopped = true;
            } else if (alert.at().compareTo(from) < 0 && alert.text().contains("has recovered")) {
                isStopped = false;
            }
        }
        return isStopped;
    }

    /** If every attempt of the next hour fails, "recovered" must not stay the last word. */
    private void checkIsCorrectedIfFalse(Alert recovery) {
        List<SimulatedEmail.Try> later = emails().flatMap(email -> email.tries.stream())
                .filter(attempt -> attempt.at().compareTo(recovery.at()) > 0)
                .toList();
        Duration lastSent = later.stream()
                .filter(SimulatedEmail.Try::isDelivered)
                .map(SimulatedEmail.Try::at)
                .filter(time -> time.compareTo(recovery.at().plus(HOUR)) < 0)
                .reduce(recovery.at(), (one, other) -> one.compareTo(other) > 0 ? one : other);
        Duration deadline = deadline(lastSent.plus(HOUR).plus(DELAYED_AFTER));
        if (deadline == null || count(email -> waitedAt(email, lastSent) && waitedAt(email, deadline)) == 0) {
            return;
        }
        List<SimulatedEmail.Try> tries = later.stream()
                .filter(attempt ->
                        attempt.at().compareTo(lastSent) > 0 && attempt.at().compareTo(deadline) < 0)
                .toList();
        require(
                tries.isEmpty()
                        || !tries.stream().allMatch(ReportPromises::isNoMatterOfPace)
                        || webhook.received.stream()
                                .dropWhile(alert -> !alert.equals(recovery))
                                .skip(1)
                                .anyMatch(alert -> alert.at().compareTo(deadline) <= 0),
                "Nothing corrected %s",
                recovery);
    }

    private void checkRecovery(Alert recovery) {
        checkIsCorrectedIfFalse(recovery);
        Duration since = sinceOf(recovery);
        for (MailState state : List.of(MailState.DEAD, MailState.EXPIRED)) {
            int told = numberIn(recovery, state == MailState.DEAD ? DEAD : EXPIRED);
            require(
                    told <= ended(state, since, recovery.at())
                            && told >= ended(state, since.plusMinutes(1), recovery.at()),
                    "The wrong number is %s in %s",
                    state,
                    recovery);
        }
    }

    private static Duration sinceOf(Alert alert) {
        String time = alert.text().replaceFirst(".*?[Ss]ince (.*?) UTC.*", "$1");
        return Simulation.timeOf(LocalDateTime.parse(
                        (time.contains("Dec") ? "2025 " : "2026 ") + time,
                        DateTimeFormatter.ofPattern("uuuu d MMM HH:mm", Locale.ENGLISH))
                .toInstant(ZoneOffset.UTC));
    }
}
