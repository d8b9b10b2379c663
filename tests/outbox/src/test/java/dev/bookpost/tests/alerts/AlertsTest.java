package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.OperatorAlerts;
import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.http.outbox.webhook.WebhookAlertChannel;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.outbox.OutboxFixture;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlertsTest extends OutboxFixture {

    private final UUID dispatcher = UUID.randomUUID();
    private MockEndpoint webhook;
    private List<OperatorAlerts> processes;
    private Instant now;
    private boolean databaseIsDown;

    @BeforeEach
    void startTwoProcesses() throws IOException {
        now = Instant.now();
        databaseIsDown = false;
        webhook = new MockEndpoint(number -> "ok");
        AlertChannel channel = new WebhookAlertChannel(webhook.url(), "https://hangang.example/console");
        processes = List.of(TestAlerts.of(store(), channel, () -> now), TestAlerts.of(store(), channel, () -> now));
        report(RelayState.REACHABLE);
    }

    @AfterEach
    void stopWebhook() {
        webhook.close();
    }

    private OutboxStore store() {
        OutboxStore store = new JooqOutboxStore(pool, null);
        return (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OutboxStore.class},
                (proxy, method, arguments) -> method.getName().equals("activitySince")
                        ? OutboxActivity.of(read())
                        : method.invoke(store, arguments));
    }

    /** Ignores the test's clock, which runs ahead of the database's. */
    private Overview read() {
        if (databaseIsDown) {
            throw new IllegalStateException("unavailable");
        }
        return overview();
    }

    private void report(RelayState state) {
        newStore()
                .call(outbox -> outbox.report(dispatcher, new DispatcherReport(state, null, 0, 0))
                        .retryAt());
    }

    private void checkFor(Duration time) {
        processes.forEach(OperatorAlerts::check);
        now = now.plus(time);
        processes.forEach(OperatorAlerts::check);
    }

    @Test
    void an_outage_gives_one_alert_and_one_recovery() {
        report(RelayState.PASSWORD_REFUSED);
        checkFor(Duration.ofSeconds(5));
        assertThat(webhook.requests).isEmpty();
        checkFor(MINUTE);
        report(RelayState.REACHABLE);
        checkFor(MINUTE);
        assertThat(webhook.requests)
                .singleElement()
                .asString()
                .startsWith("{\"text\":")
                .contains("rejects the credentials");

        enqueue(1, "mail.example");
        start();
        awaitSentOnce(1);
        checkFor(MINUTE);
        assertThat(webhook.requests).hasSize(2).last().asString().contains("has recovered");
    }

    @Test
    void dead_emails_are_announced_until_the_webhook_has_accepted_that() {
        enqueue(3, "mail.example");
        db.execute(
                "update email_outbox set dead = true, reason = 'REFUSED', next_attempt_at = now() - interval '1 minute'");
        webhook.status = 500;
        checkFor(MINUTE);
        webhook.status = 200;
        db.execute("update outbox_alert set claimed_until = now() where kind = 'report'");
        checkFor(MINUTE);
        assertThat(webhook.requests).hasSize(2).allMatch(request -> request.contains("3 emails are dead"));
        checkFor(Duration.ofHours(1));
        assertThat(webhook.requests).hasSize(2);
    }

    @Test
    void each_process_reports_a_database_outage_once() {
        databaseIsDown = true;
        checkFor(MINUTE);
        checkFor(MINUTE);
        assertThat(webhook.requests).hasSize(2).allMatch(request -> request.contains("database is unavailable"));
        databaseIsDown = false;
        checkFor(MINUTE);
        assertThat(webhook.requests).hasSize(4).last().asString().contains("available again");
    }
}
