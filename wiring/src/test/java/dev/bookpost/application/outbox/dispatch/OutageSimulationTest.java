package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.application.outbox.dispatch.SimulatedProvider.Response;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages in which the provider refuses every email. */
class OutageSimulationTest extends SimulationFixture {

    @ParameterizedTest
    @CsvSource({"MAIL, 451", "MAIL, 550", "MESSAGE, 450", "MESSAGE, 554", "MESSAGE, 403"})
    void an_unknown_refusal_of_every_email_moves_them_to_the_fallback(Stage stage, int code) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(30);

        run(InjectedFault.outage(stage, code, InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofSeconds(65));
        assertThat(emails).noneMatch(email -> email.endedAt.toSeconds() < 30);
    }

    @ParameterizedTest
    @EnumSource(names = {"MESSAGE", "RCPT"})
    void greylisting_at_the_fallback_is_not_retried_every_minute_for_days(Stage stage) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(1);
        simulation.fallback.behaviour = InjectedFault.outage(stage, "450 4.2.0 Greylisted", InjectedFault.FOREVER)
                .behaviour(new Random(1));

        run(InjectedFault.outage(Stage.CONNECT, 0, Duration.ofDays(1)));

        assertSentBy(emails, Duration.ofHours(25));
        assertThat(emails.getFirst().tries)
                .filteredOn(each -> each.provider().equals("fallback"))
                .hasSizeBetween(2, 400); // one a minute for an hour, and then at most one in five minutes
    }

    @Test
    void a_start_gives_the_emails_that_the_fallback_greylists_only_one_early_try() {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(1_000);
        simulation.fallback.behaviour = InjectedFault.outage(Stage.RCPT, "450 4.2.0 Greylisted", InjectedFault.FOREVER)
                .behaviour(new Random(1));
        simulation.restartAt(Duration.ofMinutes(15), Duration.ofSeconds(5));

        run(InjectedFault.outage(Stage.AUTH, "535 5.7.8 Bad credentials", Duration.ofMinutes(20)));

        assertSentBy(emails, Duration.ofMinutes(26));
        assertThat(emails).map(email -> email.tries.size()).allMatch(tries -> tries < 30);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_start_wakes_a_repaired_senders_emails_although_another_sender_is_still_blocked(int repaired) {
        List<SimulatedEmail> emails = enqueue(1_000);
        emails.forEach(email -> email.sender = email.number % 2);
        var fixedAtRestart =
                InjectedFault.outage(Stage.MAIL, 554, Duration.ofMinutes(32)).behaviour(new Random(1));
        var blocked = InjectedFault.outage(Stage.MAIL, 550, Duration.ofHours(2)).behaviour(new Random(1));
        simulation.primary.behaviour =
                (email, now) -> (email.sender == repaired ? fixedAtRestart : blocked).apply(email, now);
        simulation.restartAt(Duration.ofMinutes(32), Duration.ofSeconds(5));

        simulation.run(Duration.ofDays(1));

        assertSentBy(
                emails.stream().filter(email -> email.sender == repaired).toList(),
                Duration.ofMinutes(32).plusSeconds(30));
    }

    @Test
    void a_rate_limit_in_the_words_of_greylisting_slows_the_pace() {
        List<SimulatedEmail> emails = enqueue(1_000);

        run(InjectedFault.of(InjectedFault.Scope.RATE, Stage.MESSAGE, "450 4.2.0 Greylisted", email -> true));

        assertSentBy(emails, Duration.ofMinutes(10));
    }

    @Test
    void a_provider_that_greylists_every_message_for_an_hour_is_replaced_by_the_fallback() {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(8);

        run(InjectedFault.outage(Stage.MESSAGE, "450 4.2.0 Greylisted", InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofMinutes(70));
        assertThat(emails).noneMatch(email -> email.endedAt.toMinutes() < 60);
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
    void an_email_that_met_a_quota_takes_the_fallback_on_a_quiet_system() {
        simulation.hasFallback = true;
        simulation.fallback.behaviour =
                InjectedFault.outage(Stage.CONNECT, 0, Duration.ofMinutes(20)).behaviour(new Random(1));
        List<SimulatedEmail> emails = enqueue(1);

        run(InjectedFault.outage(Stage.QUOTA, 550, InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofMinutes(24));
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

    @Test
    void one_acceptance_does_not_kill_the_backlog_while_new_emails_are_refused_too() {
        enqueue(200);
        SimulatedEmail lucky = enqueue(1, i -> Duration.ofSeconds(100)).getFirst();
        enqueue(60, i -> Duration.ofSeconds(101 + 10L * i));

        runFailing(Stage.MESSAGE, 554, (email, second) -> !email.equals(lucky) && second < 1_800);

        assertSentBy(simulation.emails, Duration.ofMinutes(35));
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
        simulation.countAllFailures(2);
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(30);

        run(InjectedFault.outage(Stage.MAIL, 451, InjectedFault.FOREVER));

        assertSentBy(emails, Duration.ofMinutes(2));
    }

    @Test
    void the_note_on_a_held_email_names_no_other_recipient() {
        List<SimulatedEmail> emails = enqueue(30);
        simulation.primary.behaviour = (email, now) -> Response.failure(
                new Rejected(new Reply(500, "Internal error for " + email.recipient()), null, false, true));

        simulation.run(Duration.ofMinutes(1));

        assertThat(emails)
                .flatExtracting(email -> email.stored.log())
                .filteredOn(Attempt::recordsNoAttempt)
                .isNotEmpty()
                .allMatch(note ->
                        note.text().contains("Internal error") && !note.text().contains("@"));
    }

    @Test
    void filtered_emails_that_outlast_an_outage_do_not_keep_the_others_waiting() {
        List<SimulatedEmail> filtered = enqueue(30);
        List<SimulatedEmail> good = enqueue(100);
        var outage =
                InjectedFault.outage(Stage.MESSAGE, 554, InjectedFault.FOREVER).behaviour(new Random(1));
        var filter = InjectedFault.of(InjectedFault.Scope.EMAILS, Stage.MESSAGE, "557 Spam", filtered::contains)
                .behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (now.toMinutes() < 45 ? outage : filter).apply(email, now);

        simulation.run(Duration.ofHours(3));

        assertSentBy(good, Duration.ofMinutes(55));
    }
}
