package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.studio.changeemails.Untold;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What version 0.6 added to the service's database. {@link UpgradeTest} checks the rest of that database. */
@Tag("slow")
class Format6UpgradeTest {

    ReleasedDatabase release() {
        return ReleasedDatabase.FORMAT_6;
    }

    @ParameterizedTest
    @CsvSource({"toldCalledOff, RESTORED", "toldLength, LENGTH"})
    void undoing_a_change_that_a_member_was_told_about_is_news(String change, Topic news) throws IOException {
        Sql database = release().load();
        JsonNode told = release().expectations().path(change);
        UUID resource = UUID.fromString(told.path("resourceId").asText());

        try (TestService service = start(database)) {
            assertThat(untoldTopics(database, resource)).isEmpty();

            service.operator()
                    .send(
                            "PATCH",
                            "/api/resources/" + resource,
                            told.path("oldRules").toString())
                    .expect(200);

            assertThat(untoldTopics(database, resource)).containsExactly(news);
        }
    }

    private static List<Topic> untoldTopics(Sql database, UUID resource) {
        Filter upcoming = new Filter(null, resource, null, Instant.now(), null);
        try (HikariDataSource pool = TestDatabase.pool(database.url())) {
            return new Database(pool, null)
                    .transactions(() -> {}).call(tx -> new Untold(tx, upcoming.from()).find(upcoming)).stream()
                            .flatMap(news -> news.topics().stream())
                            .toList();
        }
    }

    /** The id of the news depends on the booking's date, so this test keeps the original dates. */
    @Test
    void the_time_that_staff_have_to_decide_does_not_start_again() throws IOException {
        JsonNode noticed = release().unshiftedExpectations().path("noticed");
        UUID booking = UUID.fromString(noticed.path("bookingId").asText());
        Instant noticedAt = Instant.parse(noticed.path("at").asText().replace(' ', 'T') + "Z");

        try (HikariDataSource pool = TestDatabase.pool(release().loadUnshifted().url())) {
            Migrations.migrate(pool);
            Untold.News news = new Database(pool, null)
                    .transactions(() -> {})
                    .call(tx -> new Untold(tx, noticedAt)
                            .about(tx.bookings().find(booking).orElseThrow()))
                    .orElseThrow();

            assertThat(news.known().noticedAt()).isEqualTo(noticedAt);
            assertThat(List.of(news.id(), news.known().noticedNews()))
                    .containsOnly(noticed.path("news").asLong());
        }
    }

    @Test
    void the_pages_show_its_calls_actions_and_released_time() throws IOException {
        JsonNode expected = release().expectations();

        try (TestService service = start(release().load())) {
            Browser pages = new Browser(service.operator());

            assertThat(pages.open("/studio/day")).contains(texts(expected.path("calls")));
            assertThat(texts(expected.path("actions")))
                    .hasSize(
                            release().includes(ReleasedDatabase.FORMAT_10)
                                    ? 0
                                    : 5) // Newer actions have displaced them.
                    .allMatch(pages.open("/console")::contains);
            Browser member = new Browser(service.signIn("ann@example.test", "correct-horse-9!"));
            assertThat(member.open("/bookings/" + expected.path("released").asText()))
                    .contains("was cancelled when this move was requested");
        }
    }

    @Test
    void an_address_that_had_reached_its_limit_is_still_at_it() throws IOException {
        Sql database = release().load();
        database.execute("update email_tally set due_at = now()"); // The counts last only a day.
        JsonNode expected = release().expectations();
        String address = expected.path("atTheLimit").asText();
        String overTheLimit = expected.path("overTheLimit").asText();
        String retriedForATime = expected.path("retriedForATime").asText();
        List<String> others = database.column("select distinct recipient from email_outbox where not dead");

        try (TestService service = new TestService(database.url(), 4, settings -> {
            settings.secretKey = expected.path("secretKey").asText();
            settings.delivery.outboxMaxPerRecipient =
                    expected.path("maxPerRecipient").asInt();
            settings.delivery.outboxUnlimitedRecipients = others;
            settings.delivery.outboxRetryFor = Duration.ofDays(3);
        })) {
            String next = database.value("select outbox_enqueue('" + address + "', 'Again', 'Again')");
            awaitState(database, next, "DEAD");
            assertThat(database.column("select id from email_outbox where reason = 'OPERATOR'"))
                    .containsExactlyInAnyOrder(overTheLimit, next);

            service.operator()
                    .post("/api/outbox/" + overTheLimit + "/requeue", "")
                    .expect(200);
            awaitState(database, overTheLimit, "SENT");
            awaitState(database, retriedForATime, "SENT");
            assertThat(service.recipients()).containsOnlyOnce(address);
        }
    }

    static void awaitState(Sql database, String id, String state) {
        Eventually.until(() -> database.value("select state from email where id = '" + id + "'")
                .equals(state));
    }

    TestService start(Sql database) throws IOException {
        return start(database, settings -> {});
    }

    TestService start(Sql database, Consumer<Settings> change) throws IOException {
        JsonNode expected = release().expectations();
        return new TestService(database.url(), 4, settings -> {
            settings.secretKey = expected.path("secretKey").asText();
            settings.historyRetention =
                    Duration.parse(expected.path("retention").asText());
            change.accept(settings);
        });
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
