package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.rules.MailRules;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages in which the provider does not say whether it accepted an email. */
class LostRepliesSimulationTest extends SimulationFixture {

    @ParameterizedTest
    @CsvSource({"true, 1, 51", "true, 30, 51", "true, 3000, 51", "false, 1, 62", "false, 30, 66", "false, 3000, 66"})
    void server_errors_for_45_minutes_kill_nothing(boolean hasKeys, int count, int sentByMinute) {
        simulation.primary.hasKeys = hasKeys;
        List<SimulatedEmail> emails = enqueue(count);

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofMinutes(45)));

        assertSentBy(emails, Duration.ofMinutes(sentByMinute));
        assertThat(emails).allMatch(email -> hasKeys ? email.copiesDelivered() == 1 : email.tries.size() <= 3);
    }

    @ParameterizedTest
    @CsvSource({"true, false, 30", "false, false, 30", "true, true, 10", "false, true, 10", "false, true, 3"})
    void emails_are_sent_soon_after_server_errors_end(boolean hasKeys, boolean hasFallback, int count) {
        simulation.primary.hasKeys = hasKeys;
        simulation.hasFallback = hasFallback;
        List<SimulatedEmail> emails = enqueue(count);

        run(InjectedFault.outage(Stage.NO_REPLY, 503, Duration.ofSeconds(200)));

        assertSentBy(emails, Duration.ofSeconds(hasFallback ? 330 : 270));
    }

    @Test
    void new_emails_are_not_spent_on_probing_a_primary_that_loses_replies() {
        simulation.hasFallback = true;
        simulation.rules = new MailRules(Duration.ofMinutes(1), 3, Duration.ofMillis(30));
        SimulatedEmail first = simulation.enqueueAt(Duration.ZERO);
        List<SimulatedEmail> later = enqueue(3, i -> Duration.ofSeconds(5 + i));

        run(InjectedFault.outage(Stage.NO_REPLY, 503, Duration.ofMinutes(1)));

        assertSentWithin(later, Duration.ofSeconds(2));
        assertThat(later).allMatch(email -> email.tries.size() == 1);
        assertThat(first.tries)
                .filteredOn(attempt -> attempt.at().toSeconds() < 10)
                .hasSize(2);
    }

    @Test
    void acceptances_by_the_fallback_cause_no_extra_probes_of_the_primary() {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(3_000);
        simulation.latency = Duration.ofMillis(200);

        run(InjectedFault.outage(Stage.NO_REPLY, 0, Duration.ofMinutes(5)));

        assertThat(lostRepliesAfter(Duration.ofSeconds(30), emails)).isLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void a_sender_that_has_lost_no_reply_yet_starts_with_one_probe(boolean hasFallback) {
        simulation.hasFallback = hasFallback;
        enqueue(3);
        List<SimulatedEmail> others = enqueue(20, i -> Duration.ofMinutes(2));
        others.forEach(email -> email.sender = 1);

        run(InjectedFault.outage(Stage.NO_REPLY, 0, Duration.ofSeconds(130)));

        assertThat(lostRepliesAfter(Duration.ZERO, others)).isLessThanOrEqualTo(1);
        assertSentBy(others, Duration.ofMinutes(5));
    }

    @Test
    void lost_replies_of_one_sender_delay_another_only_until_its_first_email_is_accepted() {
        enqueue(30);
        List<SimulatedEmail> others = enqueue(20, i -> Duration.ofMinutes(2));
        others.forEach(email -> email.sender = 1);

        runFailing(Stage.NO_REPLY, 0, (email, second) -> email.sender == 0);

        assertSentWithin(others, Duration.ofSeconds(3));
    }

    private static long lostRepliesAfter(Duration time, List<SimulatedEmail> emails) {
        return emails.stream()
                .flatMap(email -> email.tries.stream())
                .filter(attempt -> attempt.at().compareTo(time) > 0)
                .filter(attempt -> attempt.outcome() instanceof SendOutcome.Rejected)
                .count();
    }

    @Test
    void probes_without_a_key_slow_down_from_fifteen_seconds_to_twenty_minutes() {
        List<SimulatedEmail> emails = enqueue(100);

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofHours(5)));

        List<Long> probes = emails.stream()
                .flatMap(email -> email.tries.stream())
                .map(attempt -> attempt.at().toSeconds())
                .filter(second -> second < Duration.ofHours(5).toSeconds())
                .sorted()
                .distinct()
                .toList();
        assertThat(probes.get(1)).isBetween(15L, 17L);
        assertThat(probes.getLast() - probes.get(probes.size() - 2)).isBetween(1_200L, 1_205L);
        assertSentBy(emails, Duration.ofHours(5).plusMinutes(21));
    }

    @Test
    void a_refused_connection_makes_probing_free_again() {
        List<SimulatedEmail> emails = enqueue(100);
        var silent = InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofMinutes(30))
                .behaviour(new Random(1));
        var closed =
                InjectedFault.outage(Stage.CONNECT, 0, Duration.ofMinutes(50)).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (now.toMinutes() < 30 ? silent : closed).apply(email, now);

        simulation.run(Duration.ofDays(1));

        assertSentBy(emails, Duration.ofMinutes(52));
    }

    @Test
    void a_held_last_attempt_survives_a_restart_and_is_made_when_an_operator_asks() {
        List<SimulatedEmail> emails = enqueue(1);
        simulation.crashAt(Duration.ofMinutes(3));
        simulation.askToRetryAt(Duration.ofMinutes(20));

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofMinutes(10)));

        assertSentBy(emails, Duration.ofMinutes(22));
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "120, 60"})
    void last_attempts_wait_until_another_email_is_accepted_or_for_an_hour(int otherEmailMinute, int sentMinute) {
        List<SimulatedEmail> emails = enqueue(2);
        simulation.enqueueAt(Duration.ofMinutes(otherEmailMinute));

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofSeconds(90)));

        assertSentBy(emails, Duration.ofMinutes(sentMinute + 2));
        assertThat(emails).allMatch(email -> email.tries.size() == 3 && email.endedAt.toMinutes() >= sentMinute);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void a_last_attempt_takes_the_fallback_once_its_hour_is_over(boolean restarts) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(1);
        if (restarts) {
            simulation.restartAt(Duration.ofMinutes(30), Duration.ofSeconds(10));
        }

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofDays(1)));

        assertSentBy(emails, Duration.ofMinutes(63));
    }

    @ParameterizedTest
    @CsvSource({"MESSAGE", "RCPT"})
    void replies_that_were_lost_hours_ago_send_no_refused_email_to_the_fallback(Stage stage) {
        simulation.hasFallback = true;
        enqueue(3);
        SimulatedEmail spam = simulation.enqueueAt(Duration.ofHours(5));
        var lost =
                InjectedFault.outage(Stage.NO_REPLY, 500, InjectedFault.FOREVER).behaviour(new Random(1));
        var refused = InjectedFault.outage(stage, 554, InjectedFault.FOREVER).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (email == spam ? refused : lost).apply(email, now);

        simulation.run(Duration.ofDays(1));

        assertDeadAfterThreeAttempts(List.of(spam));
    }

    @Test
    void a_key_is_trusted_for_23_hours() {
        simulation.primary.hasKeys = true;
        SimulatedEmail email = enqueue(1).getFirst();

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofDays(2)));

        assertThat(email.stored.progress().reason()).isEqualTo(Reason.ATTEMPTS);
        assertThat(email.endedAt).isBetween(Duration.ofHours(23), Duration.ofHours(24));
    }

    @Test
    void an_old_failure_does_not_shorten_the_hour_of_a_last_attempt() {
        SimulatedEmail old = enqueue(1).getFirst();
        List<SimulatedEmail> emails = enqueue(1, i -> Duration.ofMinutes(70));

        runFailing(Stage.NO_REPLY, 500, (email, second) -> email.equals(old) || second < 115 * 60);

        assertSentWithin(emails, Duration.ofMinutes(62));
    }
}
