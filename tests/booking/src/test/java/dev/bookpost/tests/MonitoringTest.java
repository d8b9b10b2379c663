package dev.bookpost.tests;

import static dev.bookpost.tests.Program.MONITOR;
import static dev.bookpost.tests.Program.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class MonitoringTest {

    @Test
    void says_that_the_process_is_ready() {
        assertThat(MONITOR.get("/health/live").expect(200).text("status")).isEqualTo("ok");
        Answer ready = MONITOR.get("/health/ready").expect(200);
        assertThat(ready.json().path("parts").path("database").asText()).isEqualTo("ok");
    }

    /** Some metrics appear with the first email. */
    @BeforeAll
    static void send_an_email() {
        String email = Program.newEmail();
        Program.signUp(email);
        Program.mails(email, 1);
        Eventually.until(() -> metrics().contains("{kind=\"member-welcome\",outcome=\"SENT\"}"));
    }

    @Test
    void metrics_have_the_names_that_dashboards_use() {
        assertThat(metrics()).contains(
                "bookpost_mails_finished_total{kind=", "bookpost_outbox_mails{state=\"dead\"}", "bookpost_outbox_oldest_due_seconds",
                "bookpost_mail_attempts_total{outcome=\"delivered\"}", "bookpost_mail_commit_to_sent_seconds_bucket",
                "bookpost_claim_seconds_count", "bookpost_settle_seconds_count", "bookpost_relay_up",
                "bookpost_outbox_paused", "bookpost_last_poll_timestamp_seconds", "bookpost_build_info{version=",
                "jvm_memory_used_bytes", "hikaricp_connections_active",
                "http_server_requests_seconds_count{method=\"POST\",route=\"/api/members\",status=\"201\"}");
    }

    @Test
    void every_alert_names_metrics_that_exist_and_leads_to_what_to_do() throws IOException {
        String alerts = Files.readString(Shell.PROJECT.resolve("ops/alerts.yml"));
        String symptoms = Files.readString(Shell.PROJECT.resolve("docs/operations.md")).toLowerCase().replace(' ', '-');
        assertThat(Pattern.compile("bookpost_\\w+").matcher(alerts).results().map(MatchResult::group))
                .hasSizeGreaterThan(5)
                .allMatch(metrics()::contains);
        assertThat(Pattern.compile("operations.md#(.*)").matcher(alerts).results().map(alert -> alert.group(1)))
                .allMatch(symptom -> symptoms.contains("##-" + symptom + "\n"));
    }

    @Test
    void strangers_see_neither() {
        NOBODY.get("/metrics").expect(404);
        NOBODY.get("/health/ready").expect(404);
    }

    private static String metrics() {
        return MONITOR.get("/metrics").expect(200).response().body();
    }
}
