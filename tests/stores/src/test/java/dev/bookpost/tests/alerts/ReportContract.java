package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.store.WaitRepository.Wait;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleFixture;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.store.StoreActions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reports and the console's headline tell the same truth, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class ReportContract extends ConsoleFixture {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration THREE_MINUTES = Duration.ofMinutes(3);
    private static final String SPAM = "554 5.7.1 Message rejected as spam";

    private final UUID dispatcher = UUID.randomUUID();

    private void report(RelayState state) {
        database.store.call(tx -> Optional.ofNullable(
                tx.report(dispatcher, new DispatcherReport(state, null, 0, 0)).retryAt()));
    }

    /** Returns what a new process says before it exits, without the time from which it counts. */
    private List<String> alertsOfProcess(RelayState state) {
        report(state);
        List<String> alerts = new ArrayList<>();
        TestAlerts.of(database.reopen(), alerts::add, InstantSource.system()).checkAtExit();
        return alerts.stream()
                .map(text -> text.replaceFirst("Since \\d+ \\w+ \\d\\d:\\d\\d UTC, ", ""))
                .toList();
    }

    private List<String> reports() {
        return alertsOfProcess(RelayState.REACHABLE);
    }

    private void passTime(Duration time) {
        database.passTimeWithAlerts(time);
    }

    private void expired() {
        end(commit(welcome(ANN)), OutboxContract.ended(MailState.EXPIRED, null), null);
    }

    private void markDue(String cause, String reply) {
        database.store.call(tx -> {
            tx.waits()
                    .save(
                            tx.lockDue(100).stream()
                                    .map(mail -> mail.with(
                                            mail.progress().waitingFor(Duration.ofDays(2)), new Reply(554, reply)))
                                    .toList(),
                            new Wait(cause, Wait.NOT_HELD));
            return cause;
        });
    }

    private List<UUID> delay(int emails, String cause, String reply) {
        List<UUID> ids = IntStream.range(0, emails)
                .mapToObj(number -> commit(welcome(ANN)))
                .toList();
        markDue(cause, reply);
        passTime(THREE_MINUTES);
        return ids;
    }

    private void makeDue(UUID id) {
        database.store.call(tx -> {
            tx.deliveries()
                    .lockUnfinished(List.of(id))
                    .forEach(mail -> tx.save(List.of(mail.with(mail.progress().waitingFor(Duration.ZERO)))));
            return id;
        });
    }

    @Test
    void a_report_counts_what_is_new_by_reason_with_the_commonest_reply() {
        delay(1, "UNKNOWN", "450 4.1.2 Domain not found");
        assertThat(reports()).containsExactly("1 email is delayed (450 4.1.2 Domain not found).");

        dead(welcome(ANN), Reason.REFUSED, "552 Too large");
        IntStream.range(0, 2)
                .forEach(number -> dead(welcome(ANN), Reason.REFUSED, "550 Blocked for <u" + number + "@x.example>"));
        dead(welcome(BOB), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        expired();
        delay(8, "UNKNOWN", SPAM);
        assertThat(reports()).as("within the hour").isEmpty();

        passTime(HOUR);
        assertThat(reports())
                .containsExactly(
                        "8 emails are delayed (" + SPAM + "), 3 emails are dead (rejected: 550 Blocked for <...>), "
                                + "1 email is dead (no such address: 550 5.1.1 Unknown) and 1 email has expired.");
        passTime(HOUR);
        assertThat(reports()).as("nothing is new").isEmpty();
    }

    @Test
    void a_delay_that_is_over_by_the_next_report_is_still_reported() {
        expired();
        assertThat(reports()).containsExactly("1 email has expired.");
        UUID late = delay(1, "QUOTA", "452 Mailbox full").getFirst();
        assertThat(reports()).isEmpty();
        makeDue(late);
        commit(welcome(ANN));
        assertThat(outbox.sendDue()).isEqualTo(2);

        passTime(HOUR);

        assertThat(reports()).containsExactly("1 email was sent late (452 Mailbox full).");
    }

    @Test
    void an_email_that_was_reported_as_delayed_is_not_counted_again_as_late() {
        List<UUID> reported = delay(3, "QUOTA", "452 Mailbox full");
        assertThat(reports()).containsExactly("3 emails are delayed (452 Mailbox full).");
        List<UUID> next = delay(2, "UNKNOWN", SPAM);
        assertThat(reports()).isEmpty();

        reported.forEach(this::makeDue);
        makeDue(next.getFirst());
        assertThat(outbox.sendDue()).isEqualTo(4);
        passTime(HOUR);

        assertThat(reports())
                .containsExactly("1 email is delayed (" + SPAM + ") and 1 email was sent late (" + SPAM + ").");
    }

    @Test
    void an_older_email_whose_delay_begins_and_ends_after_a_report_is_reported_as_late() {
        UUID id = delay(1, DelayRule.GREYLISTING, "450 Greylisted").getFirst();
        expired();
        assertThat(reports()).containsExactly("1 email has expired.");
        makeDue(id);
        markDue("UNKNOWN", "450 Greylisted");
        assertThat(reports()).isEmpty();

        makeDue(id);
        outbox.sendDue();
        passTime(HOUR);

        assertThat(reports()).containsExactly("1 email was sent late (450 Greylisted).");
    }

    @Test
    void delays_that_are_over_hide_no_later_one() {
        UUID greylisted = delay(1, DelayRule.GREYLISTING, "450 Greylisted").getFirst();
        List<UUID> reported = delay(3, "QUOTA", "452 Mailbox full");
        assertThat(reports()).containsExactly("3 emails are delayed (452 Mailbox full).");
        reported.forEach(this::makeDue);
        outbox.sendDue();
        assertThat(reports()).isEmpty();

        makeDue(greylisted);
        markDue("UNKNOWN", "450 Greylisted");
        passTime(HOUR);

        assertThat(reports()).containsExactly("1 email is delayed (450 Greylisted).");
    }

    @Test
    void an_old_email_that_dies_behind_many_dead_ones_is_reported() {
        UUID old = commit(welcome(ANN));
        database.addCopiesOf(dead(welcome(BOB), Reason.GIVEN_UP, "451 Later"), 10_000);
        database.passTime(Duration.ofDays(2));

        end(old, OutboxContract.ended(MailState.DEAD, Reason.REFUSED), new Reply(554, SPAM));

        assertThat(reports()).containsExactly("1 email is dead (rejected: " + SPAM + ").");
        assertThat(console.page("/")).contains("1 email is dead");
    }

    @Test
    void emails_that_expire_during_a_pause_are_shown_at_once_and_are_ended_and_reported() throws SQLException {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        UUID abandoned = end(commit(welcome(ANN).expiresAt(tomorrow)), leased(), null);
        UUID dead = dead(welcome(ANN).expiresAt(tomorrow), Reason.REFUSED, "550 No");
        passTime(Duration.ofDays(2));
        UUID inFlight = end(commit(welcome(ANN).expiresAt(tomorrow)), leased(), null);
        UUID first = commit(welcome(ANN).group("a"));
        UUID behind = commit(welcome(ANN).group("a").expiresAt(tomorrow));
        UUID bulk = commit(welcome(ANN).bulk().expiresAt(tomorrow));
        UUID locked = commit(welcome(ANN).expiresAt(tomorrow));
        UUID later = commit(welcome(ANN).expiresAt(tomorrow.plus(Duration.ofDays(2))));
        StoreActions.setPaused(database.store, true);
        database.backdate("expires_at", Duration.ofHours(25));
        assertThat(console.page("/")).contains("3 emails have expired");

        List<String> alerts = new CopyOnWriteArrayList<>();
        List<UUID> events = new CopyOnWriteArrayList<>();
        try (Connection application = begin()) {
            outbox.withdraw(application, locked);
            try (JdbcMailOutbox running = builder()
                    .alerts(alerts::add)
                    .listener(event -> events.add(event.id()))
                    .open()) {
                Eventually.until(
                        () -> running.status(bulk).orElseThrow().state() == MailState.EXPIRED && events.size() == 2);
            }
            application.commit();
        }

        assertThat(events).containsExactlyInAnyOrder(behind, bulk);
        assertThat(events).map(id -> status(id).state()).containsOnly(MailState.EXPIRED);
        assertThat(Stream.of(dead, inFlight, first, later).map(id -> status(id).state()))
                .containsExactly(MailState.DEAD, MailState.SENDING, MailState.PENDING, MailState.PENDING);
        assertThat(status(abandoned).state()).isEqualTo(MailState.SENDING);
        assertThat(alerts).singleElement().asString().endsWith("2 emails have expired.");
        assertThat(console.page("/")).contains("2 emails have expired");
    }

    private static MailProgress leased() {
        return new MailProgress(MailState.SENDING, null, UUID.randomUUID(), HOUR, 0, null, false);
    }

    @Test
    void a_death_stays_visible_after_an_operator_has_discarded_or_resent_the_email() {
        alertsOfProcess(RelayState.PASSWORD_REFUSED);
        dead(welcome(ANN), Reason.REFUSED, SPAM);
        confirm(ask("do=discard-all"));
        outbox.requeue(dead(welcome(BOB), Reason.REFUSED, SPAM));
        outbox.sendDue();

        assertThat(reports())
                .containsExactly("Email sending has recovered. 1 email was discarded and 1 email was resent.");
        assertThat(console.page("/")).contains("In the last 24 hours", "1 email was discarded", "1 email was resent");
        assertThat(console.page("/?language=ko")).contains("최근 24시간", "<p>메일 1통을 폐기했어요", "<p>메일 1통을 다시 보냈어요");

        database.passTime(Duration.ofDays(1));
        assertThat(console.page("/")).doesNotContain("In the last 24 hours");
    }

    @Test
    void the_headline_links_to_the_expired_emails() {
        UUID sent = commit(welcome(ANN));
        outbox.sendDue();
        UUID expired = end(commit(welcome(ANN)), OutboxContract.ended(MailState.EXPIRED, null), null);

        assertThat(console.page("/"))
                .containsPattern("/mails\\?state=EXPIRED&amp;lostSince=[^\"]+\">1 email has expired");
        assertThat(Stream.of("/mails?state=EXPIRED", "/export?state=expired").map(console::page))
                .allSatisfy(
                        page -> assertThat(page).contains(expired.toString()).doesNotContain(sent.toString()));
    }

    @Test
    void an_email_that_waits_behind_a_failure_is_counted_once() {
        delay(1, "LOGIN", "535 No");
        assertThat(reports()).hasSize(1);
        commit(welcome(ANN));
        passTime(HOUR);
        assertThat(reports()).containsExactly("1 email is delayed (535 No).");

        markDue("LOGIN", "535 No");
        passTime(HOUR);

        assertThat(reports()).isEmpty();
    }

    @Test
    void greylisting_that_turns_into_a_delay_after_another_report_is_reported() {
        UUID id = delay(1, DelayRule.GREYLISTING, "450 Greylisted").getFirst();
        expired();
        assertThat(reports()).containsExactly("1 email has expired.");

        makeDue(id);
        markDue("UNKNOWN", "450 Greylisted");
        passTime(HOUR);

        assertThat(reports()).containsExactly("1 email is delayed (450 Greylisted).");
    }

    @Test
    void a_recovery_says_what_was_lost_meanwhile() {
        assertThat(alertsOfProcess(RelayState.PASSWORD_REFUSED))
                .singleElement()
                .asString()
                .contains("has stopped");
        expired();
        commit(welcome(ANN));
        outbox.sendDue();

        assertThat(reports())
                .containsExactly("Email sending has recovered. 1 email has expired.", "1 email has expired.");
    }

    /** A 0.6 process keeps these states in the same table. */
    @Test
    void the_alerts_of_an_earlier_release_hide_nothing() {
        AlertRepository alerts = database.store.alerts();
        for (String kind : List.of("dead", "delayed:UNKNOWN")) {
            alerts.reserve(kind, true);
            alerts.confirm(kind, true);
        }
        dead(welcome(ANN), Reason.REFUSED, "550 No");
        delay(1, "UNKNOWN", SPAM);

        assertThat(reports()).singleElement().asString().contains("1 email is delayed", "1 email is dead");
    }

    @Test
    void the_headline_names_the_losses_of_the_last_24_hours() {
        expired();
        report(RelayState.PASSWORD_REFUSED);
        assertThat(console.page("/")).contains("1 email has expired").doesNotContain("None have been lost");

        UUID dead = dead(welcome(ANN), Reason.REFUSED, SPAM);
        report(RelayState.REACHABLE);
        database.passTime(Duration.ofHours(23));
        assertThat(console.page("/"))
                .contains("1 email is dead", "1 email has expired")
                .doesNotContain("Sending normally");
        assertThat(console.page("/?language=ko")).contains("메일 1통이 만료됐어요");

        database.passTime(HOUR);
        assertThat(console.page("/")).contains("1 email is dead").doesNotContain("has expired", "In the last 24 hours");
        outbox.discard(dead);
        assertThat(console.page("/")).contains("Sending normally");
    }
}
