package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Scope;
import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.MailState;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the webhook receives, word for word, and whether that is the whole truth. */
@Tag("slow")
class ReportSimulationTest extends SimulationFixture {
    private static final String SPAM = "554 5.7.1 Message rejected as spam";
    private static final String QUOTA = "550 5.4.5 Daily SMTP relay limit exceeded for user";
    private static final String PASSWORD = "535 5.7.8 Bad credentials";

    private final SimulatedWebhook webhook = new SimulatedWebhook(simulation);

    /** The first fault that concerns an email decides the reply. */
    private void watch(Duration length, InjectedFault... faults) {
        var behaviours =
                Stream.of(faults).map(fault -> fault.behaviour(new Random(1))).toList();
        simulation.primary.behaviour = (email, now) -> behaviours.stream()
                .map(behaviour -> behaviour.apply(email, now))
                .filter(response -> !response.equals(SimulatedProvider.ACCEPT))
                .findFirst()
                .orElse(SimulatedProvider.ACCEPT);
        if (length.toDays() > 0) {
            webhook.tick = ofSeconds(25);
        }
        webhook.run(length);

        assertThat(new ReportPromises(simulation, webhook).violations())
                .as("%s", webhook.timeline())
                .isEmpty();
    }

    private void assertReceived(String lines) {
        assertThat(webhook.timeline()).containsExactlyElementsOf(lines.lines().toList());
    }

    private static InjectedFault refusing(List<SimulatedEmail> emails, Stage stage, String reply) {
        return InjectedFault.of(Scope.EMAILS, stage, reply, emails::contains);
    }

    @Test
    void emails_that_expire_during_a_six_day_outage_are_reported_and_counted_at_the_recovery() {
        List<SimulatedEmail> emails = enqueue(70, i -> ofHours(17L * (i / 10)));
        emails.forEach(email -> email.lifetime = ofDays(4));

        watch(ofDays(6).plusHours(3), InjectedFault.outage(Stage.AUTH, PASSWORD, ofDays(6)));

        assertThat(emails)
                .filteredOn(email -> email.state() == MailState.EXPIRED)
                .hasSize(30);
        assertReceived("""
                0d 00:00 Email sending has stopped: the mail server rejects the credentials. Queued emails: 10.
                0d 00:59 Since 31 Dec 23:45 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                0d 17:02 Since 1 Jan 00:59 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                1d 00:00 Email sending is still stopped: the mail server rejects the credentials. Queued emails: 20.
                1d 10:02 Since 1 Jan 17:02 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                2d 00:00 Email sending is still stopped: the mail server rejects the credentials. Queued emails: 30.
                2d 03:02 Since 2 Jan 10:02 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                2d 20:02 Since 3 Jan 03:02 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                3d 00:00 Email sending is still stopped: the mail server rejects the credentials. Queued emails: 50.
                3d 13:02 Since 3 Jan 20:02 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                4d 00:00 Since 4 Jan 13:02 UTC, 10 emails have expired.
                4d 00:00 Email sending is still stopped: the mail server rejects the credentials. Queued emails: 50.
                4d 06:02 Since 5 Jan 00:00 UTC, 10 emails are delayed (Cannot sign in to mail.example:25: 535 5.7.8 Bad credentials).
                4d 17:00 Since 5 Jan 06:02 UTC, 10 emails have expired.
                5d 00:00 Email sending is still stopped: the mail server rejects the credentials. Queued emails: 50.
                5d 10:00 Since 5 Jan 17:00 UTC, 10 emails have expired.
                6d 00:00 Email sending is still stopped: the mail server rejects the credentials. Queued emails: 40.
                6d 00:04 Email sending has recovered. Since 31 Dec 23:59 UTC, 30 emails have expired.
                """);
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "2, 100", "3, 100", "1, 360", "2, 360", "3, 360", "2, 7200"})
    void a_recovery_is_announced_although_no_email_follows_the_backlog(int processes, int outageSeconds) {
        simulation.processes = processes;
        enqueue(5);

        watch(ofHours(3), InjectedFault.outage(Stage.CONNECT, 0, ofSeconds(outageSeconds)));

        assertThat(webhook.timeline()).first().asString().contains("has stopped");
        assertThat(webhook.received)
                .filteredOn(alert -> alert.text().contains("has recovered"))
                .singleElement()
                .matches(alert -> alert.at().toSeconds() < outageSeconds + 300);
    }

    @Test
    void a_recovery_is_announced_although_one_email_still_waits_for_its_retry() {
        simulation.processes = 2;
        List<SimulatedEmail> greylisted = enqueue(1);
        enqueue(5);

        watch(
                ofMinutes(30),
                InjectedFault.outage(Stage.CONNECT, 0, ofMinutes(6)),
                refusing(greylisted, Stage.RCPT, "450 4.2.0 Greylisted"));

        assertThat(webhook.timeline()).last().asString().contains("has recovered", "Queued emails: 1.");
    }

    @ParameterizedTest
    @ValueSource(ints = {45, 600})
    void a_stop_whose_emails_have_all_expired_has_not_recovered(int lifetimeSeconds) {
        simulation.processes = 2;
        enqueue(1);
        List<SimulatedEmail> codes = enqueue(2, i -> ofSeconds(2));
        codes.forEach(email -> email.lifetime = ofSeconds(lifetimeSeconds));

        watch(ofHours(1), InjectedFault.of(Scope.PROVIDER, Stage.AUTH, PASSWORD, codes::contains));

        assertThat(webhook.timeline()).anyMatch(text -> text.contains("has stopped"));
        assertThat(webhook.timeline()).noneMatch(text -> text.contains("has recovered"));
    }

    @Test
    void a_mistyped_domain_that_is_retried_for_days_does_not_hide_refused_invoices() {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> mistyped = enqueue(1);
        List<SimulatedEmail> invoices = enqueue(8, i -> ofHours(5).plusSeconds(30L * i));
        enqueue(48 * 6, i -> ofMinutes(10L * i).plusSeconds(3));
        enqueue(20, i -> ofHours(5).plusSeconds(15L * i + 5));

        watch(
                ofDays(2),
                refusing(mistyped, Stage.RCPT, "450 4.1.2 Domain not found"),
                refusing(invoices, Stage.MESSAGE, SPAM));

        assertReceived("""
                0d 05:02 Since 31 Dec 23:45 UTC, 1 email is delayed (554 5.7.1 Message rejected as spam).
                0d 06:02 Since 1 Jan 05:02 UTC, 7 emails are delayed (554 5.7.1 Message rejected as spam).
                """);
    }

    @Test
    void one_dead_email_is_reported_once_with_its_reason() {
        List<SimulatedEmail> refused = enqueue(1, i -> ofSeconds(30));
        enqueue(30, i -> ofSeconds(20L * i));

        watch(ofHours(3), refusing(refused, Stage.MESSAGE, SPAM));

        assertReceived("""
                0d 00:02 Since 31 Dec 23:45 UTC, 1 email is dead (too many failed attempts: 554 5.7.1 Message rejected as spam).
                """);
    }

    @ParameterizedTest
    @CsvSource({
        "SENDER, MESSAGE, 100",
        "SENDER, MAIL, 100",
        "SENDER, MESSAGE, 600",
        "RECIPIENT, MESSAGE, 100",
        "RECIPIENT, RCPT, 100"
    })
    void a_limit_on_one_party_does_not_alternate_between_stopped_and_recovered(
            Scope party, Stage stage, int othersEvery) {
        List<SimulatedEmail> limited = enqueue(40, i -> ofSeconds(15L * i));
        limited.forEach(email -> email.person = party == Scope.RECIPIENT ? 0 : email.number);
        enqueue(3 * 3_600 / othersEvery, i -> ofSeconds(70 + (long) othersEvery * i))
                .forEach(email -> email.sender = party == Scope.SENDER ? 1 : 0);

        watch(ofHours(3), InjectedFault.of(party, stage, QUOTA, limited::contains));

        assertThat(webhook.timeline())
                .filteredOn(text -> text.contains("has stopped"))
                .hasSizeLessThan(2);
        assertThat(webhook.timeline())
                .filteredOn(text -> text.contains("has recovered"))
                .hasSizeLessThan(2);
        assertThat(webhook.timeline()).last().asString().contains("delayed", QUOTA);
    }

    @Test
    void a_quota_that_the_backlog_of_an_outage_uses_up_is_a_new_stop() {
        enqueue(100);
        InjectedFault quota =
                InjectedFault.outage(Stage.MESSAGE, QUOTA, ofMinutes(30)).againAfter(ofMinutes(155)); // from 3:05
        simulation.settings = simulation.settings.withMaxPerSecond(0.2);

        watch(ofHours(4), InjectedFault.outage(Stage.AUTH, PASSWORD, ofHours(3)), quota);

        assertThat(webhook.timeline()).anyMatch(text -> text.contains("has recovered"));
        assertThat(webhook.timeline()).anyMatch(text -> text.contains("has stopped: the sending quota is used up"));
    }

    @ParameterizedTest
    @CsvSource({"100, 0.2", "100, 0.02", "1000, 0.2"})
    void a_quota_that_returns_after_a_recovery_is_reported(int emails, double perSecond) {
        enqueue(emails);
        simulation.settings = simulation.settings.withMaxPerSecond(perSecond);
        InjectedFault quota = InjectedFault.outage(Stage.MESSAGE, QUOTA, ofHours(3));

        watch(ofHours(6), quota, quota.againAfter(ofMinutes(8)));

        assertThat(webhook.timeline()).anyMatch(text -> text.contains("has recovered"));
        assertThat(webhook.timeline()).last().asString().contains("delayed", QUOTA);
    }

    @Test
    void a_quota_that_frees_one_slot_does_not_end_with_the_recovery() {
        enqueue(20);
        List<SimulatedEmail> lucky = enqueue(1, i -> ofMinutes(150));

        watch(ofHours(5), InjectedFault.of(Scope.PROVIDER, Stage.MESSAGE, QUOTA, email -> !lucky.contains(email)));

        assertThat(webhook.timeline()).anyMatch(text -> text.contains("has recovered"));
        assertThat(webhook.timeline()).last().asString().contains("20 emails are delayed", QUOTA);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3_600})
    void emails_that_expire_during_a_pause_are_reported(long pollSeconds) {
        webhook.poll = ofSeconds(pollSeconds);
        simulation.store.pausedSince = simulation.store.now();
        List<SimulatedEmail> emails = enqueue(3);
        emails.forEach(email -> email.group = 1);
        emails.subList(1, 3).forEach(email -> email.lifetime = ofMinutes(90));

        watch(ofHours(5));

        assertThat(webhook.timeline()).last().asString().endsWith("2 emails have expired.");
    }

    @Test
    void a_blocked_sender_on_a_quiet_system_is_one_stop_and_then_hourly_reports() {
        enqueue(30, i -> ofMinutes(4L * i));
        enqueue(30, i -> ofMinutes(4L * i + 2)).forEach(email -> email.sender = 1);

        watch(ofHours(4), InjectedFault.of(Scope.SENDER, Stage.MAIL, QUOTA, email -> email.sender == 0));

        assertReceived("""
                0d 00:00 Email sending has stopped: the sending quota is used up. Queued emails: 1.
                0d 00:02 Email sending has recovered. Since 31 Dec 23:59 UTC, no email has died or expired. Queued emails: 1.
                0d 00:02 Since 31 Dec 23:45 UTC, 1 email is delayed (MAIL FROM ... 550 5.4.5 Daily SMTP relay limit exceeded for user).
                0d 01:02 Since 1 Jan 00:02 UTC, 15 emails are delayed (MAIL FROM ... 550 5.4.5 Daily SMTP relay limit exceeded for user).
                0d 02:02 Since 1 Jan 01:02 UTC, 14 emails are delayed (MAIL FROM ... 550 5.4.5 Daily SMTP relay limit exceeded for user).
                """);
    }

    @Test
    void a_forgotten_pause_is_announced_after_an_hour_and_then_daily() {
        simulation.store.pausedSince = simulation.store.now();
        enqueue(1);

        watch(ofHours(26));

        assertReceived("""
                0d 01:00 Email sending has been paused for over an hour. Queued emails: 1.
                1d 01:00 Email sending is still paused. Queued emails: 1.
                """);
    }

    @Test
    void mistyped_addresses_alone_cause_one_report_a_day() {
        List<SimulatedEmail> mistyped = enqueue(16, i -> ofHours(3L * i).plusMinutes(10));
        enqueue(100, i -> ofMinutes(30L * i));

        watch(ofHours(50), refusing(mistyped, Stage.RCPT, "550 5.1.1 <ann@gmial.example>: User unknown"));

        assertReceived("""
                0d 00:10 Since 31 Dec 23:45 UTC, 1 email is dead (no such address: 550 5.1.1 <...>: User unknown).
                1d 00:10 Since 1 Jan 00:10 UTC, 8 emails are dead (no such address: 550 5.1.1 <...>: User unknown).
                2d 00:10 Since 2 Jan 00:10 UTC, 7 emails are dead (no such address: 550 5.1.1 <...>: User unknown).
                """);
    }

    @Test
    void a_delay_that_ends_between_two_reports_is_reported_after_a_restart() {
        simulation.retryFor = ofDays(3);
        List<SimulatedEmail> first = enqueue(1);
        List<SimulatedEmail> second = enqueue(2, i -> ofMinutes(10));
        enqueue(100, i -> ofMinutes(i).plusSeconds(5));
        webhook.isRunning = time -> time.toMinutes() != 50;

        watch(
                ofHours(3),
                refusing(first, Stage.MESSAGE, SPAM),
                refusing(second, Stage.RCPT, "452 4.2.2 Mailbox full").lasting(ofMinutes(15)));

        assertReceived("""
                0d 00:02 Since 31 Dec 23:45 UTC, 1 email is delayed (554 5.7.1 Message rejected as spam).
                0d 01:02 Since 1 Jan 00:02 UTC, 2 emails were sent late (452 4.2.2 Mailbox full).
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"three processes", "restarts", "a failing webhook", "a job", "rare polls"})
    void overlapping_failures_are_reported(String setUp) {
        switch (setUp) {
            case "three processes" -> simulation.processes = 3;
            case "restarts" -> liveFor(ofMinutes(7).minusSeconds(10), ofMinutes(7));
            case "a failing webhook" -> webhook.isFailing = time -> time.toMinutes() % 100 < 40;
            case "a job" -> liveFor(ofSeconds(20), ofMinutes(5));
            default -> webhook.poll = ofHours(1);
        }
        List<SimulatedEmail> emails = enqueue(150, i -> ofMinutes(2L * i));
        emails.forEach(email -> email.sender = email.number % 2);
        emails.stream().filter(email -> email.number % 3 == 0).forEach(email -> email.lifetime = ofMinutes(20));

        watch(
                ofHours(8),
                InjectedFault.of(Scope.SENDER, Stage.MAIL, "550 5.7.1 Sender blocked", email -> email.sender == 0)
                        .lasting(ofHours(3)),
                InjectedFault.of(Scope.EMAILS, Stage.MESSAGE, SPAM, email -> email.number % 14 == 1));

        assertThat(String.join("\n", webhook.timeline()))
                .containsPattern("delayed \\([^)]*Sender blocked")
                .contains(SPAM, "expired");
    }

    /** Starts the processes at this interval, and stops them after their lifetime. */
    private void liveFor(Duration lifetime, Duration interval) {
        IntStream.range(0, (int) ofHours(8).dividedBy(interval))
                .forEach(i -> simulation.restartAt(
                        interval.multipliedBy(i).plus(lifetime).plusSeconds(2),
                        interval.minus(lifetime).minusSeconds(2)));
        webhook.isRunning = time -> time.toSeconds() % interval.toSeconds() < lifetime.toSeconds();
    }

    @Test
    void a_process_that_lives_for_20_seconds_reports_a_death_in_its_last_second() {
        enqueue(1);
        List<SimulatedEmail> mistyped = enqueue(1, i -> ofSeconds(20));
        webhook.isRunning = time -> time.toSeconds() < 20;

        watch(ofMinutes(1), refusing(mistyped, Stage.RCPT, "550 5.1.1 User unknown"));

        assertReceived("""
                0d 00:00 Since 31 Dec 23:45 UTC, 1 email is dead (no such address: 550 5.1.1 User unknown).
                """);
    }

    @Test
    void a_report_that_must_wait_costs_no_checks_meanwhile() {
        webhook.poll = ofHours(6);
        List<SimulatedEmail> refused = enqueue(2, i -> ofMinutes(1 + 5L * i));
        simulation.countAllFailures(1);

        watch(ofHours(5), refusing(refused, Stage.MESSAGE, SPAM));

        assertThat(webhook.received).map(alert -> alert.at().toMinutes()).containsExactly(1L, 61L);
        assertThat(webhook.checks).isLessThan(10);
    }

    @ParameterizedTest
    @CsvSource({
        "451 4.3.0 Temporary lookup failure, 1",
        "451 4.3.0 Temporary lookup failure, 180",
        QUOTA + ", 1",
        QUOTA + ", 180"
    })
    void a_failover_after_refusals_at_rcpt_is_reported_and_is_no_stop(String reply, int secondsApart) {
        simulation.hasFallback = true;
        List<SimulatedEmail> emails = enqueue(1_200 / secondsApart, i -> ofSeconds((long) secondsApart * i));

        watch(ofMinutes(25), InjectedFault.outage(Stage.RCPT, reply, InjectedFault.FOREVER));

        assertThat(emails).anyMatch(email -> email.reached("fallback"));
        assertThat(webhook.timeline()).singleElement().asString().contains("through the fallback provider");
    }

    /** {@code -Dsimulation.runs=N} runs more seeds, and {@code -Dsimulation.seed=N} one. */
    @Test
    void every_report_is_true_and_in_time_for_generated_failures() {
        Long only = Long.getLong("simulation.seed");
        LongStream seeds =
                only == null ? LongStream.range(0, Long.getLong("simulation.runs", 40)) : LongStream.of(only);

        assertThat(seeds.boxed().flatMap(ReportSimulationTest::violationsOf).toList())
                .isEmpty();
    }

    private static Stream<String> violationsOf(long seed) {
        Scenario scenario = new Scenario(seed, seed % 2 == 0 ? null : ofDays(3));
        SimulatedWebhook webhook = new SimulatedWebhook(scenario.simulation);
        if (seed % 3 == 0) {
            webhook.isFailing = time -> time.toMinutes() % 50 < 10;
        }
        if (seed % 5 == 0) {
            webhook.isRunning = time -> time.toMinutes() % 7 < 6;
        }
        webhook.run(ofHours(3));
        return new ReportPromises(scenario.simulation, webhook)
                .violations().stream()
                        .limit(1)
                        .map(violation -> scenario + "\n" + violation + "\n" + webhook.timeline());
    }
}
