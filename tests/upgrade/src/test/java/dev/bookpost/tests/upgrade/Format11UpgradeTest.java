package dev.bookpost.tests.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.simplejavamail.api.email.Email;

/** The service's database of version 0.11. That release wrote it from empty, so it has nothing of the earlier formats. */
@Tag("slow")
class Format11UpgradeTest extends Format11Contract {

    private static JsonNode expected(String field) throws IOException {
        return ReleasedDatabase.FORMAT_11.unshiftedExpectations().required(field);
    }

    @Override
    String load() {
        return ReleasedDatabase.FORMAT_11.loadUnshifted().url();
    }

    @Override
    JsonNode expectedEmails() throws IOException {
        return expected("emails");
    }

    @Override
    String tablePrefix() {
        return "outbox_";
    }

    @Override
    Studio start() throws IOException {
        String key = expected("secretKey").asText();
        Duration retention = Duration.parse(expected("retention").asText());
        Duration keepContents = Duration.parse(expected("keepContents").asText());
        MockEndpoint webhook = new MockEndpoint(request -> "ok");
        return new Studio(webhook, new TestService(database.url(), 4, settings -> {
            settings.secretKey = key;
            settings.historyRetention = retention;
            settings.delivery.keepContents = keepContents;
            settings.delivery.alertWebhookUrl = webhook.url().toString();
        }));
    }

    /** They include a course, an ended workshop, three kinds of move, reused and returned visits, and corrections of the register. */
    @Test
    void the_bookings_classes_members_and_passes_are_as_they_were() throws IOException {
        try (Studio studio = start()) {
            JsonNode answers = expected("answers");

            assertThat(expected("bookings")).hasSize(14).allMatch(id -> answers.has("/api/bookings/" + id.asText()));
            RecordedAnswers.assertSameAnswers(studio.service().operator(), answers);
        }
    }

    @Test
    void an_email_that_was_dismissed_in_case_it_bounces_stays_settled_when_it_does(@TempDir Path folder)
            throws IOException {
        startAndSendQueue();
        JsonNode email = having("laterBounce").getFirst();
        Path report = Files.writeString(
                folder.resolve("report.eml"), email.path("laterBounce").asText());

        Cli.on(database.url(), "bounces", "read", report.toString()).succeeded();

        assertThat(host.page(pageOf(email))).contains("Mailbox over quota");
        assertThat(listed("state=UNDELIVERED")).hasSameElementsAs(ReleasedLosses.idsOf(having("open")));
    }

    @Test
    void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
        assertDumpOfRunningOutboxIsRecognised();
    }

    record Studio(MockEndpoint webhook, TestService service) implements Host {

        @Override
        public String page(String path) {
            Browser browser = new Browser(service.operator());
            String page = browser.open("/console" + path);
            assertThat(browser.status()).as(path).isEqualTo(200);
            return Browser.withoutLanguageForm(page);
        }

        @Override
        public String post(String path, String form) {
            String[] fields = Stream.of(form.split("&"))
                    .filter(field -> !field.isEmpty())
                    .map(field -> URLDecoder.decode(field, UTF_8))
                    .toArray(String[]::new);
            return Browser.withoutLanguageForm(new Browser(service.operator()).send("/console" + path, fields));
        }

        @Override
        public List<Email> sent() {
            return service.emails().stream().map(Inbox.CaughtMail::mail).toList();
        }

        @Override
        public List<String> alerts() {
            return webhook.requests;
        }

        @Override
        public void close() {
            try (webhook) {
                service.close();
            }
        }
    }
}
