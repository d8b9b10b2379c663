package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.ServerReply.Meaning;
import dev.bookpost.domain.outbox.MailState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes what happens to the emails of generated scenarios, to compare two versions of the failure policy. No build runs it
 * unless it is named; see tests/README.md.
 *
 * <p>If a seed breaks a promise, the run writes the figures and then fails. Check whether the same seed fails without
 * your change, because one time limit is missed in rare scenarios. If both providers lose replies, some emails can
 * be sent about 30 minutes after the recovery, where {@code Promises} allows 25.
 */
class OutcomeFigures {
    private static final Duration THREE_DAYS = Duration.ofDays(3);

    private final List<String> lines = new ArrayList<>();
    private final Map<String, Long> totals = new TreeMap<>();
    private final List<Long> bystanderMillis = new ArrayList<>();
    private final List<Long> drainMillis = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"default", "retry-for"})
    void the_promises_hold_in_the_measured_runs(String mode) throws IOException {
        long first = Long.getLong("figures.first", 0);
        LongStream.range(first, first + Long.getLong("figures.seeds", 100))
                .parallel()
                .forEach(seed -> {
                    Scenario scenario = new Scenario(seed, mode.equals("default") ? null : THREE_DAYS);
                    scenario.simulation.run(Duration.ofDays(30));
                    add(scenario);
                });
        totals.forEach((name, total) -> lines.add("total\t" + name + "\t" + total));
        addSpread("bystanders' delay", bystanderMillis);
        addSpread("time to drain", drainMillis);
        Files.write(Path.of("target", "figures-" + mode + ".tsv"), lines);

        assertThat(totals.keySet()).noneMatch(name -> name.startsWith("seeds with: "));
    }

    private synchronized void add(Scenario scenario) {
        Map<String, Long> counts = new TreeMap<>(Map.of("rows written", scenario.simulation.store.writes));
        Duration end = (scenario.relapse == null ? scenario.fault : scenario.relapse).end();
        long drain = -1;
        for (SimulatedEmail email : scenario.simulation.emails) {
            count(scenario, email, end, counts);
            if (email.state() != MailState.SENT || isFiltered(scenario, email)) {
                continue;
            }
            if (isBystander(scenario, email)) {
                Duration delay = email.endedAt.minus(email.enqueuedAt);
                bystanderMillis.add(delay.toMillis());
                counts.merge("bystanders delayed by over five minutes", delay.toSeconds() > 300 ? 1L : 0, Long::sum);
            } else if (email.enqueuedAt.compareTo(end) < 0 && email.endedAt.compareTo(end) >= 0) {
                drain = Math.max(drain, email.endedAt.minus(end).toMillis());
            }
        }
        if (drain >= 0) {
            drainMillis.add(drain);
        }
        String broken =
                new Promises(scenario).firstViolation().orElse("").replaceFirst("(?s)( (by|than) PT|: \\d|\\R).*", "");
        if (!broken.isEmpty()) {
            counts.put("seeds with: " + broken, 1L);
        }
        counts.forEach((name, count) -> totals.merge(name, count, Long::sum));
        lines.add("seed\t" + scenario.seed + "\t" + counts + "\t" + drain + "\t" + scenario);
    }

    private static void count(Scenario scenario, SimulatedEmail email, Duration end, Map<String, Long> counts) {
        counts.merge("emails", 1L, Long::sum);
        counts.merge("attempts", (long) email.tries.size(), Long::sum);
        counts.merge("duplicates", Math.max(0, email.copiesDelivered() - 1), Long::sum);
        if (email.copiesDelivered() == 0) {
            String cause = causeOfLoss(scenario, email, end);
            counts.merge("undelivered: " + cause, 1L, Long::sum);
            counts.merge("avoidable losses", cause.equals("hopeless") ? 0 : 1L, Long::sum);
        }
        if (isRefusedForItself(scenario, email) && email.reached("fallback")) {
            counts.merge("filtered emails offered to the fallback", 1L, Long::sum);
        }
    }

    /** A policy that knew the fault would have delivered all but the hopeless ones. */
    private static String causeOfLoss(Scenario scenario, SimulatedEmail email, Duration end) {
        Duration patience = email.lifetime == null ? THREE_DAYS : email.lifetime;
        boolean outlasts = scenario.fault.affects().test(email)
                && end.minus(email.enqueuedAt).compareTo(patience) > 0;
        if (email.endedAt == null) {
            return "still waiting";
        }
        if (isFiltered(scenario, email) || (outlasts && !isLimit(scenario))) {
            return "hopeless";
        }
        if (email.state() == MailState.EXPIRED) {
            return "expired";
        }
        if (gotFinalReply(scenario, email)) {
            return "a final reply that was untrue";
        }
        if (isLimit(scenario)) {
            return "a rate limit or rolling quota";
        }
        return scenario.fault.scope() == Scope.PROVIDER || scenario.fault.scope() == Scope.SENDER
                ? "an outage of the provider or sender"
                : "a passing refusal of the email or recipient";
    }

    private static boolean gotFinalReply(Scenario scenario, SimulatedEmail email) {
        return scenario.reply.is(Meaning.MISSING_MAILBOX, Meaning.INVALID_MESSAGE)
                || (email.reached("fallback")
                        && scenario.fallbackReply != null
                        && scenario.fallbackReply.is(Meaning.MISSING_MAILBOX));
    }

    private static boolean isLimit(Scenario scenario) {
        return scenario.fault.scope() == Scope.RATE || scenario.fault.scope() == Scope.ROLLING_QUOTA;
    }

    private static boolean isFiltered(Scenario scenario, SimulatedEmail email) {
        return scenario.filter != null && scenario.filter.affects().test(email);
    }

    private static boolean isRefusedForItself(Scenario scenario, SimulatedEmail email) {
        return scenario.fault.scope() == Scope.EMAILS
                && scenario.reply.is(Meaning.UNKNOWN)
                && scenario.fault.affects().test(email);
    }

    /** Groups, bulk emails and Kafka wait in order, whatever the policy does. */
    private static boolean isBystander(Scenario scenario, SimulatedEmail email) {
        return !scenario.fault.affects().test(email)
                && email.group == null
                && !email.isBulk
                && !scenario.simulation.usesKafka;
    }

    private void addSpread(String name, List<Long> millis) {
        List<Long> sorted = millis.stream().sorted().toList();
        for (int percent : sorted.isEmpty() ? new int[0] : new int[] {50, 90, 99, 100}) {
            double seconds = sorted.get((sorted.size() - 1) * percent / 100) / 1_000.0;
            lines.add("total\t" + name + " of " + sorted.size() + ", p" + percent + " in seconds\t" + seconds);
        }
    }
}
