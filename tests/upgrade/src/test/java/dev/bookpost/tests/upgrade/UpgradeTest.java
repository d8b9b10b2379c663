package dev.bookpost.tests.upgrade;

import static dev.bookpost.tests.upgrade.RecordedAnswers.assertSameAnswers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.db.Migrations;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class UpgradeTest {

    private static final String PASSWORD = "correct-horse-9!";

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_1", "FORMAT_2"})
    void a_released_database_opens_with_everything_intact(ReleasedDatabase release) throws IOException {
        Sql database = release.load();
        int emails = database.count("email_outbox") + database.count("email_history");
        JsonNode expected = release.expectations();
        try (TestService service = new TestService(database.url(), 4)) {
            Client operator = service.operator();
            assertThat(operator.get("/api/outbox?limit=100").expect(200).json().path("items"))
                    .hasSize(emails);
            assertThat(operator.get("/api/outbox?state=DEAD")
                            .json()
                            .at("/items/0")
                            .toString())
                    .contains("gone@example.test", "550 5.1.1 no such user");
            assertThat(operator.get("/api/suppressions").json().toString()).contains("gone@example.test");

            expected.path("waiting")
                    .forEach(id -> assertThat(await(service, id.asText())).containsAnyOf("Room 1", "Hall"));
            assertThat(database.count("email_outbox where kind = 'booking-reminder'"))
                    .isEqualTo(6);
            database.execute("update email_outbox set next_attempt_at = now() where kind = 'booking-reminder'");
            expected.path("reminders")
                    .forEach(id -> assertThat(await(service, id.asText())).contains("/unsubscribe"));

            assertLinksWork(service, database);
            assertThat(service.signIn("minsu@example.test", PASSWORD)
                            .get("/api/members/me")
                            .text("name"))
                    .isEqualTo("김민수");
            assertThat(service.invite("new@example.test")).isEqualTo(201);
            assertThat(database.column("select seq from email")).doesNotHaveDuplicates();
            assertSameAnswers(operator, expected.path("answers"));
            assertStudioFeaturesWork(operator, database);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "FORMAT_3, 15, 9, 0",
        "FORMAT_4, 28, 10, 0",
        "FORMAT_5, 39, 15, 2",
        "FORMAT_6, 42, 16, 2",
        "FORMAT_7, 43, 17, 2",
        "FORMAT_8, 53, 18, 2",
        "FORMAT_9, 56, 23, 2",
        "FORMAT_10, 69, 33, 2"
    })
    void a_database_with_studio_features_opens_with_everything_intact(
            ReleasedDatabase release, int waiting, int reminders, int suppressedReminders) throws IOException {
        Sql database = release.load();
        int emails = database.count("email");
        JsonNode expected = release.expectations();
        String key = expected.path("secretKey").asText();
        try (TestService service = new TestService(database.url(), 4, settings -> settings.secretKey = key)) {
            assertSameAnswers(service.operator(), expected.path("answers"));
            assertThat(expected.path("feeds"))
                    .hasSize(3)
                    .allSatisfy(feed -> assertThat(service.anonymous()
                                    .get(feed.asText())
                                    .expect(200)
                                    .response()
                                    .body())
                            .startsWith("BEGIN:VCALENDAR"));

            assertThat(expected.path("waiting")).hasSize(waiting).allSatisfy(id -> await(service, id.asText()));
            assertThat(await(service, database.value("select email_id from email_dedup where key = 'receipt-42'")))
                    .contains("Thank you.");
            database.execute("update email_outbox set next_attempt_at = now() where kind = 'booking-reminder'");
            Eventually.until(() -> database.count("email_outbox where kind = 'booking-reminder'") == 0);
            List<String> suppressed = database.column("select id from email where reason = 'SUPPRESSED'");
            assertThat(expected.path("reminders"))
                    .hasSize(reminders)
                    .filteredOn(id -> !suppressed.contains(id.asText()))
                    .hasSize(reminders - suppressedReminders)
                    .allSatisfy(id -> assertThat(await(service, id.asText())).contains("/unsubscribe"));
            database.execute("select outbox_enqueue('shop@example.test', 'Again', 'Again', dedup_key => 'receipt-41')");
            assertThat(database.count("email")).isEqualTo(emails);
            if (release != ReleasedDatabase.FORMAT_3) {
                assertGroupOrderAndImport(service, expected);
            }

            assertLinksWork(service, database);
            assertThat(service.invite("new@example.test")).isEqualTo(201);
            assertThat(database.column("select seq from email")).doesNotHaveDuplicates();
        }
    }

    @Test
    void what_version_0_5_added_is_intact() throws IOException {
        assertAdditionsOfFormat5(ReleasedDatabase.FORMAT_5, 2);
    }

    @Test
    void the_same_is_intact_when_version_0_6_wrote_it() throws IOException {
        assertAdditionsOfFormat5(ReleasedDatabase.FORMAT_6, 3);
    }

    @Test
    void the_same_is_intact_when_version_0_7_wrote_it() throws IOException {
        assertAdditionsOfFormat5(ReleasedDatabase.FORMAT_7, 3);
    }

    @Test
    void the_same_is_intact_when_version_0_8_wrote_it() throws IOException {
        assertAdditionsOfFormat5(ReleasedDatabase.FORMAT_8, 3);
    }

    @Test
    void the_same_is_intact_when_version_0_9_wrote_it() throws IOException {
        assertAdditionsOfFormat5(ReleasedDatabase.FORMAT_9, 5);
    }

    @Test
    void the_same_is_intact_when_version_0_10_wrote_it() throws IOException {
        assertAdditionsOfFormat5(ReleasedDatabase.FORMAT_10, 5);
    }

    private static void assertAdditionsOfFormat5(ReleasedDatabase release, int membersToCall) throws IOException {
        Sql database = release.load();
        JsonNode expected = release.expectations();
        try (TestService service = new TestService(database.url(), 4, settings -> {
            settings.secretKey = expected.path("secretKey").asText();
            settings.historyRetention =
                    Duration.parse(expected.path("retention").asText());
        })) {
            Client operator = service.operator();
            Browser pages = new Browser(operator);
            assertSameAnswers(operator, expected.path("history"));
            assertThat(pages.open(
                            "/console/inbox/" + expected.at("/captured/id").asText()))
                    .contains(
                            expected.at("/captured/subject").asText(),
                            expected.at("/captured/text").asText());

            String day = pages.open("/studio/day");
            assertThat(expected.path("toCall"))
                    .hasSize(membersToCall)
                    .allMatch(member -> day.contains("call-" + member.asText()));
            String unannounced =
                    "/studio/resources/" + expected.path("unannounced").asText();
            assertThat(pages.open(unannounced)).contains(unannounced + "/details");

            JsonNode pass = expected.path("issuedPass");
            Client.Answer again = Client.send(operator.request(pass.path("path").asText())
                    .header("Content-Type", "application/json")
                    .header("Idempotency-Key", pass.path("key").asText())
                    .POST(BodyPublishers.ofString(pass.path("body").toString())));
            assertThat(again.text("id")).isEqualTo(pass.path("id").asText());

            service.anonymous()
                    .post(
                            "/api/members",
                            "{'email': 'new@example.test', 'name': 'New', 'password': '" + PASSWORD + "'}")
                    .expect(201);
            Client newcomer = service.signIn("new@example.test", PASSWORD);
            assertThat(newcomer.post(
                                    "/api/bookings",
                                    expected.path("heldSession").toString())
                            .problem())
                    .endsWith("slot-taken");
            assertThat(newcomer.post(
                                    "/api/bookings",
                                    expected.path("cancelledSession").toString())
                            .problem())
                    .endsWith("outside-hours");
            newcomer.post("/api/bookings", expected.path("freeSession").toString())
                    .expect(201);
        }
    }

    private static void assertGroupOrderAndImport(TestService service, JsonNode expected) {
        List<String> group =
                expected.path("parkedGroup").valueStream().map(JsonNode::asText).toList();
        assertThat(service.emails().stream()
                        .flatMap(caught -> group.stream().filter(caught.mail().getId()::contains)))
                .containsExactlyElementsOf(group);

        Client.Answer again = Client.send(service.operator()
                .request("/api/members/import")
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString(expected.path("importAgain").asText())));
        assertThat(List.of(again.text("unchanged"), again.text("passes"))).containsExactly("2", "0");
    }

    private static void assertStudioFeaturesWork(Client operator, Sql database) {
        assertThat(database.count("resource where requires_pass or teacher || room <> ''"))
                .isZero();
        assertThat(database.count("booking where offered or moved_late or cancelled_late"))
                .isZero();
        String member = database.value("select id from member where email = 'ann@example.test'");
        operator.post("/api/members/" + member + "/passes", "{'visits': 5}").expect(201);
        assertThat(operator.get("/studio/members/" + member).response().body()).contains("5 of 5 visits left");
        operator.post("/api/staff", "{'email': 'ann@example.test', 'role': 'front_desk'}")
                .expect(200);
    }

    private static void assertLinksWork(TestService service, Sql database) {
        String ofAnn = "select id from email where recipient = 'ann@example.test' and state <> 'WITHDRAWN' and kind = ";
        String unsubscribe = token(await(service, database.value(ofAnn + "'booking-reminder'")));
        service.anonymous().sendForm("/unsubscribe?token=" + unsubscribe, "List-Unsubscribe=One-Click");
        Client ann = service.signIn("ann@example.test", PASSWORD);
        String confirm = token(await(service, database.value(ofAnn + "'member-welcome'")));
        ann.post("/api/members/confirm", "{'token': '" + confirm + "'}").expect(204);
        assertThat(database.count("member where email = 'ann@example.test' and email_confirmed and not reminders"))
                .isOne();
    }

    @Test
    void emails_in_every_state_of_version_0_1_are_converted() {
        Sql database = ReleasedDatabase.FORMAT_1.load();
        database.execute(Scripts.read("formats/format-1-states.sql"));
        try (TestService service = new TestService(database.url(), 4)) {
            assertThat(
                            database.column(
                                    "select concat_ws(' ', seq, state, uncertain, reason) from email where seq in (18, 19, 20, 24, 25) order by seq"))
                    .containsExactly("18 PENDING t", "19 WITHDRAWN t", "20 PENDING f", "24 DEAD t LOST", "25 SENT t");
            assertThat(service.operator().get("/api/outbox/stats").text("paused"))
                    .isEqualTo("true");
            Client oldSession = new Client(service.anonymous().url(), "s".repeat(43));
            assertThat(oldSession.get("/api/members/me").text("email")).isEqualTo("ann@example.test");
            service.signIn("gone@example.test", PASSWORD);

            service.operator().post("/api/outbox/resume", "").expect(200);
            String idOf = "select id from email where seq = ";
            assertThat(await(service, database.value(idOf + 27))).contains("received your request");
            String unsubscribe = token(await(service, database.value(idOf + 3)));
            assertThat(database.count("member_token where digest = sha256('" + unsubscribe + "')"))
                    .isOne();
            String reset = token(await(service, database.value(idOf + 17)));
            Eventually.until(() -> database.count("email where seq = 30 and reason = 'UNSENDABLE'") == 1);
            service.anonymous()
                    .post("/api/members/reset", "{'token': '" + reset + "', 'password': 'a new password'}")
                    .expect(204);
            service.signIn("ann@example.test", "a new password");
            assertThat(database.value("select state from email where seq = 30"))
                    .as("replaced by the current details, because the reset confirmed her address")
                    .isEqualTo("DISCARDED");
        }
    }

    @Test
    void processes_convert_a_database_together_after_an_earlier_release_failed_on_it() throws InterruptedException {
        Sql database = ReleasedDatabase.FORMAT_1.load();
        try (HikariDataSource pool = Cli.pool(database.url(), 3)) {
            Flyway earlierRelease = Flyway.configure()
                    .dataSource(pool)
                    .locations("classpath:db/outbox")
                    .table("flyway_outbox")
                    .baselineOnMigrate(true)
                    .baselineVersion("0")
                    .load();
            assertThatThrownBy(earlierRelease::migrate).hasMessageContaining("already exists");
            Eventually.atOnce(3, process -> {
                Migrations.migrate(pool);
                Migrations.addSample(pool);
                return process;
            });
        }
        assertThat(database.count("booking")).isEqualTo(10);
        assertThat(database.column("select names ->> 'en' from resource order by position"))
                .containsExactly("Room 1", "Hall");
    }

    @Test
    void a_failed_conversion_changes_nothing() {
        Sql database = ReleasedDatabase.FORMAT_1.load();
        database.execute("update email_history set reference = 'damaged' where seq = 1");
        List<List<String>> before =
                database.tables().stream().map(database::rows).toList();
        assertThat(Cli.on(database.url(), "migrate").failed(1)).contains("Could not migrate", "damaged");
        assertThat(database.tables().stream().map(database::rows).toList()).isEqualTo(before);
    }

    @Test
    void the_commands_of_version_0_1_work() {
        Sql database = ReleasedDatabase.FORMAT_1.load();
        String url = database.url();
        Cli.on(url, "migrate", "--verbose").succeeded();
        assertThat(Cli.on(url, "outbox", "suppressions", "--limit", "5").succeeded())
                .contains("gone@example.test", "550");
        Cli.on(url, "outbox", "lift", "Gone@example.test").succeeded();
        assertThat(database.count("email_suppression")).isZero();
        Cli.on(url, "outbox", "lift", "gone@example.test").failed(1);
        String welcome = database.value("select id from email where seq = 17");
        assertThat(Cli.on(url, "outbox", "show", welcome, "--embedded", "--preview", "text")
                        .succeeded())
                .contains("/confirm?token=")
                .doesNotContain("Ghk-JnsD");
        String booking = database.value("select reference from email where seq = 18");
        assertThat(Cli.on(url, "outbox", "list", "--reference", booking).succeeded())
                .hasLineCount(2);

        Cli.on(url, "outbox", "discard", "--reason", "LOST", "--limit", "2", "--yes")
                .succeeded();
        database.execute("update email_outbox set dead = true, reason = 'LOST', next_attempt_at = now()"
                + " where kind = 'booking-reminder'");
        Cli.run(Map.of("BOOKPOST_DB_URL", url, "BOOKPOST_YES", "true"), "outbox", "discard", "--all")
                .succeeded();
        assertThat(database.count("email_outbox where dead")).isEqualTo(7);
        Cli.on(url, "outbox", "discard", "--reason", "LOST", "--limit", "2", "--yes")
                .succeeded();
        assertThat(database.count("email_outbox where dead")).isEqualTo(5);
    }

    /** Waits for an email and returns its text. */
    private static String await(TestService service, String id) {
        Supplier<Optional<String>> text = () -> service.emails().stream()
                .map(Inbox.CaughtMail::mail)
                .filter(email -> email.getId().contains(id))
                .map(email -> email.getPlainText())
                .findFirst();
        Eventually.until(() -> text.get().isPresent());
        assertThat(text.get().orElseThrow()).doesNotContain("{", "null");
        return text.get().orElseThrow();
    }

    static String token(String text) {
        return Pattern.compile("token=([\\w-]{43})")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
