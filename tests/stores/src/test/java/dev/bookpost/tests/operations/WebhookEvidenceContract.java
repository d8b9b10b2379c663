package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.EventSource;
import dev.bookpost.tests.providers.StandIn.Event;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.resend.LossConsole;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** "Undelivered 0" is shown only for a webhook that is known to work. */
@Tag("slow")
@OnDatabases
class WebhookEvidenceContract extends WebhookFixture {

    private static final String WARNING = "webhook are being refused";

    private final List<String> alerts = new ArrayList<>();

    @BeforeEach
    void forgetAlerts() {
        alerts.clear();
    }

    private void refuse(int requests) {
        Webhook genuine = provider.event(Event.HARD_BOUNCE, provider.accepted().getLast());
        Webhook unproven =
                new Webhook(provider.name(), Map.of(), genuine.body().replaceAll("(\"[sS]ignature\":\")", "$1A"));
        for (int i = 0; i < requests; i++) {
            assertThat(receive(outbox, unproven)).isEqualTo(401);
        }
    }

    private String overview() {
        TestAlerts.of(database.store, alerts::add, InstantSource.system()).check();
        return LossConsole.plain(console.page(""));
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void bounces_are_unknown_until_an_authentic_event_has_arrived(String name) {
        use(name);
        send(ANN);
        assertThat(overview()).contains("Undelivered Unknown", "has arrived yet");

        report(Event.DELIVERED);

        assertThat(overview()).contains("Undelivered 0").doesNotContain("has arrived yet");
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void a_wrong_secret_reaches_the_overview_and_one_alert_until_it_is_corrected(String name) {
        use(name);
        send(ANN);
        report(Event.DELIVERED);
        send(ANN);

        refuse(30);

        assertThat(List.of(overview(), overview()))
                .allSatisfy(page -> assertThat(page).contains(WARNING, "Undelivered Unknown"));
        assertThat(alerts)
                .singleElement()
                .asString()
                .contains(WARNING, name.equals("ses") ? "topicArn" : "webhookSecret");

        report(Event.DELIVERED);

        assertThat(overview()).contains("Undelivered 0").doesNotContain(WARNING);
        assertThat(alerts).hasSize(2).last().asString().contains("arriving again");
    }

    @ParameterizedTest
    @MethodSource(EventSource.ALL)
    void stray_requests_to_a_working_webhook_change_nothing(String name) {
        use(name);
        for (int i = 0; i < 2; i++) {
            send(ANN);
            report(Event.DELIVERED);
        }
        String before = database.dump();
        refuse(30);
        assertThat(database.dump()).isEqualTo(before);

        report(Event.DELIVERED);
        send(ANN); // a webhook that reports only bounces is silent after most emails
        refuse(1);

        assertThat(overview()).contains("Undelivered 0").doesNotContain(WARNING);
        assertThat(alerts).isEmpty();
    }

    @Test
    void stray_requests_to_the_webhook_of_an_unused_fallback_change_nothing() {
        provider = start("sendgrid");
        outbox = through(provider.url()).fallbackUrl(start("brevo").url()).build();
        send(ANN);
        report(Event.DELIVERED);

        for (int i = 0; i < 30; i++) {
            assertThat(receive(outbox, new Webhook("brevo", Map.of(), "{}"))).isEqualTo(401);
        }

        assertThat(overview()).contains("Undelivered 0").doesNotContain(WARNING);
        assertThat(alerts).isEmpty();
    }
}
