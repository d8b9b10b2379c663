package dev.bookpost.application.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.InjectedFault.Scope;
import dev.bookpost.application.outbox.InjectedFault.Stage;
import dev.bookpost.application.outbox.SimulatedProvider.Response;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.RetryPolicy;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Particular failures with the default settings, checked more tightly than generated ones can be. */
class OutageSimulationTest {

    private static final String SPAM = "554 5.7.1 Message rejected as spam";

    private final Simulation simulation = new Simulation(1);

    private List<SimulatedEmail> enqueue(int emails, IntFunction<Duration> time) {
        return IntStream.range(0, emails)
                .mapToObj(i -> simulation.enqueueAt(time.apply(i)))
                .toList();
    }

    private List<SimulatedEmail> enqueue(int emails) {
        return enqueue(emails, i -> Duration.ZERO);
    }

    private void run(InjectedFault fault) {
        simulation.primary.behaviour = fault.behaviour(new Random(1));
        simulation.run(Duration.ofDays(5));
    }

    private static void assertSentBy(List<SimulatedEmail> emails, Duration time) {
        assertThat(emails).allMatch(email -> email.state() == MailState.SENT && email.endedAt.compareTo(time) <= 0);
    }

    private static void assertSentWithin(List<SimulatedEmail> emails, Duration delay) {
        emails.forEach(email -> assertSentBy(List.of(email), email.enqueuedAt.plus(delay)));
    }

    private static void assertDeadAfterThreeAttempts(List<SimulatedEmail> emails) {
        assertThat(emails)
                .allMatch(email -> email.stored.progress().reason() == Reason.ATTEMPTS && email.tries.size() == 3);
    }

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

        assertSentBy(emails, Duration.ofSeconds(270));
    }

    @Test
    void probes_without_a_key_slow_down_from_fifteen_seconds_to_fifteen_minutes() {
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
        assertThat(probes.getLast() - probes.get(probes.size() - 2)).isBetween(900L, 905L);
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

    @Test
    void a_key_is_trusted_for_23_hours() {
        simulation.primary.hasKeys = true;
        SimulatedEmail email = enqueue(1).getFirst();

        run(InjectedFault.outage(Stage.NO_REPLY, 500, Duration.ofDays(2)));

        assertThat(email.stored.progress().reason()).isEqualTo(Reason.ATTEMPTS);
        assertThat(email.endedAt).isBetween(Duration.ofHours(23), Duration.ofHours(24));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void one_email_whose_replies_are_lost_dies_after_three_attempts_and_delays_nobody(boolean hasKeys) {
        simulation.primary.hasKeys = hasKeys;
        List<SimulatedEmail> emails = enqueue(100, i -> Duration.ofSeconds(3L * i));

        run(InjectedFault.of(Scope.EMAILS, Stage.NO_REPLY, "500 Oops", email -> email.number == 0));

        assertDeadAfterThreeAttempts(emails.subList(0, 1));
        assertSentWithin(emails.subList(1, 100), Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @CsvSource({"MAIL, 451", "MAIL, 550", "MESSAGE, 450", "MESSAGE, 554", "MESSAGE, 403"})
    void an_unknown_refusal_of_every_email_moves_them_to_the_fallback(Stage stage, int code) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(30);

        run(InjectedFault.outage(stage, code, InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofSeconds(65));
        assertThat(emails).filteredOn(email -> email.endedAt.toSeconds() < 15).hasSizeGreaterThanOrEqualTo(28);
    }

    @ParameterizedTest
    @CsvSource({"MAIL, 451", "MAIL, 550", "MESSAGE, 450", "MESSAGE, 554", "RCPT, 554"})
    void without_a_fallback_they_wait_for_three_days(Stage stage, int code) {
        List<SimulatedEmail> emails = enqueue(30);

        run(InjectedFault.outage(stage, code, InjectedFault.FOREVER));

        assertThat(emails)
                .allMatch(
                        email -> email.stored.progress().reason() == Reason.GIVEN_UP && email.endedAt.toHours() >= 72);
        assertThat(simulation.store.states.getLast().isUp()).isFalse();
    }

    @Test
    void an_outage_whose_wording_changes_with_every_reply_kills_nothing() {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(30);
        Random random = new Random(1);
        simulation.primary.behaviour = (email, now) -> Response.failure(new Rejected(
                new Reply(550, "550 " + Long.toString(random.nextLong(), 26).replaceAll("[^a-z]", "")),
                null,
                false,
                false));

        simulation.run(Duration.ofDays(1));

        assertSentBy(emails, Duration.ofSeconds(65));
    }

    @Test
    void when_both_providers_refuse_everything_the_first_to_recover_sends() {
        simulation.hasFallback = true;
        simulation.fallback.behaviour =
                InjectedFault.outage(Stage.MESSAGE, 451, InjectedFault.FOREVER).behaviour(new Random(1));
        List<SimulatedEmail> emails = enqueue(30);

        run(InjectedFault.outage(Stage.MESSAGE, 554, Duration.ofMinutes(10)));

        assertSentBy(emails, Duration.ofMinutes(13));
    }

    @Test
    void acceptances_for_the_servers_own_domain_do_not_hide_an_outage() {
        List<SimulatedEmail> emails = enqueue(210, i -> Duration.ofSeconds(i));
        var refuse =
                InjectedFault.outage(Stage.MESSAGE, 554, Duration.ofMinutes(10)).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> email.number % 7 == 0
                ? new Response(new Delivered(new Reply(250, "250 OK"), true), true, null)
                : refuse.apply(email, now);

        simulation.run(Duration.ofDays(1));

        assertSentBy(emails, Duration.ofMinutes(13));
    }

    @Test
    void a_reply_that_looks_like_an_outage_but_meets_one_email_pauses_nobody_for_long() {
        List<SimulatedEmail> emails = enqueue(100, i -> Duration.ofSeconds(i == 0 ? 0 : 100L * i - 99));

        run(InjectedFault.of(Scope.EMAILS, Stage.CONNECT, "403 Access denied", email -> email.number == 0));

        assertSentWithin(emails.subList(2, 100), Duration.ofSeconds(3));
        assertThat(emails.getFirst().stored.progress().reason()).isEqualTo(Reason.GIVEN_UP);
    }

    @Test
    void an_email_that_met_a_quota_takes_the_fallback_on_a_quiet_system() {
        simulation.hasFallback = true;
        simulation.fallback.behaviour =
                InjectedFault.outage(Stage.CONNECT, 0, Duration.ofMinutes(20)).behaviour(new Random(1));
        List<SimulatedEmail> emails = enqueue(1);

        run(InjectedFault.outage(Stage.QUOTA, 550, InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofMinutes(24));
    }

    /** Fails the emails that the condition chooses, given the second of the attempt. */
    private void runFailing(Stage stage, int code, BiPredicate<SimulatedEmail, Long> fails) {
        var failure = InjectedFault.outage(stage, code, InjectedFault.FOREVER).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) ->
                fails.test(email, now.toSeconds()) ? failure.apply(email, now) : SimulatedProvider.ACCEPT;
        simulation.run(Duration.ofHours(12));
    }

    @ParameterizedTest
    @CsvSource({"MESSAGE, 7200", "MAIL, 7200", "MESSAGE, 900", "MAIL, 900"})
    void a_senders_earlier_failure_does_not_keep_it_from_the_fallback(Stage stage, int start) {
        simulation.hasFallback = true;
        SimulatedEmail early = enqueue(1).getFirst();
        enqueue(1, i -> Duration.ofMinutes(10)).getFirst().sender = 1;
        List<SimulatedEmail> emails = enqueue(60, i -> Duration.ofSeconds(start));
        emails.forEach(email -> email.sender = email.number % 2);

        runFailing(stage, 554, (email, second) -> email.equals(early) || second >= start);

        assertSentWithin(emails, Duration.ofMinutes(5));
    }

    @ParameterizedTest
    @EnumSource(names = {"MAIL", "MESSAGE"})
    void a_blocked_sender_does_not_use_up_the_probes_of_another(Stage stage) {
        enqueue(200);
        List<SimulatedEmail> other = enqueue(1, i -> Duration.ofSeconds(100));
        other.getFirst().sender = 1;

        runFailing(stage, 554, (email, second) -> email.sender == 0 || second < 102);

        assertSentWithin(other, Duration.ofSeconds(10));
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
    void one_acceptance_does_not_kill_the_backlog_while_new_emails_are_refused_too() {
        enqueue(200);
        SimulatedEmail lucky = enqueue(1, i -> Duration.ofSeconds(100)).getFirst();
        enqueue(60, i -> Duration.ofSeconds(101 + 10L * i));

        runFailing(Stage.MESSAGE, 554, (email, second) -> !email.equals(lucky) && second < 1_800);

        assertSentBy(simulation.emails, Duration.ofMinutes(35));
    }

    @Test
    void an_old_failure_does_not_shorten_the_hour_of_a_last_attempt() {
        SimulatedEmail old = enqueue(1).getFirst();
        List<SimulatedEmail> emails = enqueue(1, i -> Duration.ofMinutes(70));

        runFailing(Stage.NO_REPLY, 500, (email, second) -> email.equals(old) || second < 115 * 60);

        assertSentWithin(emails, Duration.ofMinutes(62));
    }

    @Test
    void after_an_outage_one_email_that_draws_its_reply_dies_after_three_attempts() {
        enqueue(30);
        List<SimulatedEmail> refused = enqueue(1, i -> Duration.ofSeconds(400));

        runFailing(Stage.MESSAGE, 554, (email, second) -> refused.contains(email) || second < 100);

        assertDeadAfterThreeAttempts(refused);
    }

    @Test
    void restarts_during_an_outage_kill_nothing() {
        List<SimulatedEmail> emails = enqueue(30);
        IntStream.rangeClosed(1, 3).forEach(i -> simulation.crashAt(Duration.ofSeconds(600L * i + 7)));

        run(InjectedFault.outage(Stage.MESSAGE, 554, Duration.ofHours(1)));

        assertSentBy(emails, Duration.ofMinutes(66));
    }

    @Test
    void counting_all_failures_fails_over_at_the_first_failure_at_mail() {
        MailRules usual = simulation.rules;
        RetryPolicy countAll = new RetryPolicy(true, Backoff.FIXED, Set.of());
        simulation.rules =
                new MailRules(usual.leaseLength(), 2, usual.retryDelay(), countAll, usual.checkPublicationAfter());
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(30);

        run(InjectedFault.outage(Stage.MAIL, 451, InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofMinutes(2));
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
        assertThat(simulation.store.states).hasSizeLessThanOrEqualTo(5);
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

        run(InjectedFault.of(Scope.SENDER, stage, "451 4.3.0 Temporary problem", email -> email.sender == 0));

        assertSentWithin(others, Duration.ofSeconds(5));
        assertThat(blocked)
                .allMatch(email ->
                        email.reached("fallback") || email.stored.progress().reason() == Reason.GIVEN_UP);
        assertThat(blocked)
                .as("moved while the other sender's first email was waiting for its turn")
                .filteredOn(email -> email.reached("fallback"))
                .hasSizeLessThanOrEqualTo(stage == Stage.MESSAGE ? 20 : 0);
        assertThat(earlyStates).hasSizeLessThanOrEqualTo(5).endsWith(RelayState.REACHABLE);
    }
}
