package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service captures emails, and says so. */
@Tag("slow")
class CaptureServiceTest {

    private final Sql database = Sql.emptyDatabase();

    @Test
    void an_allow_list_shows_in_the_console_the_api_and_the_health_and_covers_test_emails() {
        try (TestService service = new TestService(
                database.url(), 4, settings -> settings.providers.mailAllowedRecipients = "ann@mail.example")) {
            Client operator = service.operator();
            Browser console = new Browser(operator);
            assertThat(console.open("/console")).doesNotContain("captured");

            service.invite("ann@mail.example");
            String bob = operator.post("/api/members", "{'email': 'bob@mail.example', 'name': 'Bob'}")
                    .text("id");
            Eventually.until(() -> database.count("email_history") == 2);

            JsonNode email = operator.get("/api/outbox?recipient=bob@mail.example")
                    .json()
                    .at("/items/0");
            assertThat(email.path("state").asText()).isEqualTo("SENT");
            assertThat(email.path("provider").asText()).isEqualTo("capture");
            assertThat(console.open("/console")).contains("Some emails were captured", "still stored: 1.");
            assertThat(console.open("/console/mails/" + email.path("id").asText()))
                    .contains("Captured");
            assertThat(console.send("/console/relay")).contains("The test email was not sent");
            assertThat(operator.get("/health/ready").json().at("/parts/capture").asText())
                    .isEqualTo("ALLOW_LIST");
            assertThat(service.recipients()).containsExactly("ann@mail.example");

            operator.send("DELETE", "/api/members/" + bob, "").expect(204);
            assertThat(database.count("email_capture")).isZero();
        }
    }

    @Test
    void the_capture_url_needs_no_mail_server() {
        try (TestService service = new TestService(database.url(), 4, settings -> {
            settings.smtpHost = null;
            settings.providers.mailUrl = "capture://default";
        })) {
            service.invite("ann@mail.example");

            Browser console = new Browser(service.operator());
            Eventually.until(() -> console.open("/console").contains("All emails are captured")
                    && database.count("email_capture") == 1);
            assertThat(service.recipients()).isEmpty();
        }
    }

    @Test
    void erasing_an_account_deletes_its_captures_even_if_other_emails_to_the_address_stay() {
        try (TestService service = new TestService(
                database.url(), 4, settings -> settings.providers.mailAllowedRecipients = "*@shop.example")) {
            service.anonymous()
                    .post("/api/members", "{'email': 'ann@mail.example', 'name': 'Ann', 'password': 'long-Passw0rd!'}")
                    .expect(201);
            String receipt = database.value("select outbox_enqueue('ann@mail.example', 'Receipt', 'Thank you')");
            Eventually.until(() -> database.count("email_history") == 2);

            service.signIn("ann@mail.example", "long-Passw0rd!")
                    .send("DELETE", "/api/members/me", "{'password': 'long-Passw0rd!'}")
                    .expect(204);

            assertThat(database.column("select email_id from email_capture")).containsExactly(receipt);
        }
    }
}
