package dev.bookpost.tests.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TestAlertTest {
    @Test
    void only_an_operator_can_send_a_test_alert_and_sees_the_answer() throws IOException {
        try (MockEndpoint webhook = new MockEndpoint(number -> "posted");
                TestService service = new TestService(
                        Sql.emptyDatabase().url(),
                        4,
                        settings -> settings.delivery.alertWebhookUrl =
                                webhook.url().toString())) {
            Browser console = new Browser(service.operator());
            assertThat(console.open("/console")).contains("Send a test alert");

            assertThat(console.send("/console/alerts")).contains("The test alert was accepted", "HTTP 200 posted");

            assertThat(webhook.requests)
                    .singleElement()
                    .asString()
                    .contains("Bookpost: This is a test alert", "/console");
        }
        Program.staff(Program.newEmail(), "VIEWER")
                .sendForm("/console/alerts", "")
                .expect(403);
    }
}
