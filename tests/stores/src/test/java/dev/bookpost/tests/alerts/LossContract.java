package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.OperatorAlerts;
import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.http.outbox.webhook.WebhookAlertChannel;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Emails that were lost without dying are reported, shown and listed, and no stop is false, on every database. */
@Tag("slow")
@OnDatabases
class LossContract extends LossFixture {

    private static final Reply UNKNOWN_DOMAIN = new Reply(450, "450 4.1.2 Domain not found");

    @Test
    void bounces_are_reported_once_with_their_reason_and_their_recipients_are_exported() {
        send(1, "fine");
        bounce(send(1, "annoyed"), BounceType.COMPLAINT, null);
        bounce(send(20, "lost"), BounceType.SOFT, "5.7.26");

        assertThat(reports()).containsExactly("20 emails have bounced (5.7.26 sender authentication failed).");
        assertThat(console.page("/"))
                .contains(
                        "state=UNDELIVERED&amp;loss=BOUNCED",
                        ">20 emails have bounced (sender authentication failed)</a>")
                .doesNotContain("Sending normally");
        assertThat(console.page("/?language=ko")).contains("메일 20통이 반송됐어요");
        assertThat(console.page("/mails?state=UNDELIVERED")).contains("lost19@").doesNotContain("fine0@", "annoyed0@");
        assertThat(console.page("/export?state=UNDELIVERED").lines().skip(1))
                .hasSize(20)
                .allMatch(row -> row.contains("\"lost") && row.endsWith("\"SOFT 5.7.26\""));
        assertThat(console.page("/export?state=UNDELIVERED&q=lost7@mail.example"))
                .hasLineCount(2);

        database.passTimeWithAlerts(Duration.ofDays(1));
        assertThat(reports()).isEmpty();
    }

    @Test
    void a_report_says_until_when_its_emails_can_be_resent() {
        outbox = builder().keepContents(Duration.ofDays(7)).build();
        Instant expiry = Instant.now().plus(Duration.ofDays(2));
        UUID expiring = commit(welcome(ANN).expiresAt(expiry));
        bounce(List.of(expiring, send(1, "lost").getFirst()), BounceType.SOFT, "5.7.26");

        String time = DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH).format(expiry.atZone(ZoneOffset.UTC));
        assertThat(reports()).singleElement().asString().endsWith("can be resent until " + time + " UTC.");
    }

    @Test
    void emails_to_wrongly_suppressed_addresses_are_not_routine() {
        bounce(send(10, "member"), BounceType.HARD, "5.1.1");
        assertThat(reports()).hasSize(1);
        database.passTimeWithAlerts(HOUR);

        send(10, "member");
        outbox.discard(commit(welcome(ANN)));

        assertThat(reports())
                .containsExactly(
                        "10 emails were skipped (suppressed address). These losses were most of the emails at that time."
                                + " Undelivered emails with kept contents can be resent until DATE.");
        assertThat(console.page("/")).contains("10 emails were skipped").doesNotContain("Sending normally");
        assertThat(console.page("/export?state=UNDELIVERED")).hasLineCount(21).doesNotContain(ANN);
    }

    @Test
    void emails_that_the_provider_did_not_send_are_reported_with_its_words() {
        List<UUID> ids = send(8, "member");
        database.store.call(tx -> {
            ids.forEach(
                    id -> tx.deliveries().merge(Map.of(id, new Delivery("resend", null, null, "reached_daily_quota"))));
            return ids;
        });
        bounce(ids, BounceType.SOFT, null);

        assertThat(reports()).containsExactly("8 emails were not sent by the provider (reached_daily_quota).");
        assertThat(console.page("/")).contains("8 emails were not sent").doesNotContain("Sending normally");
    }

    @Test
    void a_few_bad_or_full_mailboxes_are_reported_daily_under_a_normal_headline() {
        List<UUID> ids = send(10, "member");
        bounce(ids.subList(0, 1), BounceType.SOFT, "4.2.2");
        assertThat(reports()).containsExactly("1 email has bounced (4.2.2 mailbox full).");

        bounce(ids.subList(0, 4), BounceType.HARD, "5.1.1"); // the first has been counted
        database.passTimeWithAlerts(HOUR);
        assertThat(reports()).isEmpty();
        assertThat(console.page("/")).contains("Sending normally", "4 emails have bounced");

        database.passTimeWithAlerts(Duration.ofHours(23));
        assertThat(reports()).containsExactly("3 emails have bounced (5.1.1 no such address).");
    }

    @ParameterizedTest
    @CsvSource({
        ", 1, true",
        "5.0.0, 1, true",
        "4.4.7, 1, true",
        "4.4.1, 1, true",
        ", 3, false",
        "4.4.7, 3, false",
        "5.7.1, 1, false"
    })
    void soft_bounces_that_do_not_blame_the_sender_are_routine_unless_they_are_widespread(
            String status, int emails, boolean isRoutine) {
        bounce(send(emails, "member"), BounceType.SOFT, status);
        report(dispatcher, RelayState.REACHABLE);

        assertThat(console.page("/").contains("Sending normally")).isEqualTo(isRoutine);
    }

    @Test
    void the_fifth_loss_to_one_address_within_a_day_of_its_first_failure_is_serious() {
        bounce(send(1, "orders"), BounceType.HARD, "5.1.1");
        assertThat(reports()).hasSize(1);
        IntStream.range(0, 3).forEach(number -> commit(welcome("orders0@mail.example")));
        outbox.sendDue();
        database.passTimeWithAlerts(HOUR);
        assertThat(reports()).isEmpty();
        assertThat(console.page("/")).contains("Sending normally", "3 emails were skipped");

        send(1, "orders");

        assertThat(reports())
                .containsExactly("4 emails were skipped (suppressed address). One address has lost at least 5 emails."
                        + " Undelivered emails with kept contents can be resent until DATE.");
        assertThat(console.page("/")).contains("some emails were lost");
    }

    @Test
    void many_emails_to_an_address_that_was_suppressed_over_a_day_ago_are_routine() {
        bounce(send(1, "typo"), BounceType.HARD, "5.1.1");
        database.passTime(Duration.ofHours(25));
        IntStream.range(0, 6).forEach(number -> send(1, "typo"));

        assertThat(reports())
                .containsExactly("6 emails were skipped (suppressed address)."
                        + " Undelivered emails with kept contents can be resent until DATE.");
        assertThat(console.page("/")).contains("Sending normally");
    }

    @Test
    void a_mailbox_that_stays_full_is_serious_only_at_first() {
        List<Boolean> isNormal = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            IntStream.range(0, 5).forEach(number -> bounce(send(1, "orders"), BounceType.SOFT, "5.2.2"));
            report(dispatcher, RelayState.REACHABLE);
            isNormal.add(console.page("/").contains("Sending normally"));
            database.passTime(Duration.ofHours(20));
        }
        assertThat(isNormal).containsExactly(false, false, false, true);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, false"})
    void waiting_for_an_unknown_domain_is_routine_for_a_few_emails_also_at_a_restart(int emails, boolean isRoutine) {
        List<String> alerts = new CopyOnWriteArrayList<>();
        outbox = builder().retryFor(Duration.ofDays(3)).retryDelay(HOUR).build();
        gateway.answerWith(mail -> new SendOutcome.Rejected(UNKNOWN_DOMAIN, null, true, false));
        send(emails, "typo");
        outbox.close();

        builder().alerts(alerts::add).open().close();
        assertThat(alerts.isEmpty()).as("%s", alerts).isEqualTo(isRoutine);

        outbox = builder().build();
        database.passTimeWithAlerts(Duration.ofMinutes(3));
        assertThat(reports().isEmpty()).isEqualTo(isRoutine);
        assertThat(console.page("/").contains("Sending normally")).isEqualTo(isRoutine);
    }

    @ParameterizedTest
    @CsvSource({"ATTEMPTS, 1, 0", "GIVEN_UP, 1, 0", "GIVEN_UP, 3, 1"})
    void dead_emails_to_unknown_domains_are_routine_unless_they_are_widespread(
            Reason reason, int emails, int reportCount) {
        dead(welcome(ANN), reason, "554 Spam");
        assertThat(reports()).hasSize(1);
        database.passTimeWithAlerts(HOUR);

        IntStream.range(0, emails).forEach(number -> dead(welcome(number + "@typo.example"), reason, UNKNOWN_DOMAIN));

        assertThat(reports()).hasSize(reportCount);
    }

    @Test
    void the_alert_about_a_wrong_key_names_the_option_that_every_host_has() {
        assertThat(alerts(RelayState.KEY_MISSING))
                .singleElement()
                .asString()
                .contains("secret-key")
                .doesNotContain("BOOKPOST_");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3, 1"})
    void dead_emails_to_unknown_addresses_are_routine_unless_there_are_three_addresses(int addresses, int reportCount) {
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        assertThat(reports()).hasSize(1);
        database.passTimeWithAlerts(HOUR);

        IntStream.range(0, 4)
                .forEach(number -> dead(
                        welcome("typo" + number % addresses + "@mail.example"),
                        Reason.NO_SUCH_ADDRESS,
                        "550 5.1.1 Unknown"));

        assertThat(reports()).hasSize(reportCount);
    }

    @Test
    void a_recovery_counts_the_bounces() {
        alerts(RelayState.PASSWORD_REFUSED);
        bounce(send(2, "member"), BounceType.SOFT, null);

        assertThat(reports()).first().isEqualTo("Email sending has recovered. 2 emails have bounced.");
    }

    @Test
    void a_failing_process_is_a_stop_only_until_another_sends() {
        report(UUID.randomUUID(), RelayState.REACHABLE);
        report(dispatcher, RelayState.UNREACHABLE);
        assertThat(console.page("/")).contains("Sending has stopped");

        send(1, "member");

        assertThat(alerts(RelayState.UNREACHABLE)).isEmpty();
        assertThat(console.page("/")).contains("one process is failing").doesNotContain("Sending has stopped");
    }

    private void refuse(int emails, String cause) {
        IntStream.range(0, emails).forEach(number -> commit(welcome(ANN)));
        database.store.call(tx -> {
            List<Mail> refused = tx.lockDue(emails).stream()
                    .map(mail -> mail.with(MailRules.onHeld(mail, HOUR), new Reply(554, "554 Spam")))
                    .toList();
            tx.waits().save(refused, new WaitRepository.Wait(cause, WaitRepository.Wait.NOT_HELD));
            return refused;
        });
    }

    @ParameterizedTest
    @CsvSource({"3, UNKNOWN", "1, SERVER_ERROR"})
    void refusals_are_a_stop_only_if_they_began_after_the_last_acceptance(int emails, String cause) {
        refuse(emails, cause);
        send(1, "member");
        assertThat(alerts(RelayState.REJECTING)).isEmpty();
        assertThat(console.page("/")).doesNotContain("Sending has stopped");

        refuse(emails, cause);
        assertThat(alerts(RelayState.REJECTING)).singleElement().asString().contains("rejects every email");
    }

    @ParameterizedTest
    @CsvSource({"PT1H, 0", "PT0S, 1"})
    void an_email_that_waits_for_a_poll_is_a_stop_only_if_no_process_is_resting(Duration rest, int stops) {
        commit(welcome(ANN));
        database.passTime(Duration.ofMinutes(5));
        report(dispatcher, RelayState.REACHABLE);
        database.store.renewHeartbeat(dispatcher, null, rest);
        List<String> alerts = new ArrayList<>();
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        OperatorAlerts other = TestAlerts.of(database.store, alerts::add, now::get);

        other.check();
        now.updateAndGet(time -> time.plusSeconds(40));
        other.check();

        assertThat(alerts).hasSize(stops);
    }

    private List<String> alertsOfJobThatLeavesEmails() {
        List<String> alerts = new CopyOnWriteArrayList<>();
        IntStream.range(0, 5).forEach(number -> commit(welcome(ANN)));
        int sent = gateway.given().size();
        try (JdbcMailOutbox job =
                builder().maxPerSecond(0.01).alerts(alerts::add).open()) {
            Eventually.until(() -> gateway.given().size() > sent);
            job.drain(Duration.ZERO);
        }
        return alerts;
    }

    @Test
    void the_last_process_reports_the_due_emails_that_it_leaves_at_most_hourly() {
        report(dispatcher, RelayState.REACHABLE);
        assertThat(alertsOfJobThatLeavesEmails()).as("another process runs").isEmpty();

        report(dispatcher, RelayState.UNKNOWN);
        assertThat(alertsOfJobThatLeavesEmails())
                .singleElement()
                .asString()
                .contains("Unsent emails: " + outbox.stats().due() + ".", "shutdown-wait");
        assertThat(alertsOfJobThatLeavesEmails()).as("within the hour").isEmpty();
    }

    @Test
    void a_restart_that_leaves_only_a_scheduled_email_and_its_group_alerts_nobody() {
        List<String> alerts = new CopyOnWriteArrayList<>();
        commit(welcome(ANN).group("order").dueAt(Instant.now().plus(HOUR)));
        commit(welcome(ANN).group("order"));

        builder().alerts(alerts::add).open().close();

        assertThat(alerts).isEmpty();
    }

    @Test
    void a_due_report_is_made_at_exit_although_emails_are_still_dying() {
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        database.passTime(Duration.ofMinutes(1));
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        database.passTime(Duration.ofSeconds(-50)); // the second dies after the check has read the clock

        assertThat(reports()).containsExactly("1 email is dead (rejected: 550 No).");
    }

    @Test
    void a_failing_webhook_is_logged_and_shown_until_a_test_alert_is_accepted() throws IOException {
        try (MockEndpoint webhook = new MockEndpoint(number -> "<b>Answer</b> for /secret-token");
                LogRecorder log = new LogRecorder("dev.bookpost.application.outbox.alerts")) {
            webhook.status = 400;
            outbox = builder()
                    .alertWebhook(webhook.url().resolve("secret-token"))
                    .build();
            assertThat(console.page("/")).contains("Alerts are set up", "Send a test alert");
            dead(welcome(ANN), Reason.REFUSED, "550 <!channel> @everyone");
            TestAlerts.of(database.store, new WebhookAlertChannel(webhook.url(), ""), InstantSource.system())
                    .checkAtExit();

            assertThat(webhook.requests)
                    .singleElement()
                    .asString()
                    .contains("1 email is dead")
                    .doesNotContain("<!", "@");
            assertThat(log.messages()).anyMatch(line -> line.matches("Alert: .*1 email is dead.*"));
            assertThat(console.page("/"))
                    .contains("Alerts are not being delivered")
                    .doesNotContain("Alerts are set up");
            assertThat(ConsoleClient.textOf(console.post("/alerts", "")))
                    .contains("could not be delivered", "HTTP 400 &lt;b&gt;Answer")
                    .doesNotContain("secret-token");

            ConsoleClient viewer =
                    new ConsoleClient(() -> OutboxConsole.builder(outbox).readOnly(true));
            assertThat(viewer.post("/alerts", "").status()).isEqualTo(403);
            assertThat(webhook.requests).hasSize(2);

            webhook.status = 200;
            assertThat(ConsoleClient.textOf(console.post("/alerts", ""))).contains("was accepted", "HTTP 200");
            assertThat(console.page("/")).contains("Alerts are set up", "Test alert requested by operator");
        }
    }
}
