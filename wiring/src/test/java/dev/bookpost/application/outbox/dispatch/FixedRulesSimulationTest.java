package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules that any failure policy must keep, whatever its mechanism. */
class FixedRulesSimulationTest extends SimulationFixture {
    private static final String QUOTA = "550 5.4.5 Daily SMTP relay limit exceeded for user";

    @ParameterizedTest
    @CsvSource({"RCPT, 450 4.2.0 later", "MESSAGE, 450 4.2.0 later", "MESSAGE, 554 5.7.1 spam"})
    void a_lone_refused_email_gets_three_attempts_a_minute_apart_on_a_busy_system(Stage stage, String reply) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(200, i -> ofSeconds(i));

        run(InjectedFault.of(Scope.EMAILS, stage, reply, email -> email.number == 10));

        assertDeadAfterThreeAttempts(emails.subList(10, 11));
        assertThat(emails.get(10).tries)
                .extracting(each -> each.at().toSeconds() / 10)
                .containsExactly(1L, 7L, 13L);
    }

    @Test
    void probes_that_cost_an_attempt_keep_doubling_their_distance_under_a_quota() {
        simulation.countAllFailures(3);
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(150, i -> ofSeconds(i));

        run(InjectedFault.outage(Stage.MESSAGE, QUOTA, ofHours(1)));

        assertSentBy(emails, ofMinutes(5));
        // At the earliest after 0, 1, 3, 7, 15, 31, 63 and 123 seconds.
        assertThat(emails).filteredOn(email -> email.reached("primary")).hasSizeLessThanOrEqualTo(8);
    }

    @ParameterizedTest
    @CsvSource({"MAIL, 550 No", "RCPT, 554 No", "MESSAGE, 421 4.3.0 Oops", "MESSAGE, " + QUOTA})
    void sending_resumes_within_five_minutes_of_a_long_outage(Stage stage, String reply) {
        List<SimulatedEmail> emails = enqueue(300);

        run(InjectedFault.outage(stage, reply, ofHours(5)));

        assertSentBy(emails, ofHours(5).plus(ofMinutes(5)).plusSeconds(10));
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 0, " + QUOTA,
        "RCPT, 0, " + QUOTA,
        "MESSAGE, 0, " + QUOTA,
        "MESSAGE, 400, " + QUOTA,
        "QUOTA, 0, 429 Daily quota",
        "MESSAGE, 0, 454 Throttling failure",
        "MESSAGE, 0, 554 Glorp fnord"
    })
    void urgent_emails_take_freed_quota_before_bulk_ones(Stage stage, int resetsSecond, String reply) {
        enqueue(300).forEach(email -> email.isBulk = true);
        List<SimulatedEmail> resets = enqueue(5, i -> ofSeconds(resetsSecond));
        var refuse = InjectedFault.outage(stage, reply, InjectedFault.FOREVER).behaviour(new Random(1));
        AtomicInteger free = new AtomicInteger();
        simulation.at(ofMinutes(10), () -> free.set(5));
        simulation.primary.behaviour = (email, now) ->
                free.getAndUpdate(n -> Math.max(0, n - 1)) > 0 ? SimulatedProvider.ACCEPT : refuse.apply(email, now);

        simulation.run(ofMinutes(13));

        assertThat(resets).allMatch(email -> email.state() == MailState.SENT);
    }

    @Test
    void a_new_newsletter_does_not_take_the_quota_that_a_held_reset_is_waiting_for() {
        List<SimulatedEmail> reset = enqueue(1);
        enqueue(600, i -> ofSeconds(100 + i)).forEach(email -> email.isBulk = true);
        var refuse = InjectedFault.outage(Stage.MESSAGE, QUOTA, InjectedFault.FOREVER)
                .behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) ->
                now.toMinutes() >= 5 && simulation.firstAcceptance(0, Duration.ZERO) == null
                        ? SimulatedProvider.ACCEPT
                        : refuse.apply(email, now);

        simulation.run(ofMinutes(8));

        assertThat(reset).allMatch(email -> email.state() == MailState.SENT);
    }

    /** One connection, because {@code LoginGate} is what keeps several from logging in at once. */
    @ParameterizedTest
    @CsvSource({
        "AUTH, 535 5.7.8 Bad credentials, 1, false",
        "AUTH, 535 5.7.8 Bad credentials, 300, false",
        "AUTH, 535 5.7.8 Bad credentials, 300, true",
        "AUTH, 454 4.7.0 Too many login attempts, 300, false",
        "AUTH, 421 4.7.0 Too many failed logins: rate limit exceeded, 300, false"
    })
    void a_process_makes_at_most_four_refused_logins_in_ten_minutes(
            Stage stage, String reply, int count, boolean countsAll) {
        DispatcherSettings usual = simulation.settings;
        simulation.settings =
                new DispatcherSettings(1, usual.batch(), usual.poll(), usual.sendDeadline(), usual.margin());
        if (countsAll) {
            simulation.countAllFailures(3);
        }
        List<SimulatedEmail> emails = enqueue(count);

        run(InjectedFault.outage(stage, reply, ofHours(1)));

        List<Duration> logins = emails.stream()
                .flatMap(email -> email.tries.stream())
                .map(SimulatedEmail.Try::at)
                .filter(time -> time.toHours() < 1)
                .sorted()
                .toList();
        assertThat(IntStream.range(4, logins.size()))
                .isNotEmpty()
                .allMatch(i -> logins.get(i).minus(logins.get(i - 4)).toMinutes() >= 10);
        assertSentBy(emails, ofMinutes(65));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_start_and_retry_now_log_in_at_once(boolean restarts) {
        List<SimulatedEmail> emails = enqueue(1);
        if (restarts) {
            simulation.restartAt(ofSeconds(60), ofSeconds(1));
        } else {
            simulation.askToRetryAt(ofSeconds(60));
        }

        run(InjectedFault.outage(Stage.AUTH, "535 5.7.8 Bad credentials", ofSeconds(50)));

        assertSentBy(emails, ofSeconds(72));
    }

    @ParameterizedTest
    @CsvSource({"0, 10, false", "500, 10, false", "500, 100, false", "0, 100, false", "500, 10, true"})
    void good_emails_behind_thirty_that_lose_their_reply_are_sent_within_five_minutes(
            int code, int count, boolean usesKafka) {
        simulation.usesKafka = usesKafka;
        List<SimulatedEmail> bad = enqueue(30);
        List<SimulatedEmail> good = enqueue(count);

        runFailing(Stage.NO_REPLY, code, (email, second) -> bad.contains(email));

        assertSentBy(good, ofMinutes(5));
    }

    @ParameterizedTest
    @CsvSource({"500, false, false", "1000, false, false", "5000, false, true", "0, true, true", "0, false, true"})
    void they_are_also_sent_if_they_come_later_or_are_bulk(int second, boolean areBadBulk, boolean areGoodBulk) {
        List<SimulatedEmail> bad = enqueue(30);
        bad.forEach(email -> email.isBulk = areBadBulk);
        List<SimulatedEmail> good = enqueue(10, i -> ofSeconds(second));
        good.forEach(email -> email.isBulk = areGoodBulk);

        runFailing(Stage.NO_REPLY, 500, (email, now) -> bad.contains(email));

        assertSentWithin(good, ofMinutes(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 230, 260, 290})
    void another_senders_newsletter_takes_at_most_the_probes_slot_of_freed_quota(int resetsSecond) {
        enqueue(300).forEach(email -> email.isBulk = true);
        List<SimulatedEmail> resets = enqueue(5, i -> ofSeconds(resetsSecond));
        resets.forEach(email -> email.sender = 1);
        AtomicInteger free = new AtomicInteger();
        simulation.at(ofMinutes(10), () -> free.set(6));
        var refuse = InjectedFault.outage(Stage.MESSAGE, QUOTA, InjectedFault.FOREVER)
                .behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) ->
                free.getAndUpdate(n -> Math.max(0, n - 1)) > 0 ? SimulatedProvider.ACCEPT : refuse.apply(email, now);

        simulation.run(ofMinutes(13));

        assertThat(resets).allMatch(email -> email.state() == MailState.SENT);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAIL", "MESSAGE"})
    void a_demand_for_a_login_that_meets_one_sender_delays_no_other(Stage stage) {
        enqueue(3);
        List<SimulatedEmail> others = enqueue(60, i -> ofSeconds(1 + 20L * i));
        others.forEach(email -> email.sender = 1);

        run(InjectedFault.of(Scope.SENDER, stage, "530 5.7.1 Not authenticated", email -> email.sender == 0)
                .lasting(ofMinutes(30)));

        assertSentWithin(others, ofSeconds(90));
    }

    @ParameterizedTest
    @ValueSource(strings = {"554 5.7.1 Glorp", "421 4.3.0 Oops"})
    void many_recipients_that_are_refused_for_a_while_outlive_the_acceptance_of_a_few(String reply) {
        List<SimulatedEmail> emails = enqueue(200);
        enqueue(3, i -> ofSeconds(30 + 60L * i));

        run(InjectedFault.of(Scope.RECIPIENT, Stage.RCPT, reply, emails::contains)
                .lasting(ofMinutes(45)));

        assertThat(emails).filteredOn(email -> email.state() == MailState.SENT).hasSizeGreaterThanOrEqualTo(190);
    }

    @Test
    void other_emails_failures_do_not_cancel_a_probe() {
        simulation.settings = simulation.settings.withMaxPerSecond(10);
        List<SimulatedEmail> blocked = enqueue(5);
        enqueue(4_000, i -> Duration.ofMillis(100L * i)).forEach(email -> email.sender = 1);
        var block = InjectedFault.outage(Stage.MAIL, "550 No", ofSeconds(200)).behaviour(new Random(1));
        var unknown = InjectedFault.of(Scope.EMAILS, Stage.RCPT, "550 5.1.1 Who", email -> email.number % 4 == 0)
                .behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (email.sender == 0 ? block : unknown).apply(email, now);

        simulation.run(ofMinutes(10));

        assertSentBy(blocked, ofSeconds(270));
    }

    @Test
    void waking_for_a_moment_does_not_use_up_the_last_try_either() {
        List<SimulatedEmail> emails = enqueue(1);
        simulation.restartAt(ofMinutes(30), ofDays(4));
        simulation.restartAt(ofDays(4).plusMinutes(30).plusSeconds(5), ofHours(8));

        run(InjectedFault.outage(
                Stage.MESSAGE, "421 4.3.0 Oops", ofDays(4).plusHours(8).plusMinutes(31)));

        assertSentBy(emails, ofDays(4).plusHours(10));
    }

    @Test
    void one_recipient_whose_replies_are_lost_does_not_hold_the_emails_behind_it() {
        List<SimulatedEmail> lost = enqueue(30);
        lost.forEach(email -> email.person = 0);
        List<SimulatedEmail> others = enqueue(3);

        runFailing(Stage.NO_REPLY, 500, (email, second) -> lost.contains(email));

        assertSentBy(others, ofSeconds(90));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void one_lost_reply_is_not_shown_as_an_outage(boolean hasFallback, boolean usesKafka) {
        simulation.hasFallback = hasFallback;
        simulation.usesKafka = usesKafka;
        List<SimulatedEmail> emails = enqueue(1);
        enqueue(1, i -> ofMinutes(5));
        simulation.watchUntil(ofMinutes(5));

        runFailing(Stage.NO_REPLY, 0, (email, second) -> second == 0);

        assertSentBy(emails, ofSeconds(90));
        assertThat(simulation.store.states).containsOnly(RelayState.REACHABLE);
        assertThat(simulation.alerts).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT, 550 Requested action not taken: mailbox unavailable 550 Try again later",
        "RCPT, 550 5.1.1 User unknown. Please retry in 10 minutes",
        "MESSAGE, 552 5.3.4 Too big for now. Try later"
    })
    void with_retry_for_a_refusal_that_says_to_try_later_is_retried(Stage stage, String reply) {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> emails = enqueue(1);

        run(InjectedFault.outage(stage, reply, ofMinutes(30)));

        assertSentBy(emails, ofMinutes(65));
    }

    @ParameterizedTest
    @CsvSource({"MESSAGE, 421 4.3.0 Oops", "MAIL, 550 No", "RCPT, 450 4.2.0 later", "MESSAGE, 554 Glorp"})
    void time_without_a_running_process_does_not_use_up_the_last_try(Stage stage, String reply) {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> emails = enqueue(1);
        simulation.restartAt(ofMinutes(30), ofDays(4));

        run(InjectedFault.outage(stage, reply, ofDays(4).plusMinutes(50)));

        assertSentBy(emails, ofDays(4).plusMinutes(65));
    }

    @Test
    void a_job_that_runs_once_a_day_still_gives_up() {
        SimulatedEmail email = enqueue(1).getFirst();
        IntStream.range(0, 9)
                .forEach(day -> simulation.restartAt(
                        ofHours(23L * day).plusSeconds(10), ofHours(23).minusSeconds(10)));
        simulation.primary.behaviour = InjectedFault.outage(Stage.MESSAGE, "421 4.3.0 Oops", InjectedFault.FOREVER)
                .behaviour(new Random(1));

        simulation.run(ofDays(8));

        assertThat(email.stored.progress().reason()).isEqualTo(Reason.GIVEN_UP);
        assertThat(email.endedAt).isBetween(ofDays(3), ofDays(7));
    }

    @ParameterizedTest
    @CsvSource({
        "1, RCPT, 450 4.2.0 later",
        "1, MESSAGE, 554 Glorp",
        "30, MAIL, 550 No",
        "30, MESSAGE, 554 Glorp",
        "30, MESSAGE, " + QUOTA,
        "1, NO_REPLY, 500 Oops"
    })
    void an_email_gets_a_last_try_shortly_before_it_expires(int count, Stage stage, String reply) {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> emails = enqueue(count);
        emails.forEach(email -> email.lifetime = ofMinutes(50));

        run(InjectedFault.outage(stage, reply, ofMinutes(49)));

        assertSentBy(emails, ofMinutes(50));
    }

    @Test
    void counting_all_failures_also_counts_those_of_the_fallback() {
        simulation.countAllFailures(3);
        simulation.hasFallback = true;
        simulation.fallback.behaviour =
                InjectedFault.outage(Stage.MESSAGE, 554, InjectedFault.FOREVER).behaviour(new Random(1));
        List<SimulatedEmail> emails = enqueue(10);

        run(InjectedFault.outage(Stage.GREETING, "421 Closed", InjectedFault.FOREVER));

        assertDeadAfterThreeAttempts(emails);
    }
}
