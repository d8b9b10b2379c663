package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.smtp.outbox.client.ParsedReplies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A mail server that always accepts good emails, with bounces, suppressed addresses, long poll intervals, emails from another
 * process and rolling deploys, all generated from one seed.
 */
final class LossScenario {
    private static final Duration TRAFFIC_FOR = ofHours(4);
    private static final Duration SLACK = ofSeconds(15);

    private enum Fate {
        DELIVERED,
        DEFERRED_ONCE,
        TOO_LARGE,
        BLOCKED,
        MISTYPED,
        SUPPRESSED
    }

    /** The verb is the pattern that follows its count in a report. */
    private record Loss(String verb, Duration at, Duration reportedWithin) {}

    private final Random random;
    private final Simulation simulation;
    private final Duration poll;
    private final List<SimulatedProcess> senders = new ArrayList<>();
    private final List<Duration> exits = new ArrayList<>();
    private final Map<SimulatedEmail, Fate> fates = new LinkedHashMap<>();
    private final Set<SimulatedEmail> fromOtherProcess = new HashSet<>();
    private final List<Loss> losses = new ArrayList<>();

    LossScenario(long seed) {
        random = new Random(new Random(seed).nextLong());
        simulation = new Simulation(seed);
        simulation.processes = 0;
        simulation.retryFor = pick(null, ofDays(3));
        simulation.primary.behaviour = this::answer;
        poll = pick(ofSeconds(1), ofSeconds(30), ofMinutes(5), ofMinutes(20), ofHours(1), ofHours(1));
        IntStream.range(0, pick(1, 1, 2)).forEach(number -> startSender());
        if (random.nextInt(3) == 0) {
            simulation.at(Duration.ZERO, () -> new SimulatedProcess(simulation, ofSeconds(10), null).work.onNews());
        }
        IntStream.range(0, pick(0, 1, 3)).forEach(number -> deployAt(ofMinutes(20 + 70L * number)));
        for (int burst = pick(1, 5, 20); burst > 0; burst--) {
            Duration time =
                    ofSeconds(random.nextLong(pick(ofMinutes(15), TRAFFIC_FOR).toSeconds()));
            Fate fate = pick(Fate.DELIVERED, pick(Fate.values()), pick(Fate.values()));
            boolean isOwn = random.nextInt(3) > 0;
            IntStream.range(0, fate == Fate.DEFERRED_ONCE ? 1 : pick(1, 1, 2, 20))
                    .forEach(number -> enqueueAt(time, fate, isOwn));
        }
    }

    private void startSender() {
        senders.add(new SimulatedProcess(simulation, poll, simulation.primary));
    }

    /** The old process runs on for a while, and leaves an email that waits for its retry. */
    private void deployAt(Duration time) {
        Duration exit = time.plusSeconds(pick(20, 100, 400)).plusMillis(500);
        simulation.at(time, this::startSender);
        enqueueAt(exit.minusSeconds(3), Fate.DEFERRED_ONCE, true);
        simulation.at(exit, () -> senders.removeFirst().exit());
        exits.add(exit);
    }

    private void enqueueAt(Duration time, Fate fate, boolean isOwn) {
        SimulatedEmail email = new SimulatedEmail(simulation.emails.size(), time);
        email.isSuppressed = fate == Fate.SUPPRESSED;
        simulation.emails.add(email);
        fates.put(email, fate);
        simulation.at(time, () -> {
            simulation.store.add(email);
            if (isOwn) {
                senders.getFirst().work.onCommit();
            } else {
                fromOtherProcess.add(email);
            }
        });
    }

    private SimulatedProvider.Response answer(SimulatedEmail email, Duration now) {
        Fate fate = fates.get(email);
        if (fate == Fate.TOO_LARGE) {
            return refusal(email, "DOT", "552 5.3.4 Message too big");
        }
        if (fate == Fate.DEFERRED_ONCE && email.tries.isEmpty()) {
            return refusal(email, "RCPT", "451 4.7.1 Greylisted, try again later");
        }
        if (fate == Fate.BLOCKED || fate == Fate.MISTYPED) {
            simulation.at(now.plusSeconds(pick(2, 60, 900)), () -> bounce(email, fate == Fate.MISTYPED));
        }
        return SimulatedProvider.ACCEPT;
    }

    private static SimulatedProvider.Response refusal(SimulatedEmail email, String step, String reply) {
        return SimulatedProvider.Response.failure(ParsedReplies.of(step, reply, email.from(), email.recipient()));
    }

    private void bounce(SimulatedEmail email, boolean isHard) {
        simulation.store.problems.bounce(
                email, isHard ? BounceType.HARD : BounceType.SOFT, isHard ? "5.1.1" : "5.7.26");
        losses.add(new Loss("bounced", simulation.now(), isHard ? ofDays(1) : ofHours(1)));
        if (random.nextBoolean()) { // otherwise, a command has recorded it
            senders.getFirst().work.onNews();
        }
    }

    /** Runs until the last daily report is overdue, and checks the promises. */
    void runAndCheck() {
        simulation.run(TRAFFIC_FOR.plusHours(28));
        fates.forEach((email, fate) -> {
            checkIsOnTime(email);
            if (fate == Fate.SUPPRESSED) {
                losses.add(new Loss("skipped", email.endedAt, ofDays(1)));
            } else if (fate == Fate.TOO_LARGE) {
                losses.add(new Loss("dead", email.endedAt, ofHours(1)));
            }
        });
        List<Simulation.Alert> alerts = simulation.alerts;
        assertThat(alerts)
                .as("only reports, and no stop")
                .allMatch(alert -> alert.text().startsWith("Since"));
        for (int i = 1; i < alerts.size(); i++) {
            assertThat(alerts.get(i).at())
                    .isGreaterThanOrEqualTo(alerts.get(i - 1).at().plusHours(1));
        }
        losses.forEach(this::checkIsReportedOnceAndInTime);
    }

    private void checkIsOnTime(SimulatedEmail email) {
        assertThat(email.endedAt).as("%s", email).isNotNull();
        Duration longestPoll = poll.multipliedBy(5).dividedBy(4);
        Duration claimedAt =
                email.tries.isEmpty() ? email.endedAt : email.tries.getFirst().at();
        Duration wait = fromOtherProcess.contains(email) ? longestPoll : Duration.ZERO;
        assertThat(claimedAt)
                .as("the first try of %s", email)
                .isLessThan(email.enqueuedAt.plus(wait).plus(SLACK));

        Duration retryAt = claimedAt.plus(simulation.rules.retryDelay()).plus(SLACK);
        boolean isLeftBehind =
                exits.stream().anyMatch(exit -> exit.compareTo(claimedAt) >= 0 && exit.compareTo(retryAt) <= 0);
        Duration untilEarlyPoll = Collections.min(List.of(longestPoll, ofMinutes(7)));
        assertThat(email.endedAt)
                .as("the end of %s", email)
                .isLessThan(retryAt.plus(isLeftBehind ? untilEarlyPoll : Duration.ZERO));
    }

    private void checkIsReportedOnceAndInTime(Loss loss) {
        Duration deadline = loss.at().plus(loss.reportedWithin()).plus(poll).plus(SLACK);
        assertThat(reportedBy(deadline, loss.verb()))
                .as("%s in %s", loss, simulation.alerts)
                .isBetween(lostBy(loss.at(), loss.verb()), lostBy(deadline, loss.verb()));
    }

    private long lostBy(Duration time, String verb) {
        return losses.stream()
                .filter(loss -> loss.verb().equals(verb) && loss.at().compareTo(time) <= 0)
                .count();
    }

    private long reportedBy(Duration time, String verb) {
        Pattern count = Pattern.compile("(\\d+) emails? \\w+ " + verb);
        return simulation.alerts.stream()
                .filter(alert -> alert.at().compareTo(time) <= 0)
                .flatMap(alert -> count.matcher(alert.text()).results())
                .mapToLong(number -> Long.parseLong(number.group(1)))
                .sum();
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
