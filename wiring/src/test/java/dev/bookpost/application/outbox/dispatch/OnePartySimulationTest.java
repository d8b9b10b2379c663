package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.application.outbox.dispatch.SimulatedProvider.Response;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.smtp.outbox.client.ParsedReplies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures of one email, message or sender, which must not be taken for an outage. */
@Tag("slow")
class OnePartySimulationTest extends SimulationFixture {

    private static final String SPAM = "554 5.7.1 Message rejected as spam";

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "false, true"})
    void one_email_whose_replies_are_lost_dies_after_three_attempts_and_delays_nobody(
            boolean hasKeys, boolean usesKafka) {
        simulation.usesKafka = usesKafka;
        simulation.primary.hasKeys = hasKeys;
        List<SimulatedEmail> emails = enqueue(100, i -> Duration.ofSeconds(3L * i));

        run(InjectedFault.of(Scope.EMAILS, Stage.NO_REPLY, "500 Oops", email -> email.number == 0));

        assertDeadAfterThreeAttempts(emails.subList(0, 1));
        assertThat(emails.getFirst().endedAt).isLessThan(Duration.ofMinutes(3));
        assertSentWithin(emails.subList(1, 100), Duration.ofSeconds(1));
    }

    @Test
    void a_thousand_refused_recipients_delay_nobody_by_more_than_five_seconds() {
        List<String> refusals = List.of(
                "450 4.1.2 Domain not found",
                "450 4.2.0 later",
                "451 Try again later",
                "554 5.7.1 Relay access denied");
        simulation.rules = new MailRules(Duration.ofMinutes(1), 3, Duration.ofSeconds(1));
        List<SimulatedEmail> refused = enqueue(1_000);
        List<SimulatedEmail> good = enqueue(300, i -> Duration.ofMillis(100L * i));
        simulation.primary.behaviour = (email, now) -> {
            if (email.number >= refused.size()) {
                return SimulatedProvider.ACCEPT;
            }
            String reply = refusals.get(email.number % refusals.size());
            var outcome = ParsedReplies.of("RCPT", reply, email.from(), email.recipient());
            return new Response(outcome, false, Duration.ofMillis(10)); // a pass takes 2.5 s on four connections
        };

        simulation.run(Duration.ofSeconds(40));

        assertSentWithin(good, Duration.ofSeconds(5));
        assertThat(refused).allMatch(email -> !email.tries.isEmpty() && email.state() != MailState.SENT);
    }

    @Test
    void a_reply_that_looks_like_an_outage_but_meets_one_email_pauses_nobody_for_long() {
        List<SimulatedEmail> emails = enqueue(100, i -> Duration.ofSeconds(i == 0 ? 0 : 100L * i - 99));

        run(InjectedFault.of(Scope.EMAILS, Stage.CONNECT, "403 Access denied", email -> email.number == 0));

        assertSentWithin(emails.subList(2, 100), Duration.ofSeconds(3));
        assertThat(emails.getFirst().stored.progress().reason()).isEqualTo(Reason.GIVEN_UP);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAIL", "MESSAGE"})
    void a_blocked_sender_does_not_use_up_the_probes_of_another(Stage stage) {
        enqueue(200);
        List<SimulatedEmail> other = enqueue(1, i -> Duration.ofSeconds(100));
        other.getFirst().sender = 1;

        runFailing(stage, 554, (email, second) -> email.sender == 0 || second < 102);

        assertSentWithin(other, Duration.ofSeconds(stage == Stage.MAIL ? 10 : 62)); // its own first retry
    }

    @ParameterizedTest
    @CsvSource({"MAIL, 451, 1, 1", "NO_REPLY, 500, 200, 960"})
    void a_backlog_that_always_fails_does_not_starve_new_emails(Stage stage, int code, int backlog, int seconds) {
        List<SimulatedEmail> failing = enqueue(backlog);
        List<SimulatedEmail> good = enqueue(10, i -> Duration.ofSeconds(3_001L * (i + 1)));

        runFailing(stage, code, (email, second) -> failing.contains(email));

        assertSentWithin(good, Duration.ofSeconds(seconds));
    }

    @Test
    void after_an_outage_one_email_that_draws_its_reply_dies_after_three_attempts() {
        enqueue(30);
        List<SimulatedEmail> refused = enqueue(1, i -> Duration.ofSeconds(400));

        runFailing(Stage.MESSAGE, 554, (email, second) -> refused.contains(email) || second < 100);

        assertDeadAfterThreeAttempts(refused);
    }

    @Test
    void one_deferred_recipient_dies_after_exactly_three_attempts() {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(1);

        run(InjectedFault.of(Scope.EMAILS, Stage.RCPT, "450 4.2.0 later", email -> true));

        assertDeadAfterThreeAttempts(emails);
    }

    @Test
    void the_copies_of_one_message_prove_no_outage() {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(30);
        emails.forEach(email -> email.message = 0);

        run(InjectedFault.outage(Stage.MESSAGE, 554, InjectedFault.FOREVER));

        assertDeadAfterThreeAttempts(emails);
    }

    @Test
    void messages_with_a_recognised_fault_prove_no_outage() {
        List<SimulatedEmail> emails = enqueue(30);
        simulation.primary.behaviour = (email, now) ->
                Response.failure(new Rejected(new Reply(552, "552 Too large"), Reason.REFUSED, false, false));

        simulation.run(Duration.ofDays(1));

        assertThat(emails).allMatch(email -> email.state() == MailState.DEAD && email.tries.size() == 1);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "20, 63"})
    void filtered_emails_do_not_all_reach_the_fallback(int firstGoodSecond, int mostThatMay) {
        simulation.hasFallback = true;
        List<SimulatedEmail> filtered = enqueue(500);
        List<SimulatedEmail> good = enqueue(100, i -> Duration.ofSeconds(firstGoodSecond + 2L * i));

        run(InjectedFault.of(Scope.EMAILS, Stage.MESSAGE, SPAM, filtered::contains));

        assertThat(filtered).filteredOn(email -> email.reached("fallback")).hasSizeLessThanOrEqualTo(mostThatMay);
        assertThat(filtered).allMatch(email -> email.reached("fallback") || email.state() == MailState.DEAD);
        assertSentWithin(good, Duration.ofSeconds(4));
    }

    @ParameterizedTest
    @ValueSource(doubles = {10, Double.POSITIVE_INFINITY})
    void filtered_emails_do_not_use_up_the_rate_after_one_was_accepted_on_retry(double maxPerSecond) {
        simulation.settings = simulation.settings.withMaxPerSecond(maxPerSecond);
        SimulatedEmail lucky = enqueue(1).getFirst();
        List<SimulatedEmail> filtered = enqueue(500, i -> Duration.ofSeconds(70));
        List<SimulatedEmail> good = enqueue(300, i -> Duration.ofSeconds(60L + i));

        run(InjectedFault.of(
                Scope.EMAILS,
                Stage.MESSAGE,
                SPAM,
                email -> email.equals(lucky) ? email.tries.isEmpty() : filtered.contains(email)));

        assertSentWithin(good, Duration.ofSeconds(maxPerSecond == 10 ? 12 : 4));
        assertThat(filtered).allMatch(email -> email.state() == MailState.DEAD && email.endedAt.toMinutes() < 6);
        assertThat(simulation.store.states)
                .as("throttled once for each attempt")
                .hasSizeLessThanOrEqualTo(7);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAIL", "MESSAGE", "SENDER_REFUSED"})
    void a_blocked_sender_delays_no_other(Stage stage) {
        simulation.hasFallback = true;
        simulation.settings = simulation.settings.withMaxPerSecond(10);
        List<SimulatedEmail> blocked = enqueue(200);
        List<SimulatedEmail> others = enqueue(241, i -> Duration.ofMillis(830L * i));
        others.forEach(email -> email.sender = 1);
        List<RelayState> earlyStates = new ArrayList<>();
        simulation.at(Duration.ofMinutes(10), () -> earlyStates.addAll(simulation.store.states));

        simulation.primary.behaviour = blockedSender(stage).behaviour(new Random(1));
        simulation.run(Duration.ofMinutes(11));

        assertSentWithin(others, Duration.ofSeconds(5));
        assertThat(blocked).noneMatch(email -> email.state() == MailState.DEAD);
        assertThat(blocked)
                .as("moved while the other sender's first email was waiting for its turn")
                .filteredOn(email -> email.reached("fallback"))
                .hasSizeLessThanOrEqualTo(stage == Stage.MESSAGE ? 20 : 0);
        assertThat(earlyStates).hasSizeLessThanOrEqualTo(5).endsWith(RelayState.REACHABLE);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAIL", "MESSAGE", "SENDER_REFUSED"})
    void a_blocked_senders_emails_are_given_up_after_three_days(Stage stage) {
        simulation.hasFallback = true;
        List<SimulatedEmail> blocked = enqueue(8);
        enqueue(241, i -> Duration.ofMillis(830L * i)).forEach(email -> email.sender = 1);

        run(blockedSender(stage));

        assertThat(blocked)
                .allMatch(email ->
                        email.reached("fallback") || email.stored.progress().reason() == Reason.GIVEN_UP)
                .anyMatch(email -> email.endedAt.toHours() >= 72);
    }

    @ParameterizedTest
    @CsvSource({"MAIL, 451, 5", "NO_REPLY, 500, 2"})
    void a_new_sender_is_not_held_for_the_failures_of_others(Stage stage, int code, int failingSenders) {
        enqueue(60, i -> Duration.ofSeconds(10L * i)).forEach(email -> email.sender = email.number % failingSenders);
        List<SimulatedEmail> other = enqueue(1, i -> Duration.ofSeconds(595));
        other.getFirst().sender = failingSenders;

        runFailing(stage, code, (email, second) -> !other.contains(email));

        assertSentWithin(other, Duration.ofSeconds(2));
    }

    @Test
    void a_held_email_is_tried_before_it_is_given_up() {
        simulation.primary.hasKeys = true;
        List<SimulatedEmail> failing = enqueue(100);
        List<SimulatedEmail> good = enqueue(1);

        run(InjectedFault.of(Scope.EMAILS, Stage.NO_REPLY, "500 Oops", failing::contains));

        assertSentWithin(good, Duration.ofHours(73));
    }

    private static InjectedFault blockedSender(Stage stage) {
        return InjectedFault.of(Scope.SENDER, stage, "451 4.3.0 Temporary problem", email -> email.sender == 0);
    }
}
