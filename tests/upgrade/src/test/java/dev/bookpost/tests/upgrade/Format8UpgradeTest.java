package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings.ProcessRole;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.events.EventReceiver;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** What version 0.8 added to the service's database. It migrated the database of 0.7, so the inherited tests apply too. */
@Tag("slow")
class Format8UpgradeTest extends Format7UpgradeTest {

    @Override
    ReleasedDatabase release() {
        return ReleasedDatabase.FORMAT_8;
    }

    @Test
    void api_tokens_keep_their_roles_and_ended_ones_are_refused() throws IOException {
        try (TestService service = start(release().load())) {
            RecordedAnswers.assertContains(
                    "tokens",
                    service.operator().get("/api/tokens").expect(200).json().path("items"),
                    release().expectations().path("listedTokens"));

            assertThat(readInviteAndConfigure(service, "viewer")).containsExactly(200, 403, 403);
            assertThat(readInviteAndConfigure(service, "front_desk")).containsExactly(200, 201, 403);
            assertThat(readInviteAndConfigure(service, "operator")).containsExactly(200, 201, 200);
            assertThat(readInviteAndConfigure(service, "expired")).containsOnly(401);
            assertThat(readInviteAndConfigure(service, "revoked")).containsOnly(401);
        }
    }

    /** Returns the statuses of three requests, each of which needs a higher role than the last. */
    private List<Integer> readInviteAndConfigure(TestService service, String token) throws IOException {
        Client client = withToken(service.anonymous().url(), token);
        return List.of(
                client.get("/api/members").status(),
                client.post("/api/members", "{'email': 'by-" + token + "@example.test', 'name': 'Guest'}")
                        .status(),
                client.send("PATCH", "/api/studio", "{'closures': []}").status());
    }

    Client withToken(String url, String token) throws IOException {
        return new Client(
                url, release().expectations().at("/apiTokens/" + token).asText());
    }

    @Test
    void the_queued_emails_about_tokens_are_sent() throws IOException {
        Sql database = release().load();
        JsonNode expected = release().expectations();
        List<String> ids = texts(expected.path("tokenEmails"));
        assertThat(database.column("select id from email_outbox where version = 6"))
                .hasSameElementsAs(ids);

        try (TestService service = start(database)) {
            List<String> emails = ids.stream()
                    .map(id -> awaitEmail(service, id).getPlainText())
                    .toList();

            assertThat(emails).hasSize(5).allMatch(text -> text.contains("was created with your password"));
            assertThat(String.join("\n", emails))
                    .contains(expected.path("listedTokens").findValuesAsText("name"));
        }
    }

    @Test
    void repeating_the_request_of_a_token_returns_the_same_booking() throws IOException {
        Sql database = release().loadUnshifted();
        JsonNode order = release().unshiftedExpectations().path("order");
        int bookings = database.count("booking");

        try (Inbox inbox = new Inbox();
                Bookpost service = startWhenWritten(database, inbox)) {
            Client.Answer again = book(service, order.path("key").asText(), order.path("request"));

            assertThat(again.text("id")).isEqualTo(order.path("id").asText());
            assertThat(again.response().headers().firstValue("Idempotency-Replayed"))
                    .contains("true");
            assertThat(database.count("booking")).isEqualTo(bookings);
        }
    }

    /** The stored hash of a request covers its times, so repeating one needs the original dates and a clock that is set back. */
    Bookpost startWhenWritten(Sql unshifted, Inbox inbox) throws IOException {
        JsonNode expected = release().unshiftedExpectations();
        Instant writtenAt = Instant.parse(expected.path("writtenAt").asText());
        Clock clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), writtenAt));
        String key = expected.path("secretKey").asText();
        return Program.start(unshifted.url(), inbox, clock, settings -> settings.secretKey = key);
    }

    Client.Answer book(Bookpost service, String idempotencyKey, JsonNode request) throws IOException {
        return Client.send(withToken("http://127.0.0.1:" + service.httpPort(), "front_desk")
                .request("/api/bookings")
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", idempotencyKey)
                .POST(BodyPublishers.ofString(request.toString())));
    }

    @Test
    void a_vouched_request_waits_for_the_studio_and_not_for_its_address() throws IOException {
        Sql database = release().load();
        JsonNode vouched = release().expectations().path("vouched");
        String id = vouched.path("id").asText();

        try (TestService service = start(database, settings -> settings.requireConfirmedEmail = true)) {
            Client operator = service.operator();

            assertThat(database.column("select email from member where not email_confirmed"))
                    .contains(vouched.path("email").asText());
            assertThat(new Browser(operator).open("/studio/day")).contains(id);
            assertThat(operator.post("/api/bookings/" + id + "/approve", "").text("status"))
                    .isEqualTo("CONFIRMED");
        }
    }

    @Test
    void the_link_of_a_correction_confirms_the_corrected_address() throws IOException {
        Sql database = release().load();
        JsonNode correction = release().expectations().path("correction");
        String corrected = correction.path("corrected").asText();
        String queued = database.value("select id from email_outbox where recipient = '" + corrected + "'");

        try (TestService service = start(database)) {
            Client member = service.signIn(correction.path("typed").asText(), PASSWORD);
            String token = UpgradeTest.token(awaitEmail(service, queued).getPlainText());
            member.post("/api/members/confirm", "{'token': '" + token + "'}").expect(204);

            assertThat(service.signIn(corrected, PASSWORD)
                            .get("/api/members/me")
                            .text("emailConfirmed"))
                    .isEqualTo("true");
        }
    }

    @Test
    void a_new_confirmation_link_goes_to_the_corrected_address() throws IOException {
        Sql database = release().load();
        JsonNode correction = release().expectations().path("correction");
        String newest = database.value("select max(seq) from email");

        try (TestService service = start(database)) {
            service.signIn(correction.path("typed").asText(), PASSWORD)
                    .post("/api/members/me/confirmation", "")
                    .expect(202);

            assertThat(database.column("select recipient from email where kind like 'member-%' and seq > " + newest))
                    .containsExactly(correction.path("corrected").asText());
        }
    }

    @Test
    void the_console_shows_the_test_alert_that_failed() throws Exception {
        Sql database = release().load();
        // The console shows only the latest actions, and later releases have added many.
        database.execute(
                "delete from outbox_act where at > (select at from outbox_act where exact_kind = 'ALERT_TESTED')");

        try (EventReceiver webhook = new EventReceiver();
                TestService service = start(database, settings -> {
                    settings.delivery.alertWebhookUrl = webhook.url().toString();
                    settings.roles = Set.of(ProcessRole.HTTP); // so that no new alert is posted
                })) {
            assertThat(new Browser(service.operator()).open("/console"))
                    .contains("Test alert requested by op@example.test", "Alerts are not being delivered");
        }
    }

    @Test
    void the_cursors_of_the_feed_keep_their_places() throws IOException {
        Sql database = release().load();
        JsonNode expected = release().expectations();
        assertThat(database.column("select id from studio_event where position is null order by seq"))
                .isEqualTo(texts(expected.path("unnumbered")));

        try (TestService service = start(database)) {
            Eventually.until(() -> eventsAfter(service, expected, "oldest")
                            .json()
                            .path("items")
                            .size()
                    >= expected.path("events").size());
            JsonNode events = eventsAfter(service, expected, "oldest").json().path("items");

            assertStartsWith(
                    events.valueStream().toList(),
                    expected.path("events").valueStream().toList());
            assertThat(events.findValuesAsText("type"))
                    .contains("booking.created", "booking.updated", "resource.updated", "studio.updated");
            assertStartsWith(
                    eventsAfter(service, expected, "webhook")
                            .json()
                            .path("items")
                            .valueStream()
                            .toList(),
                    unposted());
            assertThat(eventsAfter(service, expected, "expired").expect(410).problem())
                    .isEqualTo("cursor-expired");
        }
    }

    private static Client.Answer eventsAfter(TestService service, JsonNode expected, String cursor) {
        return service.operator()
                .get("/api/events?cursor=" + expected.at("/cursors/" + cursor).asText());
    }

    @Test
    void the_webhook_continues_where_it_stopped() throws Exception {
        List<JsonNode> unposted = unposted();

        try (EventReceiver receiver = new EventReceiver();
                TestService service = start(release().load(), settings -> {
                    CommandSpec options = CommandSpec.forAnnotatedObject(settings);
                    options.findOption("--events-webhook-url")
                            .setValue(receiver.url().toString());
                    options.findOption("--events-webhook-secret").setValue(EventReceiver.SECRET);
                })) {
            Eventually.until(() -> receiver.events.size() >= unposted.size());

            assertStartsWith(receiver.events, unposted);
            assertThat(new Browser(service.operator()).open("/studio/api")).doesNotContain("HTTP 503");
        }
    }

    /** They cannot be in {@code released/settings.txt}, because {@code BOOKPOST_OUTBOX_SCHEMA} there excludes them. */
    @Test
    void the_webhooks_settings_are_still_read_from_the_environment_and_are_secret() {
        Map<String, String> environment = Map.of(
                "BOOKPOST_EVENTS_WEBHOOK_URL",
                "https://studio.example/hook",
                "BOOKPOST_EVENTS_WEBHOOK_SECRET",
                EventReceiver.SECRET);

        assertThat(Cli.run(environment, "config", "--embedded").out())
                .contains("BOOKPOST_EVENTS_WEBHOOK_URL=***", "BOOKPOST_EVENTS_WEBHOOK_SECRET=***");
    }

    private List<JsonNode> unposted() throws IOException {
        JsonNode expected = release().expectations();
        List<String> ids = texts(expected.path("unposted"));
        return expected.path("events")
                .valueStream()
                .filter(event -> ids.contains(event.path("id").asText()))
                .toList();
    }

    /** The running service may add events of its own. */
    private static void assertStartsWith(List<JsonNode> events, List<JsonNode> expected) {
        assertThat(expected).isNotEmpty().hasSizeLessThanOrEqualTo(events.size());
        for (int i = 0; i < expected.size(); i++) {
            RecordedAnswers.assertContains("event " + i, events.get(i), expected.get(i));
        }
    }
}
