package dev.bookpost.application.outbox.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.runtime.FakeProblems;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks every five seconds of a simulated clock whether a check is due, as the runtime does. */
class AlertChecksTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);

    private Instant now = START;
    private final AlertRepository states = new MemoryAlerts(() -> now);
    private final List<Long> checkSeconds = new ArrayList<>();
    private final List<String> alerts = new ArrayList<>();
    private RelayState relay = RelayState.REACHABLE;
    private String lastError;
    private boolean isChannelRefusing;
    private int waiting;
    private int due;
    private Instant lastSent = Instant.EPOCH;
    private final List<Instant> deaths = new ArrayList<>();
    private boolean isDatabaseDown;
    private boolean isStalled;
    private Runnable endExpired = () -> {};
    private long channelFailsUntil;
    private AlertChecks checks;

    private void start(Duration poll) {
        OutboxStore store = (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OutboxStore.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "activitySince" -> activitySince((Instant) arguments[0]);
                    case "alerts" -> states;
                    case "readProblems" -> FakeProblems.read(arguments[0], now, deaths);
                    case "delayed" -> DelayedEmails.NONE;
                    default -> List.of();
                });
        checks = new AlertChecks(
                store,
                () -> isStalled,
                new AlertPoster(this::post, () -> now),
                () -> endExpired.run(),
                poll,
                () -> now);
    }

    private OutboxActivity activitySince(Instant since) {
        checkSeconds.add(second());
        if (isDatabaseDown) {
            throw new IllegalStateException("Unavailable");
        }
        Stats stats = new Stats(waiting, due, 0, 0, 1, due > 0 ? 1 : 0, false, new Relay(relay, now, lastError), null);
        return new OutboxActivity(stats, waiting, 0, lastSent.isBefore(since) ? 0 : 1);
    }

    private void post(String text) throws IOException {
        if (isChannelRefusing) {
            throw new SlowRetryException("HTTP 403");
        }
        if (second() < channelFailsUntil) {
            throw new IllegalStateException("The pager is down");
        }
        alerts.add(second() + " " + text);
    }

    /** A report waits a few seconds for a loss to be committed, so this one is older than that. */
    private void addDeath() {
        deaths.add(now.minusSeconds(10));
    }

    private long second() {
        return Duration.between(START, now).toSeconds();
    }

    private void runUntil(long end) {
        for (; second() < end; now = now.plusSeconds(5)) {
            if (checks.isDue(due == 0)) {
                checks.check();
            }
        }
    }

    @Test
    void an_idle_outbox_is_checked_every_ten_minutes() {
        start(Duration.ofSeconds(1));
        runUntil(1_500);

        assertThat(checkSeconds).containsExactly(0L, 600L, 1_200L);
    }

    @Test
    void a_long_poll_interval_delays_no_alert_about_this_process_and_adds_no_idle_check() {
        start(HOUR);
        runUntil(600);
        relay = RelayState.UNREACHABLE;
        waiting = 1;
        checks.onNews();
        runUntil(900);
        relay = RelayState.REACHABLE;
        waiting = 0;
        lastSent = now;
        checks.onNews();
        runUntil(4_000);

        assertThat(alerts)
                .map(alert -> alert.replaceFirst(":.*| Since .*", ""))
                .containsExactly("630 Email sending has stopped", "930 Email sending has recovered.");
        assertThat(checkSeconds).allMatch(second -> second == 0 || (second >= 600 && second <= 930));
    }

    @Test
    void an_email_that_waits_for_its_retry_is_checked_twice_a_minute_and_not_for_long() {
        start(HOUR);
        waiting = 1;
        runUntil(3_000);

        assertThat(checkSeconds).hasSize(40).endsWith(1_170L);
    }

    @Test
    void a_check_says_whether_emails_are_due_even_if_this_process_has_had_news() {
        start(HOUR);
        runUntil(3_600);
        waiting = 1;
        due = 1;
        assertThat(checks.check()).isTrue();

        checks.onNews();
        assertThat(checks.check()).isTrue();
        due = 0;
        assertThat(checks.check()).isFalse();
    }

    @Test
    void a_second_death_is_reported_an_hour_after_the_first_without_checks_meanwhile() {
        start(HOUR);
        for (long next : List.of(1_000L, 5_000L)) {
            addDeath();
            checks.onNews();
            runUntil(next);
        }

        assertThat(checkSeconds).containsExactly(0L, 1_000L, 3_600L);
        assertThat(alerts)
                .filteredOn(alert -> alert.contains("1 email is dead"))
                .hasSize(2);
    }

    @Test
    void checks_go_on_for_a_minute_after_the_channel_has_thrown() {
        start(HOUR);
        addDeath();
        channelFailsUntil = 1;
        assertThatThrownBy(checks::check).hasMessage("The pager is down");
        now = now.plusSeconds(5);
        runUntil(600);

        assertThat(checkSeconds)
                .as("the store reserves an alert for 30 seconds")
                .contains(35L);
    }

    @Test
    void a_death_in_another_process_is_reported_at_the_next_poll() {
        start(HOUR);
        runUntil(60);
        addDeath();
        runUntil(4_000);

        assertThat(alerts).singleElement().asString().startsWith("3600 ").contains("1 email is dead");
    }

    @Test
    void a_database_that_fails_after_a_long_rest_is_reported_only_if_that_lasts() {
        start(HOUR);
        runUntil(3_000);
        isDatabaseDown = true;
        checks.onNews();
        runUntil(3_100);

        assertThat(alerts).containsExactly("3030 Email sending has stopped: the database is unavailable.");
    }

    @Test
    void a_failing_bounce_mailbox_is_reported_daily_without_its_address() {
        start(HOUR);

        for (; second() < 100_000; now = now.plusSeconds(200)) {
            checks.onMailboxFailure("Login failed for bounces@shop.example");
        }

        assertThat(alerts)
                .hasSize(2)
                .last()
                .asString()
                .startsWith("86400 The bounce mailbox")
                .endsWith("Login failed for ...");
    }

    @Test
    void a_missing_server_is_not_called_unreachable() {
        start(HOUR);
        relay = RelayState.UNREACHABLE;
        lastError = NoServer.REPLY.text();
        runUntil(60);

        assertThat(alerts).singleElement().asString().contains("has stopped: no mail server is configured.");
    }

    @Test
    void a_test_alert_that_gets_through_ends_the_back_off() {
        start(Duration.ofSeconds(1));
        AlertChannelCheck console = new AlertChannelCheck(this::post, states, () -> now);
        addDeath();
        isChannelRefusing = true;
        runUntil(2_000);
        assertThat(console.failingSince()).contains(START);

        isChannelRefusing = false;
        console.sendTest();
        runUntil(2_060);

        assertThat(console.failingSince()).isEmpty();
        assertThat(alerts).last().asString().contains("1 email is dead");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_undelivered_alert_about_a_stall_or_the_database_is_shown_in_the_console(boolean isStall) {
        start(HOUR);
        isChannelRefusing = true;
        isStalled = isStall;
        isDatabaseDown = !isStall;
        runUntil(60);
        isDatabaseDown = false;
        runUntil(70);

        assertThat(new AlertChannelCheck(this::post, states, () -> now).failingSince())
                .contains(START.plusSeconds(isStall ? 0 : 30));
    }

    @Test
    void unsent_emails_are_reported_at_exit_although_the_check_before_has_failed() {
        assertReportsExitAfter(() -> {
            throw new IllegalStateException("Failed");
        });
    }

    @Test
    @Tag("slow")
    void unsent_emails_are_reported_at_exit_although_the_check_before_has_timed_out() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        try {
            assertReportsExitAfter(answer::join);
        } finally {
            answer.complete(null);
        }
    }

    private void assertReportsExitAfter(Runnable startOfCheck) {
        start(HOUR);
        waiting = 3;
        due = 3;
        endExpired = startOfCheck;

        checks.close();
        relay = RelayState.UNKNOWN;
        checks.afterLastSend();

        assertThat(alerts).singleElement().asString().contains("has exited", "Unsent emails: 3.");
    }
}
