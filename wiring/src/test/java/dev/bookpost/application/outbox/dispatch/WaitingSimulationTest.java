package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who waits while others fail, what that costs, and what operators are told. */
@Tag("slow")
class WaitingSimulationTest extends SimulationFixture {
    private static final String QUOTA = "550 5.4.5 Daily SMTP relay limit exceeded for user";

    @ParameterizedTest
    @CsvSource({
        "MAIL, SENDER, " + QUOTA,
        "MESSAGE, SENDER, " + QUOTA,
        "MESSAGE, RECIPIENT, " + QUOTA,
        "MESSAGE, EMAILS, " + QUOTA,
        "MESSAGE, SENDER, 454 Throttling failure",
        "MESSAGE, RECIPIENT, 454 Throttling failure",
        "CONNECT, SENDER, 403 Access denied"
    })
    void a_limit_on_one_party_delays_another_by_at_most_90_seconds(Stage stage, Scope party, String reply) {
        List<SimulatedEmail> limited = enqueue(200);
        limited.forEach(email -> email.person = party == Scope.RECIPIENT ? 0 : email.number);
        List<SimulatedEmail> resets = enqueue(10, i -> ofSeconds(1 + 170L * i));
        resets.forEach(email -> email.sender = party == Scope.SENDER ? 1 : 0);

        run(InjectedFault.of(party, stage, reply, limited::contains).lasting(ofMinutes(40)));

        assertSentWithin(resets, ofSeconds(90));
        assertSentBy(limited, ofMinutes(46));
    }

    /** A slow reply moves the probes, so that the last one of the first minute can come just before its end. */
    @ParameterizedTest
    @ValueSource(ints = {0, 500, 1_000, 1_500, 2_000})
    void one_senders_quota_pauses_the_others_for_under_90_seconds_whenever_the_probes_fall(int replyMillis) {
        simulation.latency = Duration.ofMillis(replyMillis);
        List<SimulatedEmail> limited = enqueue(20);
        List<SimulatedEmail> reset = enqueue(1, i -> ofSeconds(2));
        reset.getFirst().sender = 1;

        run(InjectedFault.of(Scope.SENDER, Stage.MESSAGE, QUOTA, limited::contains)
                .lasting(ofMinutes(10)));

        assertSentWithin(reset, ofSeconds(90));
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_REPLY", "MESSAGE"})
    void good_emails_get_past_messages_that_lose_their_reply_or_connection(Stage stage) {
        List<SimulatedEmail> bad = enqueue(30);
        List<SimulatedEmail> good = enqueue(3);

        runFailing(stage, 0, (email, second) -> bad.contains(email));

        assertSentBy(good, ofMinutes(4));
    }

    @Test
    void a_held_email_is_tried_by_half_its_lifetime() {
        enqueue(30, i -> ofMinutes(i));
        List<SimulatedEmail> code = enqueue(1, i -> ofMinutes(30));
        code.getFirst().lifetime = ofMinutes(2);

        runFailing(Stage.NO_REPLY, 500, (email, second) -> second < 30 * 60);

        assertSentWithin(code, ofSeconds(62));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void a_held_backlog_costs_about_one_pass_and_follows_a_recovery(int processes) {
        simulation.processes = processes;
        List<SimulatedEmail> held = enqueue(10_000);
        List<SimulatedEmail> others = enqueue(40, i -> ofSeconds(10 + 10L * i));
        others.forEach(email -> email.sender = 1);
        AtomicLong writes = new AtomicLong();
        simulation.at(ofMinutes(7), () -> writes.set(simulation.store.writes));

        runFailing(Stage.MAIL, 550, (email, second) -> email.sender == 0 && second < 7 * 60);

        assertThat(writes.get()).isLessThan(12_000);
        assertSentWithin(others, ofSeconds(1));
        assertSentBy(held, ofMinutes(10));
    }

    @Test
    void one_held_sender_gives_one_report() {
        simulation.processes = 2;
        enqueue(40);
        enqueue(400, i -> ofSeconds(3L * i)).forEach(email -> email.sender = 1);
        simulation.watchUntil(ofMinutes(20));

        runFailing(Stage.MAIL, 550, (email, second) -> email.sender == 0 && second < 14 * 60);

        assertThat(simulation.shownAsNormal.subSet(ofSeconds(125), ofMinutes(14)))
                .isEmpty();
        assertThat(simulation.alerts).satisfiesExactly(alert -> {
            assertThat(alert.text())
                    .contains("40 emails are delayed", "550 Glorp fnord")
                    .doesNotContain("@");
            assertThat(alert.at()).isBetween(ofSeconds(120), ofSeconds(130));
        });
    }

    @Test
    void a_new_kind_of_cause_is_announced_an_hour_after_the_first() {
        enqueue(1);
        SimulatedEmail overQuota = simulation.enqueueAt(ofMinutes(10));
        overQuota.sender = 2;
        enqueue(400, i -> ofSeconds(20L * i)).forEach(email -> email.sender = 1);
        var refused = InjectedFault.of(Scope.SENDER, Stage.MAIL, "550 No", email -> email.sender == 0)
                .behaviour(new Random(1));
        var quota =
                InjectedFault.outage(Stage.RCPT, QUOTA, InjectedFault.FOREVER).behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (email.equals(overQuota) ? quota : refused).apply(email, now);
        simulation.watchUntil(ofMinutes(130));

        simulation.run(ofMinutes(130));

        assertThat(simulation.alerts)
                .extracting(alert -> alert.at().toMinutes())
                .containsExactly(2L, 62L);
        assertThat(simulation.alerts.getLast().text()).contains("relay limit exceeded");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_wrong_password_gives_one_alert_also_from_a_job(boolean isJob) {
        if (isJob) {
            runAsJob();
        }
        enqueue(30, i -> ofMinutes(i));
        simulation.watchUntil(ofMinutes(30));

        run(InjectedFault.outage(Stage.AUTH, "535 5.7.8 Bad credentials", ofMinutes(15)));

        assertThat(simulation.alerts)
                .extracting(Simulation.Alert::text)
                .satisfiesExactly(
                        text -> assertThat(text).contains("rejects the credentials"),
                        text -> assertThat(text).contains("has recovered"));
    }

    @Test
    void a_forgotten_pause_is_announced_after_an_hour() {
        simulation.store.pausedSince = simulation.store.now();
        enqueue(1);
        simulation.watchUntil(ofMinutes(150));

        simulation.run(ofMinutes(150));

        assertThat(simulation.alerts)
                .singleElement()
                .matches(alert -> alert.at().toMinutes() == 60 && alert.text().contains("paused"));
    }

    @ParameterizedTest
    @CsvSource({
        "PROVIDER, RCPT, 450 4.2.0 Greylisted, 1",
        "PROVIDER, RCPT, 450 4.2.0 See https://mx.example/greylisting, 1",
        "RATE, MESSAGE, 454 Throttling failure, 4000"
    })
    void greylisting_and_throttling_that_makes_progress_alert_nobody(
            Scope scope, Stage stage, String reply, int emails) {
        enqueue(emails);
        simulation.watchUntil(ofMinutes(20));

        run(InjectedFault.of(scope, stage, reply, email -> true).lasting(ofMinutes(15)));

        assertThat(simulation.now()).isGreaterThan(ofMinutes(5));
        assertThat(simulation.alerts).isEmpty();
    }

    @Test
    void refusals_for_one_domain_are_not_shown_as_an_outage_and_do_not_mask_one() {
        List<SimulatedEmail> blocked = enqueue(12);
        blocked.forEach(email -> email.person = 7 * email.number);
        enqueue(10, i -> ofSeconds(100L * i));
        var refused = InjectedFault.of(Scope.RECIPIENT, Stage.RCPT, "550 5.7.1 Blocked", blocked::contains)
                .behaviour(new Random(1));
        var down = InjectedFault.outage(Stage.GREETING, "421 Closed", InjectedFault.FOREVER)
                .behaviour(new Random(1));
        simulation.primary.behaviour = (email, now) -> (now.toMinutes() < 5 ? refused : down).apply(email, now);
        simulation.watchUntil(ofMinutes(10));

        simulation.run(ofMinutes(10));

        assertThat(simulation.store.states).doesNotContain(RelayState.REJECTING);
        assertThat(simulation.alerts)
                .extracting(Simulation.Alert::text)
                .filteredOn(text -> text.contains("has stopped"))
                .singleElement()
                .asString()
                .contains("unreachable");
    }

    @Test
    void unknown_addresses_in_the_servers_own_domain_die_among_accepted_ones() {
        List<SimulatedEmail> emails = enqueue(50, i -> ofSeconds(i));
        emails.forEach(email -> email.isToOwnDomain = true);

        run(InjectedFault.of(Scope.RECIPIENT, Stage.RCPT, "550 5.1.1 User unknown", email -> email.number % 2 == 0));

        assertThat(emails)
                .allMatch(email -> email.tries.size() == 1
                        && email.state() == (email.number % 2 == 0 ? MailState.DEAD : MailState.SENT));
    }

    @Test
    void loops_to_two_limited_recipients_do_not_take_every_probe() {
        List<SimulatedEmail> limited = enqueue(600, i -> ofSeconds(2L * i));
        limited.forEach(email -> email.person = email.number % 2);
        List<SimulatedEmail> resets = enqueue(6, i -> ofSeconds(1 + 170L * i));

        run(InjectedFault.of(Scope.RECIPIENT, Stage.MESSAGE, QUOTA, limited::contains)
                .lasting(ofMinutes(30)));

        assertSentWithin(resets, ofSeconds(90));
    }

    @ParameterizedTest
    @CsvSource({"451 4.3.0 Temporary lookup failure, 3", "450 4.2.0 Greylisted, 70"})
    void a_reply_that_only_looks_like_greylisting_is_reported(String reply, int minutes) {
        simulation.retryFor = Duration.ofDays(3);
        enqueue(2);
        simulation.watchUntil(ofMinutes(minutes));

        run(InjectedFault.outage(Stage.RCPT, reply, ofMinutes(90)));

        assertThat(simulation.alerts)
                .singleElement()
                .matches(alert -> alert.text().contains(reply));
    }

    @Test
    void a_cause_that_comes_and_goes_is_announced_at_most_hourly() {
        enqueue(24, i -> ofMinutes(5L * i));
        simulation.watchUntil(Duration.ofHours(2));

        runFailing(Stage.RCPT, 451, (email, second) -> second < email.enqueuedAt.toSeconds() + 150);

        assertThat(simulation.alerts).hasSize(2);
    }

    @Test
    void a_filtered_email_that_is_retried_for_days_does_not_hide_a_blocked_sender() {
        simulation.retryFor = Duration.ofDays(3);
        enqueue(400, i -> ofSeconds(20L * i));
        enqueue(40, i -> ofMinutes(70)).forEach(email -> email.sender = 1);
        simulation.watchUntil(ofMinutes(75));

        runFailing(Stage.MESSAGE, 554, (email, second) -> email.number == 0 || email.sender == 1);

        assertThat(simulation.alerts)
                .extracting(alert -> alert.at().toMinutes())
                .containsExactly(2L, 72L);
    }

    @Test
    void a_sender_that_stays_over_its_quota_is_announced_although_sending_has_recovered() {
        enqueue(200);
        enqueue(30, i -> ofSeconds(1 + 20L * i)).forEach(email -> email.sender = 1);
        simulation.watchUntil(ofMinutes(4));

        run(InjectedFault.of(Scope.SENDER, Stage.MESSAGE, QUOTA, email -> email.sender == 0)
                .lasting(ofMinutes(10)));

        assertThat(simulation.alerts.getLast().text()).contains("are delayed");
    }
}
